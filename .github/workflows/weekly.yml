name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-latest
    timeout-minutes: 300
    strategy:
      fail-fast: false
      matrix:
        target: [test-long, examples-all]
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # Debian 12's Python is too old for Sphinx, so `.ci/setup` downloads a newer one with micromamba.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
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
    name: First run on ${{ matrix.os }} (${{ matrix.serve }})
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, serve: make run, test: make test }
          - { os: macos-latest, serve: make run, test: make test }
          - { os: windows-latest, serve: trunk serve, test: cargo test }
          - { os: ubuntu-latest, serve: trunk serve }
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # The runner's Rust can be older than monscope requires.
      - run: rustup update --no-self-update stable
      - if: matrix.test
        run: ${{ matrix.test }}
      - if: ${{ !cancelled() && matrix.serve == 'trunk serve' }}
        run: |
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
