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

# with_lock LOCK WORK COMMAND...: runs the command in a subshell, after any other process has finished that work.
# The lock is a symbolic link whose target is the holder's pid and script, so a killed holder blocks nobody.
with_lock() (
    lock=$1 activity=$2 own=$$:${0##*/} waiting=
    shift 2
    until ln -s "$own" "$lock" 2>/dev/null; do
        holder=$(readlink "$lock") || { ln -s "$own" "$lock" && break; } || holder=$(readlink "$lock") || die "cannot create $lock"
        if [ "$holder" != "$own" ] && is_running "${holder%%:*}" "${holder#*:}"; then
            [ -n "$waiting" ] || say "waiting for the $activity that process ${holder%%:*} runs"
            waiting=1
            sleep 1
        elif [ "$(readlink "$lock")" = "$holder" ]; then
            rm -f "$lock" || die "cannot remove $lock"
        fi
    done
    trap 'rm -f "$lock"' EXIT
    "$@"
)
