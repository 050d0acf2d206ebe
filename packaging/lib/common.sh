# shellcheck shell=sh
# Small functions that all of Fileswarm's scripts share.

say() {
    printf 'fileswarm: %s\n' "$*" >&2
}

die() {
    say "$@"
    exit 1
}

# is_newer FILE OTHER
is_newer() {
    # shellcheck disable=SC3013 # POSIX since 2024, and in every shell long before
    [ "$1" -nt "$2" ]
}

# is_running PID WORD: whether the process has WORD in its command line. A recorded pid may belong to another program by now.
is_running() {
    if [ -d /proc/self ]; then grep -qs "$2" "/proc/$1/cmdline"; else ps -ww -p "$1" -o args= | grep -q "$2"; fi
}
