# shellcheck shell=sh disable=SC2154 # the launcher sets the variables named below
# Chooses the JVM options for a command and starts Java. Sourced by both launchers, which set:
#
#   user_exports             the output of "export -p", before any other variable is set
#   launcher                 the launcher's own path
#   lib                      the folder of this file
#   package                  the top folder of the package; empty in a checkout
#   java_home                the Java 25 to run
#   agent_jar, tracker_jar   the programs

# shellcheck source=common.sh
. "$lib/common.sh"
# shellcheck source=find-java.sh
. "$lib/find-java.sh"
# shellcheck source=caches.sh
. "$lib/caches.sh"

user_options=" ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${FILESWARM_JAVA_OPTS:-} ${_JAVA_OPTIONS:-}"

# launch ARGUMENT...: replaces the shell with the tracker or the agent.
launch() {
    require_working_folder
    case $* in "help tracker" | "help store") set -- "$2" --help ;; esac
    case ${1:-} in
        tracker | store) launch_tracker "$@" ;;
        --declined-by-agent) shift && locate_home "$@" && launch_agent "$@" ;; # from WarmMain.java
    esac
    find_command "$@"
    if [ "$command_word" = attach ]; then launch_attach "$@"; fi
    locate_home "$@"
    if may_run_warm; then launch_warm "$@"; else launch_agent "$@"; fi
}

# Java cannot start in a deleted folder. The first test spares the usual case a subshell.
require_working_folder() {
    # shellcheck disable=SC3013 # POSIX since 2024, and in every shell long before
    [ . -ef "${PWD:-}" ] || [ -n "$(pwd -P 2>/dev/null)" ] || die "the working folder has been deleted. Change to another folder."
}

# find_command ARGUMENT...: sets $command_word. Global options may precede it.
find_command() {
    command_word=
    case ${1:-} in
        --home | --as | --tracker) if [ $# -gt 2 ]; then shift 2 && find_command "$@"; fi ;;
        -*) shift && find_command "$@" ;;
        *) command_word=${1:-} ;;
    esac
}

launch_tracker() {
    [ -f "$tracker_jar" ] || die "this installation has only the agent. Install the full package to run a tracker."
    select_cache tracker "$tracker_jar" "$@"
    check_cache tracker "$tracker_jar"
    exec_java tracker '' -jar "$tracker_jar" "$@"
}

# A start-up cache would add more resident memory than a sidecar needs for its work.
launch_attach() {
    cache=
    exec_java attach '' -jar "$agent_jar" "$@"
}

# Whether to offer the command to a running agent. Request.java has the same commands, and decides.
may_run_warm() {
    case $command_word in
        diff | downloads | get | list | ls | pull | push | rollback | rollout | search | shares | status | subscriptions | versions | who) ;;
        *) return 1 ;;
    esac
    case $user_options in *[!\ ]*) return 1 ;; esac
    [ -z "${FILESWARM_NO_WARM:-}${FILESWARM_SERVICE:-}${FILESWARM_WRITER_KEY+set}${FILESWARM_JOIN_LINK+set}" ] || return 1
    # shellcheck disable=SC3067 # every shell on Linux has -O, and other systems have no such socket
    [ -S "$home/agent.sock" ] && [ -O "$home/agent.sock" ]
}

launch_warm() {
    find_called
    select_cache warm "$agent_jar" "$@"
    exec_java warm '' "-Dfileswarm.launcher=$launcher" "-Dfileswarm.called=$called" \
        -cp "$agent_jar" dev.fileswarm.agent.cli.WarmMain "$home/agent.sock" "$0" "$@"
}

# Sets $called, for hints that repeat the command.
find_called() {
    called=$0
    [ "$(command -v fileswarm)" != "$0" ] || called=fileswarm
}

launch_agent() {
    find_called
    role=$(agent_role "$@")
    if [ "$role" = daemon ]; then select_cache daemon "$agent_jar" "$@"; else select_cache agent "$agent_jar" "$@"; fi
    check_cache client "$agent_jar" # both of the agent's profiles have the same heap
    set -- "-Dfileswarm.launcher=$launcher" "-Dfileswarm.called=$called" "-Dfileswarm.nativeFolder=$home" -jar "$agent_jar" "$@"
    if find_other_tmp; then set -- "-Djava.io.tmpdir=$other_tmp" "$@"; fi
    if [ "$role" = client ]; then exec_java client '' "$@"; else exec_java transfer "$(machine_options)" "$@"; fi
}

# check_cache PROFILE JAR: empties $cache if the JVM does not start with it in a heap that the user has sized.
check_cache() {
    case ${cache:+$user_options} in
        *-Xm[nsx]* | *-XX:*Size* | *-XX:*Ratio=*) (exec_trial "$@") </dev/null >/dev/null 2>&1 || cache= ;;
    esac
}

# exec_trial PROFILE JAR: replaces the shell with a JVM that only loads the cache.
exec_trial() {
    JAVA_TOOL_OPTIONS=$(heap_options "${JAVA_TOOL_OPTIONS:-}") JDK_JAVA_OPTIONS=$(heap_options "${JDK_JAVA_OPTIONS:-}")
    FILESWARM_JAVA_OPTS=$(heap_options "${FILESWARM_JAVA_OPTS:-}") _JAVA_OPTIONS=$(heap_options "${_JAVA_OPTIONS:-}")
    user_exports= # they would bring the other options back
    exec_java "$1" '' -cp "$2" -version
}

# heap_options OPTIONS: prints those that shape the heap. Others, such as a debugger or a log file, must not take effect twice.
heap_options() (
    set -f
    for option in $1; do
        case $option in -Xm* | -XX:*Size* | -XX:*Ratio=* | -XX:*RAM* | -XX:?Use* | -XX:+Unlock*) printf '%s ' "$option" ;; esac
    done
)

# Sets $other_tmp to a writable folder if /tmp is none, as in a container with a read-only root. Fails otherwise.
find_other_tmp() {
    [ ! -w /tmp ] || return 1
    case $user_options in *-Djava.io.tmpdir=*) return 1 ;; esac
    for other_tmp in "${TMPDIR:-}" /var/tmp "$home" /dev/shm; do
        if [ -d "$other_tmp" ] && [ -w "$other_tmp" ]; then return; fi
    done
    return 1
}

# exec_java PROFILE OPTIONS ARGUMENT...: starts Java with jvm/PROFILE.args. FILESWARM_JAVA_OPTS overrides all other options.
exec_java() {
    profile=$1 options="$2 ${FILESWARM_JAVA_OPTS:-}"
    shift 2
    collector=$lib/jvm/serial-gc.args
    case "$profile $user_options" in
        attach*) collector= ;;
        tracker* | *-XX:+Use*GC*) collector= ;; # the JVM refuses to start with two collectors
    esac
    set -f # options may contain the JVM's own patterns
    # shellcheck disable=SC2086 # $options is a list of words
    set -- "$java_home/bin/java" "@$lib/jvm/common.args" "@$lib/jvm/$profile.args" ${collector:+"@$collector"} \
        ${cache:+"-XX:AOTCache=$cache"} ${cache:+"@$lib/jvm/cache.args"} ${package:+"-Dfileswarm.package=$package"} $options "$@"
    prepare_environment
    exec "$@"
}

# Leaves Java the user's environment, and records what has to differ. UserEnvironment.java undoes that for the user's programs.
prepare_environment() {
    # The user may export a name that these scripts assign, such as "role". Some shells cannot read all of their own output.
    if (eval "$user_exports") 2>/dev/null; then eval "$user_exports"; fi
    # A record is "=VALUE", or empty for an unset variable. An agent that a command starts keeps that command's records.
    export FILESWARM_USER_LC_ALL="${FILESWARM_USER_LC_ALL-${LC_ALL+=$LC_ALL}}"
    # Java may extend the library path, and raises the limit on open files.
    export FILESWARM_USER_LD_LIBRARY_PATH="${FILESWARM_USER_LD_LIBRARY_PATH-${LD_LIBRARY_PATH+=$LD_LIBRARY_PATH}}"
    # shellcheck disable=SC3045 # POSIX since 2024, and in every shell long before
    export FILESWARM_USER_OPEN_FILES="${FILESWARM_USER_OPEN_FILES-$(ulimit -Sn)}"
    # Java handles non-ASCII arguments and file names only in a UTF-8 locale. The locale that ssh forwards may not exist here.
    # shellcheck disable=SC3028 # the shells of macOS set OSTYPE, and not every macOS has C.UTF-8
    case ${OSTYPE:-} in darwin*) set -- en_US.UTF-8 ;; *) set -- C.UTF-8 ;; esac
    [ "${LC_ALL:-}" = "$1" ] || [ "$(locale charmap 2>/dev/null)" = UTF-8 ] || export LC_ALL="$1"
}

# Prints the options that make an agent faster or smaller on this machine.
machine_options() {
    # Without SHA instructions, vectors hash several blocks at once. AVX-512 does so three times as fast as AVX2,
    # but Java leaves it unused on the first processors that had it.
    case "$(grep -hs -m 1 -e '^OS_ARCH=' -e '^flags' "$java_home/release" /proc/cpuinfo) " in
        'OS_ARCH="aarch64"'*) ;; # under emulation, the flags are those of the host
        *" sha_ni "*) ;;
        *" avx512vl "*) echo -Dfileswarm.hash.vectors=true -XX:UseAVX=3 ;;
        *" avx2 "*) echo -Dfileswarm.hash.vectors=true ;;
    esac
    # Huge pages save a tenth of a download's processor time.
    if grep -qs '\[madvise\]' /sys/kernel/mm/transparent_hugepage/enabled; then echo -XX:+UseTransparentHugePages; fi
    # glibc keeps the memory that the JIT compiler has freed. With another C library, this option prints a warning.
    if grep -qsE '/libc(\.so\.6|-2\.)' /proc/self/maps; then echo -XX:TrimNativeHeapInterval=60000; fi
}

# agent_role ARGUMENT...: prints "daemon" for an agent that stays, "transfer" for a command that moves or hashes bytes itself,
# and otherwise "client". Options may precede the command, so every argument counts, except for the user's own commands.
agent_role() {
    role=client previous=
    for argument; do
        case $previous in --check | --startup-check | --on-update) previous= && continue ;; esac
        previous=$argument
        case $argument in
            peer | seed | gateway | --foreground | --run | --run=*) role=daemon && break ;;
            get | pull | push)
                # A job with a writer key runs its own agent.
                if [ -n "${FILESWARM_WRITER_KEY:-}" ] || ! is_agent_running; then role=transfer; fi
                ;;
            id | verify | import | demo) role=transfer ;;
        esac
    done
    echo "$role"
}

# locate_home ARGUMENT...: sets $home to the folder that the arguments select, as Home.java does.
locate_home() {
    home=${FILESWARM_HOME:-}
    identity='' previous=''
    for argument; do
        case $previous in --home) home=$argument ;; --as) identity=/as/$argument ;; esac
        case $argument in
            --home=*) home=${argument#*=} ;;
            --as=*) identity=/as/${argument#*=} ;;
            --system) home=/var/lib/fileswarm ;;
        esac
        previous=$argument
    done
    case $home in
        '') home=$(account_home)/.fileswarm ;;
        \~ | \~/*) [ -e "$home" ] || home=$(account_home)${home#?} ;;
    esac
    [ -z "$identity" ] || home=$home$(printf %s "$identity" | LC_ALL=C tr '[:upper:]' '[:lower:]')
}

# Prints Java's user.home: the folder in the account's entry, or $HOME if that is missing or "/". macOS has no getent.
account_home() {
    entry=$({ getent passwd "$(id -u)" || id -P; } 2>/dev/null) || entry=
    entry=${entry%:*}
    case ${entry##*:} in ??*) printf %s "${entry##*:}" ;; *) printf %s "${HOME:-}" ;; esac
}

is_agent_running() (
    pid=$(sed -n 's/.*"pid":\([0-9]*\).*/\1/p' "$home/agent.json" 2>/dev/null)
    [ -n "$pid" ] && is_running "$pid" fileswarm-agent
)
