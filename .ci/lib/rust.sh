# Adds the wasm target and the linters to the installed Rust, with rustup.
# shellcheck shell=bash

rust_ready() {
  have cargo && wasm_ready && lints_ready
}

wasm_ready() {
  needs wasm || return 0
  local libraries
  libraries=$(rustc --print target-libdir --target wasm32-unknown-unknown 2>/dev/null) || return 1
  compgen -G "$libraries/libstd-*.rlib" >/dev/null
}

lints_ready() {
  ! needs linters || { cargo fmt --version && cargo clippy --version; } >/dev/null 2>&1
}

ensure_rust() {
  rust_ready && return
  have rustup || die "this Rust installation lacks $(missing_rust_component)." \
    "Add it with your package manager, or install Rust from https://rustup.rs."
  wasm_ready || run_rustup target add wasm32-unknown-unknown
  lints_ready || run_rustup component add rustfmt clippy
  rust_ready || die "$(command -v rustc) lacks $(missing_rust_component). Put rustup's Rust first on the PATH."
}

missing_rust_component() {
  if ! have cargo; then
    echo Cargo
  elif ! wasm_ready; then
    echo "the wasm32-unknown-unknown target"
  else
    echo "rustfmt or Clippy"
  fi
}

run_rustup() {
  say "running 'rustup $*'"
  long rustup rustup "$@" || die "rustup could not add $(missing_rust_component). Fix the error above, then try again."
}
