name: CI

on:
  pull_request:
  # `pages.yml` calls this workflow for `main`, and `release.yml` for tags.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 150
    # `.ci/setup` installs Debian 12 packages. Rust is pinned, because each release adds Clippy lints.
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
      - uses: actions/cache@v6
        with:
          path: ~/.cache/monscope/tools
          key: tools-${{ hashFiles('.ci/versions', '.ci/sphinx*.txt') }}
      - run: .ci/run
      # `.ci/run` takes only a sample of these, to finish in time on two slow cores.
      - run: make test-page-long
