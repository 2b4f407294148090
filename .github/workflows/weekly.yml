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
    timeout-minutes: 120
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
      - run: make ${{ matrix.target }}
        env:
          # Firefox refuses to run as root in the runner's home folder, which belongs to another user.
          HOME: /root
