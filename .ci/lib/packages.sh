# What the system has to bring: on Debian through apt, elsewhere by a sentence that names it.
# shellcheck shell=bash

# The packages whose commands or files are missing, one a line.
missing_packages() {
  have cc || printf '%s\n' gcc libc6-dev
  [ -e /etc/ssl/certs/ca-certificates.crt ] || [ ! -e /etc/debian_version ] || echo ca-certificates
  ! needs ceph || missing_ceph_packages
  ! needs node || have node || echo nodejs
  ! needs node || have npm || echo npm
  ! needs python || python3 -c 'import ensurepip, venv' 2>/dev/null || echo python3-venv
  needs chromium || return 0
  [ -n "$CHROMIUM" ] || echo chromium
  ! needs chromedriver || [ -n "$CHROMEDRIVER" ] || echo chromium-driver
  # Where there is no apt, the tests do without those that are missing.
  have apt-get || return 0
  [ -n "$HEADLESS_SHELL" ] || echo chromium-headless-shell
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
  local missing
  mapfile -t missing < <(missing_packages)
  [ "${#missing[@]}" -eq 0 ] && return
  apt_install "build and test dependencies" "${missing[@]}"
  hash -r
  . .ci/env
}

# An apt that was interrupted leaves packages unpacked but not configured.
mend_packages() {
  have dpkg || return 0
  [ -n "$(dpkg --audit 2>/dev/null)" ] || return 0
  say "finishing an interrupted installation of Debian packages (dpkg --configure -a)"
  become_root || die "root privileges are required. Run as root: dpkg --configure -a"
  long dpkg as_root dpkg --configure -a || true
  long apt as_root apt-get -y -o DPkg::Lock::Timeout=600 --fix-broken install || true
}

lists_are_new=

# apt_install WHY PACKAGE…
apt_install() {
  local why=$1
  shift
  have apt-get || die "missing packages (Debian names): $*. Install them, then try again."
  become_root || die "missing Debian packages: $*. Run as root: apt-get install $*"
  say "installing Debian packages ($why): $*"
  if [ -z "$lists_are_new" ]; then
    long apt-update as_root apt-get -o DPkg::Lock::Timeout=600 update || say "using the existing package lists"
    lists_are_new=yes
  fi
  long apt as_root apt-get -y --no-install-recommends --no-remove -o DPkg::Lock::Timeout=600 install "$@" ||
    die "apt could not install: $*. Install them manually, then try again."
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
