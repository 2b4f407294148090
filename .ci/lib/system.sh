# Identifies the system, and checks the requirements that setup cannot install.
# shellcheck shell=bash

# os_release_has FIELD VALUE
os_release_has() {
  grep -Eqsx "$1=\"?$2\"?" "${MONSCOPE_SYSTEM_ROOT:-}/etc/os-release"
}

is_debian() {
  have apt-get && os_release_has ID debian
}

# Debian 12 packages a recent Rust as rustc-web.
is_debian_12() {
  is_debian && os_release_has VERSION_ID 12
}

# has_version COMMAND MAJOR.MINOR: succeeds if `COMMAND --version` reports that version or a later one.
has_version() {
  local pattern='([0-9]+)\.([0-9]+)' major=${2%.*} minor=${2#*.}
  [[ $("$1" --version 2>/dev/null) =~ $pattern ]] || return 1
  ((BASH_REMATCH[1] > major || (BASH_REMATCH[1] == major && BASH_REMATCH[2] >= minor)))
}

# require_version NAME COMMAND MAJOR.MINOR ADVICE
require_version() {
  has_version "$2" "$3" ||
    die "$1 $3 or later is required (found: $("$2" --version 2>/dev/null || echo none)). $4"
}

# Runs before any installation, so that setup fails at once and leaves the system unchanged.
check_requirements() {
  case ${MONSCOPE_LOCKED:-} in
    0 | 1 | "") ;;
    *) die "MONSCOPE_LOCKED must be 0 or 1, not '$MONSCOPE_LOCKED'." ;;
  esac
  check_rust
  # Debian 12's Node.js 18 can build the page, but cannot run the JavaScript API.
  if needs recent-node; then
    require_version Node.js node "$NODE_OLDEST" "Install it from https://nodejs.org, then try again."
  fi
  if ! sphinx_ready && have python3; then
    require_version Python python3 "$PYTHON_OLDEST" "Install it from https://www.python.org, then try again."
  fi
}

check_rust() {
  case ${MONSCOPE_ROAD:-} in
    debian)
      is_debian_12 || die "MONSCOPE_ROAD=debian requires Debian 12. Unset it, and use Rust from https://rustup.rs."
      return
      ;;
    rustup | "") ;;
    *) die "MONSCOPE_ROAD must be 'rustup' or 'debian', not '$MONSCOPE_ROAD'." ;;
  esac
  local advice="Install it from https://rustup.rs."
  if have rustup; then advice="Run 'rustup update stable' and 'rustup default stable'."; fi
  if uses_debian_rust; then advice="To use rustup's Rust instead of Debian's, set MONSCOPE_ROAD=rustup."; fi
  if have rustc || ! can_use_debian_rust; then require_version Rust rustc "$RUST_OLDEST" "$advice$(debian_hint)"; fi
}

debian_hint() {
  if is_debian_12 && ! uses_debian_rust; then echo " To use Debian's rustc-web instead, set MONSCOPE_ROAD=debian."; fi
}

# describe_package DEBIAN_NAME: says what the package provides, and how to get that without apt.
describe_package() {
  case $1 in
    gcc) echo "a C compiler: run 'xcode-select --install' on macOS, or install your system's gcc package" ;;
    libc6-dev) ;; # The compiler includes it on other systems.
    nodejs) echo "Node.js: https://nodejs.org" ;;
    npm) echo "npm, which comes with Node.js" ;;
    python3-venv) echo "Python $PYTHON_OLDEST or later, with its venv module: https://www.python.org" ;;
    chromium) echo "Chromium or Google Chrome: https://www.google.com/chrome, or set CHROMIUM to its executable" ;;
    chromium-driver) echo "ChromeDriver: https://developer.chrome.com/docs/chromedriver, or set CHROMEDRIVER" ;;
    shellcheck) echo "ShellCheck: https://www.shellcheck.net" ;;
    *) echo "your system's equivalent of Debian's package $1" ;;
  esac
}
