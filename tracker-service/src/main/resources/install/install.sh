#!/bin/sh
# Installs the Fileswarm agent from a tracker and joins that tracker. See docs/guides/fleet.md.
#
# Every tracker serves this file unchanged: the address, key and secret all come from FILESWARM_JOIN_LINK.
# Nothing happens before the last line, so a truncated download does no harm.
set -eu

account=fileswarm
account_home=/var/lib/fileswarm
default_port=8420

usage() {
    cat <<'TEXT'
Installs the Fileswarm agent and joins the tracker in FILESWARM_JOIN_LINK.

Options:
  --name NAME    the name to register (default: this machine's host name)
  --site SITE    label this machine's location, such as berlin
  --prefix DIR   install into DIR/lib/fileswarm and DIR/bin (default: ~/.local, or /usr/local with --system)
  --service      start your agent now and at every boot
  --system       as root: run the agent as a system service with its own account
  -h, --help     show this help
TEXT
}

say() { printf '%s\n' "$*" >&2; }

fail() { # PROBLEM ADVICE [STATUS]
    printf 'error: %s\n  try: %s\n' "$1" "$2" >&2
    exit "${3:-1}"
}

fail_usage() { fail "$1" "$2" 2; }

has() { command -v "$1" >/dev/null 2>&1; }

matches() { # TEXT PATTERN: whether the text is one line that matches the extended regular expression
    [ "$(printf '%s' "$1" | wc -l)" -eq 0 ] && printf '%s\n' "$1" | LC_ALL=C grep -Eqx -- "$2"
}

parse_options() {
    name='' site='' prefix='' service='' system=''
    while [ $# -gt 0 ]; do
        case $1 in
            --name | --site | --prefix)
                [ -n "${2:-}" ] || fail_usage "$1 needs a value" "append --help to see the options"
                case $1 in --name) name=$2 ;; --site) site=$2 ;; *) prefix=$2 ;; esac
                shift
                ;;
            --name=?*) name=${1#*=} ;;
            --site=?*) site=${1#*=} ;;
            --prefix=?*) prefix=${1#*=} ;;
            --service) service=yes ;;
            --system) service=yes system=yes ;;
            -h | --help) usage && exit 0 ;;
            *://*) fail_usage "the join link is not an argument" "set FILESWARM_JOIN_LINK instead" ;;
            *) fail_usage "unknown option $1" "append --help to see the options" ;;
        esac
        shift
    done
    check_name --name "$name"
    check_name --site "$site"
}

check_name() { # OPTION VALUE
    if [ -n "$2" ] && ! matches "$2" '[A-Za-z0-9][A-Za-z0-9._-]{0,31}'; then
        fail_usage "invalid $1" "use up to 32 letters, digits, dots, dashes and underscores, starting with a letter or digit"
    fi
}

choose_prefix() {
    if [ -z "$prefix" ] && [ -n "$system" ]; then prefix=/usr/local; fi
    if [ -z "$prefix" ]; then
        [ -n "${HOME:-}" ] || fail_usage "HOME is not set" "set HOME, or append --prefix DIR"
        prefix=$HOME/.local
    fi
    case $prefix in
        \~/*) prefix=$HOME/${prefix#??} ;; # the shell does not expand --prefix=~/DIR
        /*) ;;
        *) prefix=$PWD/$prefix ;;
    esac
    case $prefix in *:*) fail_usage "Java cannot run from a path with a colon: $prefix" "choose another --prefix" ;; esac
    prefix=${prefix%/}
    target=$prefix/lib/fileswarm
    launcher=$prefix/bin/fileswarm
    stamp=.archive-sha256 # in the target: marks it as this script's, and says which archive it came from
}

# Sets url and pin. Messages never quote the link, because it holds the secret.
parse_link() {
    link=${FILESWARM_JOIN_LINK:-}
    unset FILESWARM_JOIN_LINK # no child process needs it
    [ -n "$link" ] || fail_usage "FILESWARM_JOIN_LINK is not set" \
        "paste the tracker's whole install line; sudo drops the variable, so use a root shell (sudo -i) instead"
    matches "$link" 'https?://([A-Za-z0-9._-]+|\[[0-9A-Fa-f:.]+\])(:[0-9]{1,5})?/?(#([A-Za-z0-9_-]{43})?(\.[A-Za-z0-9_-]{28})?)?' ||
        fail_usage "FILESWARM_JOIN_LINK is not a complete join link" "copy the tracker's install line again"
    url=${link%%#*}
    fragment=${link#"$url"}
    url=${url%/}
    matches "$url" '.*:[0-9]+' || url=$url:$default_port
    fingerprint=${fragment#?}
    fingerprint=${fingerprint%%.*}
    pin=
    if [ -n "$fingerprint" ]; then pin=sha256//$(printf '%s' "$fingerprint" | tr '_-' '/+')=; fi
}

check_platform() {
    without_runtime="install Java 25 and the noarch archive (docs/reference/installation.md)"
    [ "$(uname -s)" = Linux ] || fail "the tracker's archives are for Linux, and this is $(uname -s)" "$without_runtime"
    getconf GNU_LIBC_VERSION >/dev/null 2>&1 ||
        fail "the bundled Java runtime needs glibc, and this system has another C library, such as musl" "$without_runtime"
    for tool in curl tar gzip sha256sum sync; do
        has "$tool" || fail "$tool is not installed" "install it and run this line again"
    done
}

check_service() {
    has systemctl || fail "a service needs systemd, which is not installed" "leave out --service and --system"
    [ -n "$system" ] || return 0
    [ "$(id -u)" -eq 0 ] || fail "--system needs root" "run this line in a root shell (sudo -i), or use --service"
    [ ! -e /usr/bin/fileswarm ] || [ "$prefix" = /usr ] || fail "Fileswarm is already installed as /usr/bin/fileswarm" \
        "fileswarm --system join - --name NAME, paste the join link, then: fileswarm --system service install"
}

check_target() {
    advice="join with that installation (fileswarm join 'LINK'), or choose another --prefix"
    if [ -e "$target" ] && [ ! -f "$target/$stamp" ]; then fail "$target was not installed by this script" "$advice"; fi
    if [ -e "$launcher" ] && [ "$(readlink "$launcher")" != "$target/bin/fileswarm" ]; then
        fail "$launcher was not installed by this script" "$advice"
    fi
}

download() { # NAME: writes that file of the tracker to stdout
    file=$1
    # A tracker may be silent for a while: it packs its archive when the first machine asks.
    set -- --fail --silent --show-error --globoff --connect-timeout 20 --speed-limit 1 --speed-time 300
    # The pin replaces the check against certificate authorities, which a self-signed certificate would fail.
    if [ -n "$pin" ]; then set -- "$@" --insecure --pinnedpubkey "$pin"; fi
    curl "$@" "$url/install/$file" || case $? in
        90) fail "the key of $url does not match the join link" "ask the tracker's operator for the current install line" ;;
        22) fail "$url does not serve $file" "ask its operator to start it with --agent-archives DIR" ;;
        23) fail "cannot save $file" "free some space in $prefix" ;;
        *) fail "the download of $file from $url failed" "check the network and run this line again" ;;
    esac
}

# Sets archive and sum.
choose_archive() {
    say "asking $url for its archives"
    sums=$(download SHA256SUMS)
    machine=$(uname -m)
    entry=$(printf '%s\n' "$sums" | grep -F -- "-linux-$machine.tar.gz") || {
        available=$(printf '%s\n' "$sums" | sed -n 's/.*-linux-\([A-Za-z0-9_]*\)\.tar\.gz$/\1/p' | xargs)
        fail "the tracker has no archive for this processor ($machine), only for: ${available:-none}" \
            "add one to the tracker's --agent-archives folder, or $without_runtime"
    }
    matches "$entry" '[0-9a-f]{64}  fileswarm-agent-[A-Za-z0-9._-]+' ||
        fail "$url sent an invalid list of archives" "check that this address is a Fileswarm tracker"
    sum=${entry%% *}
    archive=${entry##* }
}

# Undoes an unfinished installation: restores the previous version and removes the folders that were created for this one.
clean_up() {
    if [ -n "$staging" ]; then
        if [ -d "$staging/previous" ] && [ ! -e "$target" ]; then mv "$staging/previous" "$target"; fi
        rm -rf "$staging"
    fi
    for folder in "$prefix/bin" "$prefix/lib"; do
        while [ "$folder" != "$existing_lib" ] && [ "$folder" != "$existing_bin" ] && rmdir "$folder" 2>/dev/null; do
            folder=$(dirname "$folder")
        done
    done
}

nearest_existing() { # PATH
    folder=$1
    while [ ! -e "$folder" ]; do folder=$(dirname "$folder"); done
    printf '%s\n' "$folder"
}

# The staging folder is next to the target, so the new version takes its place by a rename.
create_staging() {
    staging='' existing_lib=$(nearest_existing "$prefix/lib") existing_bin=$(nearest_existing "$prefix/bin")
    trap clean_up EXIT
    trap 'exit 129' HUP
    trap 'exit 130' INT
    trap 'exit 143' TERM
    if ! mkdir -p "$prefix/lib" "$prefix/bin" || [ ! -w "$prefix/bin" ] || ! staging=$(mktemp -d "$prefix/lib/.fileswarm.XXXXXX"); then
        fail "cannot write to $prefix" "choose another --prefix"
    fi
    # A power cut leaves a staging folder behind. A recent one may belong to another machine that shares this prefix.
    find "$prefix/lib/" -maxdepth 1 -type d -name '.fileswarm.??????' -mtime +0 -exec rm -rf {} + 2>/dev/null || true
}

# A rename can reach the disk before the files do, and a power cut then leaves them empty. Some file systems cannot sync folders.
replace_target() {
    if has find; then find "$staging/new" -type f -exec sync {} +; else sync; fi ||
        fail "cannot write $archive to the disk" "check the free space in $prefix"
    find "$staging/new" -type d -exec sync {} + 2>/dev/null || true
    if [ ! -e "$target" ]; then
        mv -T "$staging/new" "$target"
    elif ! "$staging/new/lib/swap" "$target" 2>/dev/null; then
        mv -T "$target" "$staging/previous"
        mv -T "$staging/new" "$target"
    fi
    [ "$(readlink "$launcher")" = "$target/bin/fileswarm" ] || ln -sfn "$target/bin/fileswarm" "$launcher"
    sync "$prefix/lib" "$prefix/bin" 2>/dev/null || true
}

# Whether the tracker's archive is installed and undamaged. An archive has no empty files.
is_current() {
    [ "$(cat "$target/$stamp" 2>/dev/null)" = "$sum" ] && [ -z "$(find "$target" -type f -empty 2>/dev/null)" ] &&
        "$launcher" --version >/dev/null 2>&1
}

install_archive() (
    umask 022 # a service's account must be able to read the program
    create_staging
    say "downloading $archive"
    download "$archive" >"$staging/archive"
    [ "$(sha256sum <"$staging/archive")" = "$sum  -" ] ||
        fail "the download of $archive is damaged: its SHA-256 sum does not match" "run this line again"
    mkdir "$staging/new"
    tar -xzf "$staging/archive" -C "$staging/new" --strip-components 1 --no-same-owner ||
        fail "cannot unpack $archive" "check the free space in $prefix, and the archive on the tracker"
    "$staging/new/bin/fileswarm" --version >/dev/null || fail "the agent does not run on this machine" \
        "check that $prefix is not mounted noexec, or $without_runtime"
    printf '%s\n' "$sum" >"$staging/new/$stamp"
    replace_target
)

create_account() {
    if ! id "$account" >/dev/null 2>&1; then
        useradd --system --user-group --home-dir "$account_home" --shell /usr/sbin/nologin "$account" ||
            fail "cannot create the account $account" "create it as a system account and run this line again"
    fi
    [ -d "$account_home" ] || install -d -m 700 -o "$account" -g "$account" "$account_home"
}

fileswarm() {
    if [ -n "$system" ]; then set -- --system "$@"; fi
    "$launcher" "$@"
}

host_name() {
    host=$(uname -n | tr '[:upper:]' '[:lower:]' | LC_ALL=C sed 's/\..*//; s/[^a-z0-9_-]/-/g; s/^[_-]*//' | cut -c 1-32)
    case $host in
        '') host=host ;;
        fileswarm | list | say | server | start | stop) host=$host-1 ;; # reserved names
    esac
    printf '%s\n' "$host"
}

# With --default-name, a home keeps the name that it has, and a name that is taken gets a number.
join_tracker() {
    if [ -n "$name" ]; then set -- --name "$name"; else set -- "--default-name=$(host_name)"; fi
    if [ -n "$site" ]; then set -- "$@" --site "$site"; fi
    printf '%s\n' "$link" | fileswarm join - "$@" ||
        fail "Fileswarm is installed, but joining $url failed" "correct the error above and run this line again" $?
}

# Runs before the join: if that fails, the next run finds the archive installed and has no reason to restart.
restart_upgraded() {
    if fileswarm service status >/dev/null 2>&1; then
        fileswarm service restart
    elif [ -z "$service" ]; then
        say "an agent that is running keeps the previous version until you stop it: fileswarm stop"
    fi
}

print_next_step() {
    case :$PATH: in
        *:"$prefix/bin":*) called=fileswarm ;;
        *) called=$launcher && say "note: $prefix/bin is not on your PATH" ;;
    esac
    say "done. Keep a folder up to date: $called${system:+ --system} subscribe OWNER/NAME --into DIR"
}

main() {
    parse_options "$@"
    parse_link
    choose_prefix
    check_platform
    if [ -n "$service" ]; then check_service; fi
    check_target
    choose_archive
    if [ -e "$target" ]; then installed=yes; else installed=; fi
    if is_current; then
        say "${archive%.tar.gz} is already installed in $target"
    else
        install_archive
        say "installed ${archive%.tar.gz} in $target"
        if [ -n "$installed" ]; then restart_upgraded; fi
    fi
    if [ -n "$system" ]; then create_account; fi
    join_tracker
    if [ -n "$service" ]; then fileswarm service install; fi
    print_next_step
}

{ main "$@"; }
