# shellcheck shell=sh disable=SC2154 # launch.sh lists the variables that the launcher sets
# Finds and creates the JVM's start-up (AOT) caches: agent.aot, daemon.aot, warm.aot and tracker.aot.
#
# A package with a runtime brings its caches in lib/cache. Other installations train theirs into the user's cache folder,
# in a subfolder for the runtime, the processor architecture and the installation. A cache has the modification time of
# the jar that it was trained on, which identifies the build. The JVM compares the same time before it uses a cache.

# is_for_build FILE JAR
is_for_build() {
    [ -f "$1" ] && ! is_newer "$1" "$2" && ! is_newer "$2" "$1"
}

# Sets $cache_root and $cache_folder. Fails if the user has no cache folder.
locate_user_caches() {
    cache_root=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
    cache_root=${FILESWARM_CACHE_DIR:-${cache_root:+$cache_root/fileswarm}}
    [ -n "$cache_root" ] || return 1
    case $cache_root in /*) ;; *) cache_root=$PWD/$cache_root ;; esac
    # The release file names the runtime's build and architecture.
    cache_key=$(printf '%s\n' "$java_home" "$launcher" | cat - "$java_home/release" "$lib/jvm/common.args" | cksum)
    cache_folder=$cache_root/aot-${cache_key%%[!0-9]*}
}

# find_cache NAME JAR: sets $cache to a cache that fits the jar, or fails.
find_cache() {
    cache=$lib/cache/$1.aot
    if [ "$1" = agent ] && [ ! -f "$cache" ]; then cache=$lib/cache/daemon.aot; fi # the agent's archive has only that one
    if is_for_build "$cache" "$2"; then return; fi
    locate_user_caches && cache=$cache_folder/$1.aot && is_for_build "$cache" "$2"
}

# select_cache NAME JAR ARGUMENT...: sets $cache for a command. If there is none, leaves it empty and may start training.
select_cache() {
    # The JVM refuses a cache beside other options for class data sharing, which a file of options may hold too.
    case $user_options in
        *-XX:AOT* | *-Xshare:* | *SharedArchive* | *ClassList* | *' @'* | *-XX:VMOptionsFile=* | *-XX:Flags=*) cache= && return ;;
    esac
    if find_cache "$1" "$2"; then return; fi
    cache=
    shift 2
    if is_training_due "$@"; then train_in_background; fi
}

# is_training_due ARGUMENT...: each build gets one attempt a day.
is_training_due() {
    [ -z "${FILESWARM_NO_TRAIN:-}${FILESWARM_NO_BUILD:-}" ] && [ -f "$tracker_jar" ] || return 1
    for argument; do
        case $argument in demo | help | completion | -h | --help | -V | --version | --system) return 1 ;; esac
    done
    locate_user_caches && has_memory_for_training || return 1
    ! is_for_build "$cache_folder/attempted-build" "$agent_jar" ||
        [ -n "$(find "$cache_folder/training.log" -mtime +0 2>/dev/null)" ]
}

# Training runs five JVMs. In a small container, the kernel would kill the user's command to make room for them.
has_memory_for_training() {
    memory_limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null | head -n 1)
    case $memory_limit in '' | max) ;; *) [ "$memory_limit" -ge 3000000000 ] ;; esac
}

train_in_background() {
    { mkdir -p "$cache_folder" && touch -r "$agent_jar" "$cache_folder/attempted-build"; } 2>/dev/null || return 0
    if [ -t 2 ]; then say "creating start-up caches in the background, so that later commands start faster"; fi
    # Training holds none of the caller's files, so that a pipe or an ssh session ends with the command.
    (
        cd /
        FILESWARM_CACHE_DIR=$cache_root FILESWARM_JAVA_HOME=$java_home nohup nice -n 19 "$launcher" train &
    ) </dev/null >"$cache_folder/training.log" 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
}

has_all_caches() {
    find_cache agent "$agent_jar" && find_cache daemon "$agent_jar" && find_cache warm "$agent_jar" &&
        { [ ! -f "$tracker_jar" ] || find_cache tracker "$tracker_jar"; }
}

# Creates the user's caches unless they are current. Waits for a training that is already running.
train_caches() {
    if has_all_caches; then return; fi
    if [ ! -f "$tracker_jar" ]; then
        advice="Install the full package to train caches."
        if [ -d "$lib/cache" ]; then advice="Its own caches work again if you unpack the archive anew, keeping file times."; fi
        die "training needs the tracker, and this installation has only the agent. $advice"
    fi
    locate_user_caches || die "there is no folder for the caches: set HOME or FILESWARM_CACHE_DIR"
    mkdir -p "$cache_folder" || die "cannot create $cache_folder: set FILESWARM_CACHE_DIR to a writable folder"
    with_lock "$cache_folder/lock" training train_missing_caches
}

train_missing_caches() {
    if has_all_caches; then return; fi
    # Folders of other installations may be abandoned. One that is still in use is trained again.
    find "$cache_root" -maxdepth 1 -type d -name 'aot-[0-9]*' -mtime +90 -exec rm -rf {} +
    "$lib/train" "$java_home" "$agent_jar" "$tracker_jar" "$cache_folder"
}
