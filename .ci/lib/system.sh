# Identifies the system, and checks the requirements that setup cannot install.
# shellcheck shell=bash

is_debian() {
  have apt-get && grep -Eqsx 'ID="?debian"?' "${MONSCOPE_SYSTEM_ROOT:-}/etc/os-release"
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
  if needs node; then
    require_version Node.js node "$NODE_OLDEST" "Install it from https://nodejs.org, then try again."
    have npm || die "npm is required. It comes with Node.js from https://nodejs.org."
  fi
  if ! sphinx_ready && have python3; then check_python; fi
}

check_python() {
  have micromamba || require_version Python python3 "$PYTHON_OLDEST" \
    "Install it from https://www.python.org, or install micromamba so that setup can download it. Then try again."
}

check_rust() {
  local advice="Install it from https://rustup.rs."
  if have rustup; then advice="Run 'rustup update stable' and 'rustup default stable'."; fi
  require_version Rust rustc "$RUST_OLDEST" "$advice"
}

# describe_package DEBIAN_NAME: says what the package provides, and how to get that without apt.
describe_package() {
  case $1 in
    gcc) echo "a C compiler: run 'xcode-select --install' on macOS, or install your system's gcc package" ;;
    libc6-dev) ;; # The compiler includes it on other systems.
    python3-venv) echo "Python $PYTHON_OLDEST or later, with its venv module: https://www.python.org" ;;
    chromium) echo "Chromium or Google Chrome: https://www.google.com/chrome, or set CHROMIUM to its executable" ;;
    chromium-driver) echo "ChromeDriver: https://developer.chrome.com/docs/chromedriver, or set CHROMEDRIVER" ;;
    shellcheck) echo "ShellCheck: https://www.shellcheck.net" ;;
    *) echo "your system's equivalent of Debian's package $1" ;;
  esac
}
