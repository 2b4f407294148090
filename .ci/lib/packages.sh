# What the system has to bring: on Debian through apt, elsewhere by a sentence that names it.
# shellcheck shell=bash

# The packages whose commands or files are missing, one a line.
missing_packages() {
  have cc || printf '%s\n' gcc libc6-dev
  ! needs ceph || missing_ceph_packages
  ! needs python || python3 -c 'import ensurepip, venv' 2>/dev/null || echo python3-venv
  ! needs shellcheck || have shellcheck || echo shellcheck
  needs chromium || return 0
  [ -n "$CHROMIUM" ] || echo chromium
  ! needs chromedriver || [ -n "$CHROMEDRIVER" ] || echo chromium-driver
  # On other systems, the tests skip the browsers that are missing.
  is_debian || return 0
  ! needs chinese-font || [ -n "$(fc-list :lang=zh 2>/dev/null)" ] || echo fonts-wqy-microhei
  needs other-browsers || return 0
  [ -n "$FIREFOX" ] || echo firefox-esr
  { [ -n "$WEBKIT" ] && have WebKitWebDriver; } || echo webkit2gtk-driver
  have Xvfb || echo xvfb
}

# The tests run as root, with the system's PATH.
missing_ceph_packages() {
  local entry PATH=/usr/sbin:/usr/bin:/sbin:/bin
  for entry in ceph-mon:ceph-mon monmaptool:ceph-base ceph:ceph-common python3:python3 ip:iproute2 \
    nc:netcat-openbsd ping:iputils-ping iostat:sysstat vmstat:procps; do
    have "${entry%:*}" || echo "${entry#*:}"
  done
}

packages_ready() {
  [ -z "$(missing_packages)" ]
}

ensure_packages() {
  local missing=() package
  for package in $(missing_packages); do missing+=("$package"); done
  [ "${#missing[@]}" -eq 0 ] && return
  have apt-get || die "install these tools, then try again:
$(for package in "${missing[@]}"; do describe_package "$package"; done | sed 's/^/  - /')"
  apt_install "build and test dependencies" "${missing[@]}"
  # The headless shell only makes the tests faster, so it is never the reason to run apt.
  if [[ " ${missing[*]} " == *" chromium "* ]]; then
    say "installing the optional package chromium-headless-shell"
    try_apt_install chromium-headless-shell || say "continuing without it; the tests will use Chromium"
  fi
  hash -r
  . .ci/env
}

check_headless_shell() {
  # Only the goals that test in a browser need ChromeDriver.
  if needs chromedriver && [ -z "$HEADLESS_SHELL" ]; then
    say "warning: Chromium's headless shell is missing, so the browser tests will be much slower." \
      "Install Debian's chromium-headless-shell, or set HEADLESS_SHELL to the path of chrome-headless-shell." >&2
  fi
}

lists_are_new=

# apt_install WHY PACKAGE…
apt_install() {
  local why=$1
  shift
  # apt would also configure the packages that an interrupted installation left behind.
  [ -z "$(dpkg --audit 2>/dev/null)" ] ||
    die "cannot install $why, because 'dpkg --audit' reports problems. Fix them, then run as root: apt-get install $*"
  become_root || die "cannot install $why without root. Run as root: apt-get install $*"
  say "installing Debian packages ($why): $*"
  if [ -z "$lists_are_new" ]; then
    long apt-update as_root apt-get -o DPkg::Lock::Timeout=600 update || say "using the existing package lists"
    lists_are_new=yes
  fi
  try_apt_install "$@" || die "apt could not install: $*. Install them manually, then try again."
}

try_apt_install() {
  long apt as_root apt-get -y --no-install-recommends --no-remove -o DPkg::Lock::Timeout=600 install "$@"
}

as_root() {
  if [ "$(id -u)" = 0 ]; then
    DEBIAN_FRONTEND=noninteractive "$@"
  else
    sudo DEBIAN_FRONTEND=noninteractive "$@"
  fi
}

# Asks for a password here, where somebody sees the question.
become_root() {
  [ "$(id -u)" = 0 ] && return
  have sudo || return 1
  sudo -n true 2>/dev/null && return
  [ -t 0 ] && sudo -v
}
