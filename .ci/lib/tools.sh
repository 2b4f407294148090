# The tools of pinned versions: taken from the PATH when they are the same, else installed into the cache.
# shellcheck shell=bash

# A tool that is not needed counts as ready.
tools_ready() {
  trunk_ready && wasm_bindgen_ready && wasm_opt_ready && esbuild_ready && mdbook_ready && sphinx_ready &&
    cargo_about_ready
}

requires_locked_tools() {
  [ "${MONSCOPE_LOCKED:-}" = 1 ]
}

# is_usable NAME VERSION: `--version` does not show how a tool was built. So a release build accepts only a tool in the
# cache that setup has marked as locked, or conda-forge's build of it.
is_usable() {
  local folder=$MONSCOPE_CACHE/tools/$1-$2
  ! requires_locked_tools || [ -e "$folder/locked" ] || [ -d "$folder/conda-meta" ]
}

trunk_ready() {
  needs trunk || return 0
  is_usable trunk "$TRUNK_VERSION" || return 1
  [ "$(trunk --version 2>/dev/null)" = "trunk $TRUNK_VERSION" ]
}

wasm_bindgen_ready() {
  needs trunk || return 0
  is_usable wasm-bindgen "$WASM_BINDGEN_VERSION" || return 1
  local tool
  for tool in wasm-bindgen wasm-bindgen-test-runner; do
    [ "$("$tool" --version 2>/dev/null)" = "$tool $WASM_BINDGEN_VERSION" ] || return 1
  done
}

# Of npm's package it is enough that the folder is there: starting it takes a while.
wasm_opt_ready() {
  needs binaryen || return 0
  [ -d "$MONSCOPE_CACHE/tools/binaryen-$BINARYEN_VERSION" ] ||
    case $(wasm-opt --version 2>/dev/null) in
      "wasm-opt version ${BINARYEN_VERSION%%.*} "*) true ;;
      *) false ;;
    esac
}

esbuild_ready() {
  needs esbuild || return 0
  [ "$(esbuild --version 2>/dev/null)" = "$ESBUILD_VERSION" ]
}

mdbook_ready() {
  needs mdbook || return 0
  is_usable mdbook "$MDBOOK_VERSION" || return 1
  [ "$(mdbook --version 2>/dev/null)" = "mdbook v$MDBOOK_VERSION" ]
}

cargo_about_ready() {
  needs cargo-about || return 0
  is_usable cargo-about "$CARGO_ABOUT_VERSION" || return 1
  [ "$(cargo-about --version 2>/dev/null)" = "cargo-about $CARGO_ABOUT_VERSION" ]
}

# The link to the system's Python breaks when that one goes; and the list of packages may have changed.
sphinx_ready() {
  needs python || return 0
  [ -x "$SPHINX_PYTHON" ] && python_packages | cmp -s - "${SPHINX_PYTHON%/bin/python}/packages.txt"
}

python_packages() {
  cat .ci/sphinx.txt .ci/sphinx-oldest.txt
}

ensure_tools() {
  wasm_bindgen_ready ||
    cargo_tool wasm-bindgen "$WASM_BINDGEN_VERSION" "generates the JavaScript bindings" \
      wasm-bindgen-cli --no-default-features
  trunk_ready || conda_tool trunk "$TRUNK_VERSION" ||
    cargo_tool trunk "$TRUNK_VERSION" "builds and serves the page" trunk --no-default-features --features rustls
  wasm_opt_ready ||
    npm_tool binaryen "$BINARYEN_VERSION" "provides wasm-opt"
  esbuild_ready ||
    npm_tool esbuild "$ESBUILD_VERSION" "minifies scripts and style sheets"
  mdbook_ready ||
    cargo_tool mdbook "$MDBOOK_VERSION" "builds the manual" mdbook --no-default-features --features search
  sphinx_ready || sphinx
  cargo_about_ready ||
    cargo_tool cargo-about "$CARGO_ABOUT_VERSION" "collects the licenses of dependencies" cargo-about --features cli
}

# conda_tool NAME VERSION: ready-made from conda-forge, where there is micromamba: seconds instead of minutes.
conda_tool() {
  local made
  have micromamba || return 1
  made=$(new_folder "$1")
  say "installing $1 $2 from conda-forge"
  # The log has its own name, because Cargo may be tried next.
  long "$1-conda" micromamba create --yes --no-rc --prefix "$made" --override-channels --channel conda-forge "$1=$2" ||
    return 1
  put_in_place "$made" "$MONSCOPE_CACHE/tools/$1-$2"
}

# cargo_tool NAME VERSION WHY CRATE [OPTION…]: with the versions it was released with where they are to be had. What an
# interrupted run had compiled is used again.
cargo_tool() {
  local name=$1 version=$2 why=$3 crate=$4 made missing
  shift 4
  made=$(new_folder "$name")
  say "compiling $name $version ($why); this takes a few minutes, and the result is cached"
  if cargo_install "$name" "$name" "$made" "$crate@$version" --locked "$@"; then
    touch "$made/locked"
  else
    missing=$(missing_dependency "$MONSCOPE_CACHE/log/$name.txt")
    [ -n "$missing" ] || die "cannot build $name. Fix the error above, then try again."
    if requires_locked_tools; then
      die "the registry lacks $missing, which $name locks, and a release build requires locked tools." \
        "Use a registry that has it. For a build that you will not publish, set MONSCOPE_LOCKED=0."
    fi
    say "the registry lacks $missing, which $name locks; retrying with the latest compatible versions"
    cargo_install "$name" "$name-unlocked" "$made" "$crate@$version" "$@" ||
      die "cannot build $name. See the log above."
  fi
  put_in_place "$made" "$MONSCOPE_CACHE/tools/$name-$version"
  rm -rf "$MONSCOPE_CACHE/build/$name"
}

# missing_dependency LOG: prints the locked dependency that the registry lacks, or nothing if Cargo failed for another
# reason. Cargo's status is the same for all errors, so this matches its messages: for a version that is not in the
# index, for a crate that is not in the index, and for a file that is not on the server.
# shellcheck disable=SC2016 # The backticks are Cargo's.
missing_dependency() {
  # Offline, Cargo has the same messages for a version that it has not downloaded yet.
  if grep -q 'offline mode' "$1"; then return; fi
  sed -n -e 's/.*failed to select a version for the requirement `\([^ ]*\) = .*` (locked to \([^)]*\)).*/\1 \2/p' \
    -e 's/.*no matching package named `\([^`]*\)` found.*/\1/p' \
    -e 's/^ *searched package name: `\([^`]*\)`.*/\1/p' \
    -e 's/^ *failed to get successful HTTP response from `\([^`]*\)`.*, got 404$/\1/p' "$1" | tail -n 1
}

# cargo_install NAME LOG FOLDER CRATE@VERSION [OPTION…]: without the optimisations that cost minutes and gain seconds.
cargo_install() {
  local name=$1 log=$2 folder=$3
  shift 3
  CARGO_TARGET_DIR=$MONSCOPE_CACHE/build/$name CARGO_PROFILE_RELEASE_OPT_LEVEL=1 CARGO_PROFILE_RELEASE_LTO=off \
    CARGO_PROFILE_RELEASE_CODEGEN_UNITS=16 CARGO_PROFILE_RELEASE_STRIP=true \
    long "$log" cargo install --root "$folder" --no-track "$@"
}

# npm_tool NAME VERSION WHY
npm_tool() {
  local name=$1 version=$2 made
  made=$(new_folder "$name")
  say "installing $name $version from npm ($3)"
  long "$name" npm install --global --prefix "$made" --no-audit --no-fund "$name@$version" ||
    die "cannot install $name. See the log above."
  put_in_place "$made" "$MONSCOPE_CACHE/tools/$name-$version"
}

# With the backend that builds our extension, so that the tests ask no network. Once moved, an environment's `python`
# works as before; the commands beside it don't, and nobody calls them.
sphinx() {
  local made python=python3
  if ! has_version python3 "$PYTHON_OLDEST"; then
    # apt may have installed this Python after the first check.
    check_python
    python=$MONSCOPE_CACHE/tools/python-$PYTHON_OLDEST/bin/python3
    [ -x "$python" ] || conda_tool python "$PYTHON_OLDEST" ||
      die "cannot download Python $PYTHON_OLDEST. Fix the error above, or install it from https://www.python.org."
  fi
  made=$(new_folder sphinx)
  say "installing Sphinx $SPHINX_VERSION, mypy, ruff and lychee from PyPI (documentation and lint tools)"
  long sphinx-venv "$python" -m venv "$made" || die "cannot create a Python virtual environment. See the log above."
  long sphinx "$made/bin/python" -m pip install --disable-pip-version-check --requirement .ci/sphinx.txt ||
    die "cannot install the Python packages. See the log above."
  long sphinx-oldest "$made/bin/python" -m pip install --disable-pip-version-check --no-deps --target "$made/oldest" \
    --requirement .ci/sphinx-oldest.txt || die "cannot install the oldest supported Sphinx. See the log above."
  python_packages >"$made/packages.txt"
  put_in_place "$made" "$MONSCOPE_CACHE/tools/sphinx-$SPHINX_VERSION"
}
