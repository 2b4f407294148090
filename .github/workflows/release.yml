name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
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
      - run: make release try
        env:
          # Published files are built only with locked tools.
          MONSCOPE_LOCKED: "1"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          # `cargo publish` cannot upload `.crate` files, so they are of no use as attachments.
          path: |
            target/release-*/*
            !target/release-*/*.crate
          if-no-files-found: error

  # A separate job, so that the build and its dependencies get no write access.
  publish:
    needs: [test, build]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes "$NOTES" release-*/*
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          NOTES: See docs/releasing.md for the purpose of each file, and CHANGELOG.md for upgrade notes.
