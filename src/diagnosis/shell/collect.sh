# The functions of the collection script. `collect.rs` removes the comments and blank lines, and sets `$limit`.
# Use only POSIX sed and awk, without `{n}` in awk: the script also runs with mawk, and on macOS.
# shellcheck shell=sh

# The number of lines to read from a log. One crash can write several dumps of 10000 entries each.
depth=50000

# shellcheck disable=SC2154 # `collect.rs` sets `$limit`.
run() {
  echo "\$ $*"
  $limit "$@" </dev/null 2>&1 || { echo "[exit status $?]"; false; }
}

# Masks cephx keys, configuration values, logged commands with their replies, and hex dumps. A value can contain any
# delimiter, so the rest of its line is masked too. `text/passwords.rs` has the same rules.
# shellcheck disable=SC2016 # The backticks are in a comment.
mask() {
  sed -E -e 's,A[Qg][A-D][A-Za-z0-9+/\\]{13}[A-Za-z0-9+/\\=]*,KEY_REDACTED,g
    s/(type=key val=|decode key |--key[= ]).*/\1KEY_REDACTED/
    s/(set_mon_vals (failed to set [^ ]+ )?|[)][.](config|kv) |do_command |injectargs).*/\1REDACTED/
    s/(command_(ack|reply)[(]|arse error setting |error parsing value|[a-z]_[a-z0-9]+ = '\'').*/\1REDACTED/
    s/(([Pp]assw(or)?d|[Ss]ecret|[Tt]oken|_key|PASSWORD|SECRET|TOKEN|_KEY)[\\"]*(=| = |: |:\\?")).*/\1REDACTED/
    s/(--[a-z_-]*(password|secret|token|key) ).*/\1REDACTED/
    s,://[^ /]*:[^ ]*@,://REDACTED@,g
    s/[0-9a-f]{8}  [0-9a-f]{2} .*[|].*/REDACTED/
    # The diagnosis uses `mon` and `quorum` commands, and the commands that Ceph logs without their value.
    /"prefix": ?"(mon |quorum)|cmd=.?(mon_status|quorum)|[{]prefix=[a-z -]+, (name|key)=[^,]*[}]/b
    s/[{].*prefix[\\"=].*/REDACTED/
    s/(command[(]|cmd=).{0,2}[{].*/\1REDACTED/
    s/( args=.)[^]].*/\1REDACTED/'
}

# Omits the log entries that can contain secrets in any form, and prints the last 1000 remaining lines. That number
# must well exceed the several hundred lines that RocksDB logs at startup.
trim() {
  awk -v depth=$depth -v in_status="$1" '
    # `systemctl status` describes the unit before it quotes the journal.
    in_status && !/^[0-9]/ { print; next }
    {
      in_status = 0; total++; text = $0
      # The journal interleaves the lines of several processes, so the state is kept for each writer.
      if (in_journal = match($0, /^[0-9][^ ]* [^ ]+ [^ ]+:( |$)/)) { writer = $3; text = substr($0, RLENGTH + 1) }
      crash = text ~ /^(\*\*\* Caught signal|terminate called|[^ ]+: (In function |[0-9]+: (FAILED|ceph_abort)))/
      # In the log format of Ceph, an entry begins with `[PREFIX] [DUMP_INDEX>] TIME THREAD LEVEL`.
      if (match(text, /^([^ ]+ )? *(-?[0-9]+> )?[0-9-]+[T ][0-9:]+[.][^ ]+ +[0-9a-f]+ +-?[0-9]+ /)) {
        words = split(substr(text, 1, RLENGTH), word); level = word[words] + 0
        in_dump = substr(text, 1, RLENGTH) ~ />/
        useful = substr(text, RLENGTH) ~ /^ (rocksdb:|paxos[.]|mon[.][^ ]*[)]( e|[.](elect|paxos[(]|monmap|data_h)))/
        omit[writer] = in_dump ? level >= 0 : level > 1 && !useful
        if (in_journal || writer == "") has_headers[writer] = 1
        if (!started++) { partial = in_dump || !direct ? kept : 0; starts_in_dump = in_dump }
      } else if (crash || text ~ /^(--- (begin|end) dump|-- Boot|\[exit status|([a-z]+ )?[0-9-]+[T ].* [0-9]+ : )/) {
        omit[writer] = 0; started++
        if (crash && writer ~ /^ceph-mon\[/) crashed = writer
      } else if (text ~ /^--- logging levels/) {
        omit[writer] = 1
      } else if (!has_headers[writer] && (in_journal || writer == "") && text ~ /^[^ ]/) {
        # If Ceph writes directly to the journal, a dump has no markers. It is all that the process logs after a crash.
        omit[writer] = crashed && writer == crashed
        if (text ~ /^Started /) crashed = ""
        if (writer ~ /^systemd\[/) started++
        if (writer ~ /^ceph-mon\[/) direct = 1
      }
      # Any other line continues the previous entry.
      if (!omit[writer]) line[++kept] = $0
      # A masked value can continue on the next lines.
      if (/REDACTED$/) omit[writer] = 1
    }
    END {
      # If the input was cut, the lines before its first entry can be the end of a value.
      skip = starts_in_dump || NR >= depth ? partial : 0
      if (kept - skip > 1000) skip = kept - 1000
      for (i = skip + 1; i <= kept; i++) print line[i]
      if (count = total - kept + skip) print "# Omitted " count " lines (older entries, debug output, masked values)"
    }'
}

# Like `run`, for a command that prints a log.
log() {
  run "$@" | { read -r heading; echo "$heading"; tail -n $depth | mask | trim "$([ "$1" != systemctl ] || echo 1)"; }
}

unpacker() {
  case $1 in *.xz) echo xz ;; *.zst) echo zstd ;; *.bz2) echo bzip2 ;; *) echo gzip ;; esac
}

# Prints a log file. If it is short, the rotated files precede it: a stopped monitor's last lines are in one of those.
log_file() {
  rotated='' count=$($limit tail -n 1000 "$1" 2>/dev/null | wc -l)
  for path in $($limit ls -t "$1"[.-][0-9]* 2>/dev/null); do
    [ "$count" -lt 1000 ] || break
    rotated="$path $rotated"
    count=$((count + $($limit "$(unpacker "$path")" -dcf "$path" </dev/null 2>/dev/null | head -n 1000 | wc -l)))
  done
  for path in $rotated; do log "$(unpacker "$path")" -dcf "$path"; done
  log tail -n $depth "$1"
}

# The new name must not match `monscope-*.txt`, or the diagnosis would mix two states of the cluster.
keep_previous() {
  [ -e "$1" ] || return 0
  n=1
  while [ -e "$1.$n" ]; do n=$((n + 1)); done
  mv "$1" "$1.$n" && echo "Renamed the previous file to $1.$n"
}
