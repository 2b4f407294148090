name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: make ${{ matrix.target }} (Rust ${{ matrix.rust }})
    runs-on: ubuntu-latest
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        include:
          - { target: test-long, rust: "1.95" }
          - { target: examples-all, rust: "1.95" }
          # The minimum Rust version.
          - { target: check, rust: "1.88" }
    container:
      image: rust:${{ matrix.rust }}-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 20
      # Debian 12's Hugo is too old for the example's layout. Once Hugo is installed, the tests require its site.
      - name: Install Hugo
        if: matrix.target == 'examples-all'
        env:
          VERSION: 0.162.1
        run: |
          curl --fail --silent --show-error --location \
            "https://github.com/gohugoio/hugo/releases/download/v$VERSION/hugo_${VERSION}_linux-amd64.tar.gz" |
            tar -xz -C /usr/local/bin hugo
          hugo version
      - run: make ${{ matrix.target }}
        env:
          # Firefox refuses to run as root in the runner's home folder, which belongs to another user.
          HOME: /root

  # The README's two commands, as a new user runs them.
  first-run:
    name: First run on ${{ matrix.container || matrix.os }} (${{ matrix.serve }})
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, serve: make run, test: make test }
          - { os: macos-latest, serve: make run, test: make test }
          - { os: windows-latest, trunk: pinned, serve: trunk serve, test: cargo test }
          - { os: ubuntu-latest, trunk: newest, serve: trunk serve }
          - { os: ubuntu-latest, container: "debian:12", road: debian, serve: make run, test: make test }
    defaults:
      run:
        shell: bash
    env:
      MONSCOPE_ROAD: ${{ matrix.road }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - if: matrix.container
        run: apt-get update && apt-get install -y --no-install-recommends curl make
      - if: matrix.test
        run: ${{ matrix.test }}
      - if: ${{ !cancelled() && matrix.trunk == 'pinned' }}
        run: |
          . .ci/versions
          rustup target add wasm32-unknown-unknown
          cargo install --locked "trunk@$TRUNK_VERSION"
      # The newest Trunk can require the newest Rust.
      - if: matrix.trunk == 'newest'
        run: |
          rustup update --no-self-update stable
          rustup target add wasm32-unknown-unknown
          cargo install --locked trunk
      - name: Run ${{ matrix.serve }}, and fetch the page's wasm
        if: ${{ !cancelled() }}
        timeout-minutes: 30
        run: |
          ${{ matrix.serve }} &
          until curl --fail --silent http://127.0.0.1:8080/monscope-page_bg.wasm >/dev/null; do
            # Fails the step if the server has exited.
            kill -0 $!
            sleep 5
          done
