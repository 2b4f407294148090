# Rust, with its wasm target if needed: from rustup, or on Debian 12 from rustc-web, with a sysroot in the cache.
# shellcheck shell=bash

debian_prefix=${MONSCOPE_SYSTEM_ROOT:-}/usr

# Is there one already, with all that is needed?
rust_ready() {
  { ! uses_debian_rust || wrappers_ready; } && have cargo && has_version rustc "$RUST_OLDEST" && wasm_ready &&
    lints_ready
}

uses_debian_rust() {
  [ "${MONSCOPE_ROAD:-}" = debian ] || [[ $(command -v rustc) == "$MONSCOPE_CACHE"/rust-debian-* ]]
}

can_use_debian_rust() {
  [ "${MONSCOPE_ROAD:-}" != rustup ] && is_debian_12
}

# Compares the text, so that outdated wrappers in an existing cache are replaced.
wrappers_ready() {
  local sysroot
  sysroot=$(debian_sysroot) && [ "$(cat "$sysroot/bin/rustc" 2>/dev/null)" = "$(print_wrapper rustc "$sysroot")" ]
}

wasm_ready() {
  ! needs wasm || wasm_std_on_path
}

lints_ready() {
  ! needs linters || { cargo fmt --version && cargo clippy --version; } >/dev/null 2>&1
}

ensure_rust() {
  rust_ready && return
  if ! uses_debian_rust && have rustup && rustup_road; then
    rust_ready || die "$(command -v rustc) lacks $(missing_rust_component). Put rustup's Rust first on the PATH."
    return
  fi
  # .ci/env prefers any other Rust that has the wasm target, so installing Debian's beside it would not help.
  if uses_debian_rust || { can_use_debian_rust && ! wasm_std_on_path; }; then
    debian_road
  elif ! have rustup; then
    die "this Rust installation lacks $(missing_rust_component)." \
      "Add it with your package manager, or install Rust from https://rustup.rs."
  else
    die "rustup could not add $(missing_rust_component). Fix the error above, then try again.$(debian_hint)"
  fi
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

# Returns a failure instead of exiting, so that Debian's compiler can be tried next.
rustup_road() {
  { wasm_ready || run_rustup target add wasm32-unknown-unknown; } &&
    { lints_ready || run_rustup component add rustfmt clippy; }
}

run_rustup() {
  say "running 'rustup $*'"
  long rustup rustup "$@"
}

debian_road() {
  local wanted=(rustc-web cargo-web ca-certificates) missing=() package
  if needs wasm; then wanted+=(rust-web-src); fi
  if needs linters; then wanted+=(rustfmt-web rust-web-clippy); fi
  for package in "${wanted[@]}"; do
    is_installed "$package" || missing+=("$package")
  done
  if [ "${#missing[@]}" -gt 0 ]; then apt_install "Debian's Rust toolchain" "${missing[@]}"; fi
  require_version Rust "$debian_prefix/bin/rustc" "$RUST_OLDEST" "Run as root: apt-get install rustc-web cargo-web"

  local sysroot host
  sysroot=$(debian_sysroot) || die "rustc-web is not fully installed. Run as root: apt-get install rustc-web"
  host=$("$debian_prefix/bin/rustc" -vV | sed -n 's/^host: //p')
  wrappers_ready || make_sysroot "$sysroot" "$host"
  if needs wasm && [ ! -d "$sysroot/lib/rustlib/wasm32-unknown-unknown" ]; then add_wasm_target "$sysroot" "$host"; fi
  export MONSCOPE_ROAD=debian
}

is_installed() {
  [ "$(dpkg-query -W -f '${db:Status-Abbrev}' "$1" 2>/dev/null)" = "ii " ]
}

# make_sysroot PLACE HOST: links Debian's compiler into a folder to which the wasm target can be added.
# Nothing is written under /usr: the folder's bin/ comes first on the PATH, that is all.
make_sysroot() {
  local place=$1 host=$2 made command
  mkdir -p "$place/lib/rustlib/$host/bin"
  ln -sfn "$debian_prefix/lib/rustlib/$host/lib" "$place/lib/rustlib/$host/lib"
  ln -sfn "$debian_prefix/lib/rustlib/src" "$place/lib/rustlib/src"
  made=$(new_folder wrappers)
  for command in rustc rustdoc; do
    print_wrapper "$command" "$place" >"$made/$command"
    chmod +x "$made/$command"
  done
  for command in cargo cargo-fmt cargo-clippy clippy-driver rustfmt; do
    ln -s "$debian_prefix/bin/$command" "$made/$command"
  done
  put_in_place "$made" "$place/bin"
}

# print_wrapper COMMAND SYSROOT: uses Bash, because dash drops variables such as CARGO_BIN_EXE_monscope-cli-fixture,
# whose names contain a hyphen.
print_wrapper() {
  printf '#!/bin/bash\nexec %q --sysroot %q "$@"\n' "$debian_prefix/bin/$1" "$2"
}

# add_wasm_target SYSROOT HOST
add_wasm_target() {
  local libs=$1/lib/rustlib host=$2 source=$MONSCOPE_CACHE/build/${1##*/} llvm made
  # The linker of the same LLVM as the compiler.
  llvm=$("$debian_prefix/bin/rustc" -vV | sed -n 's/^LLVM version: \([0-9]*\).*/\1/p')
  is_installed "lld-$llvm" || apt_install "the linker for WebAssembly" "lld-$llvm"
  ln -sfn "$debian_prefix/lib/llvm-$llvm/bin/lld" "$libs/$host/bin/rust-lld"

  say "building the standard library for wasm32-unknown-unknown from source, because Debian does not package it"
  build_std "$source" || die "cannot build the standard library. See the log above."
  made=$(new_folder wasm-target)
  mkdir "$made/lib"
  cp "$source"/target/wasm32-unknown-unknown/release/deps/*.rlib "$made/lib/"
  rm "$made"/lib/libempty-*.rlib
  put_in_place "$made" "$libs/wasm32-unknown-unknown"
  rm -rf "$source"
}

# build_std FOLDER: the standard library, from a crate without a line of its own. `embed-bitcode` lets link-time
# optimisation see into it; `test` is for the tests in the browser.
build_std() {
  local source=$1
  mkdir -p "$source/src"
  printf '[package]\nname = "empty"\nversion = "0.0.0"\nedition = "2021"\n[workspace]\n' >"$source/Cargo.toml"
  printf '#![no_std]\n' >"$source/src/lib.rs"
  long std env -u RUSTUP_TOOLCHAIN RUSTC="$debian_prefix/bin/rustc" RUSTC_BOOTSTRAP=1 \
    CARGO_TARGET_DIR="$source/target" RUSTFLAGS="-Cembed-bitcode=yes -Cforce-unwind-tables=no" \
    "$debian_prefix/bin/cargo" build --release --manifest-path "$source/Cargo.toml" \
    -Z build-std=std,panic_abort,test --target wasm32-unknown-unknown
}
