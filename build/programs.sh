# shellcheck shell=sh disable=SC2154 # the caller sets the variables named below
# Builds the tracker and the agent with Maven. Sourced after launch.sh, with $root set to the checkout and $java_home to a JDK.

agent_jar=$root/peer-agent/target/fileswarm-agent.jar
executable_tracker_jar=$root/tracker-service/target/fileswarm-tracker.jar
unpacked_tracker_jar=$root/tracker-service/target/fileswarm-tracker/fileswarm-tracker.jar
# The executable jar carries the fixed time of reproducible builds. This file carries the real one.
tracker_build_stamp=$executable_tracker_jar.original
build_lock=$root/target/build.lock

# in_turn COMMAND...: two builds in one checkout would overwrite each other's files.
in_turn() {
    mkdir -p "$root/target"
    with_lock "$build_lock" build "$@"
}

# run_maven ARGUMENT...: runs Maven on both programs with the JDK in $java_home, and prints its progress and errors. Call it in_turn.
run_maven() {
    command -v mvn >/dev/null || die "cannot build: mvn is not on the PATH. Install Maven 3.10 or later."
    build_log=$root/target/build.log
    case " $* " in *" -Dmaven.main.skip "*) skips_sources=1 ;; *) skips_sources= ;; esac
    {
        maven_status=0
        JAVA_HOME=$java_home MAVEN_OPTS="-XX:TieredStopAtLevel=1 ${MAVEN_OPTS:-}" \
            mvn --batch-mode --threads 2 --file "$root/pom.xml" --projects protocol,tracker-service,peer-agent \
            -Dtoolchain.jdk.env=JAVA_HOME -DskipTests -Dmaven.test.skip "$@" 2>&1 || maven_status=$?
        printf '\nexit %s\n' "$maven_status"
    } | tee "$build_log" | print_maven_progress >&2 || die "the build failed; see $build_log"
}

# Fails if Maven did. A shell loop, because mawk buffers its input and would print everything at the end.
print_maven_progress() {
    downloads=0 errors=0
    while IFS= read -r line; do
        case $line in
            *':compile (default-compile) @ '*) module=${line##*@ }; [ -n "$skips_sources" ] || say "  compiling ${module%% *}" ;;
            *'(describe-beans) @ '*) say "  preparing the tracker's Spring context" ;;
            *':jar (default-jar) @ '*) line=${line##*@ } && say "  packing ${line%% *}" ;;
            *'Downloaded from '*) [ $(((downloads += 1) % 50)) != 0 ] || say "  downloaded $downloads files" ;;
            '[ERROR]'*) [ $((errors += 1)) -gt 12 ] || printf '%s\n' "$line" ;;
            'exit '*) return "${line#exit }" ;;
        esac
    done
    return 1
}

build_programs() {
    # Maven overwrites a jar in place, which would break a running program that still loads classes from it.
    for jar in "$executable_tracker_jar" "$agent_jar" "${agent_jar%/*}"/lib/fileswarm-protocol-*.jar; do
        if [ -f "$jar" ]; then cp -p "$jar" "$jar.new" && mv -f "$jar.new" "$jar"; fi
    done
    say "building (log: $root/target/build.log)"
    run_maven package
    touch "$tracker_build_stamp" "$agent_jar" # Maven does not rewrite an unchanged jar
    extract_tracker
}

# has_changed MODULE STAMP
has_changed() {
    [ -n "$(find "$root/pom.xml" "$root/$1/pom.xml" "$root/$1/src/main" "$root/protocol/pom.xml" "$root/protocol/src/main" \
        "$root/web/kit" "$root/openapi/gateway.yaml" -type f -newer "$2" 2>/dev/null | head -n 1)" ]
}

# build_if_stale [COMMAND]: with FILESWARM_NO_BUILD, only checks that the program for the command exists.
build_if_stale() {
    if [ -n "${FILESWARM_NO_BUILD:-}" ]; then
        case ${1:-} in
            tracker | store) [ -f "$executable_tracker_jar" ] || [ -f "$unpacked_tracker_jar" ] ;;
            *) [ -f "$agent_jar" ] ;;
        esac || die "not built yet, and FILESWARM_NO_BUILD is set: run 'fileswarm build'"
    elif ! is_built || have_sources_changed || [ -h "$build_lock" ]; then # a jar that is being written looks new
        in_turn build_if_still_stale
    fi
}

build_if_still_stale() {
    if ! is_built; then
        build_programs
    elif have_sources_changed; then
        say "sources have changed since the last build"
        build_programs
    fi
}

is_built() {
    [ -f "$executable_tracker_jar" ] && [ -f "$agent_jar" ]
}

have_sources_changed() {
    has_changed tracker-service "$tracker_build_stamp" || has_changed peer-agent "$agent_jar"
}

is_tracker_unpacked() {
    [ -f "$unpacked_tracker_jar" ] && ! is_newer "$tracker_build_stamp" "$unpacked_tracker_jar"
}

unpack_tracker() {
    if ! is_built || ! is_tracker_unpacked; then in_turn extract_tracker; fi
}

extract_tracker() {
    is_built || die "nothing is built yet: run 'fileswarm build'"
    if is_tracker_unpacked; then return; fi
    unpacked=${unpacked_tracker_jar%/*}
    # The jar goes first and the new folder arrives whole, so an interruption leaves nothing that looks unpacked.
    rm -rf "$unpacked_tracker_jar" "$unpacked" "$unpacked.new"
    "$java_home/bin/java" -XX:TieredStopAtLevel=1 -Djarmode=tools -jar "$executable_tracker_jar" \
        extract --destination "$unpacked.new" >&2 || die "cannot unpack $executable_tracker_jar"
    mv "$unpacked.new" "$unpacked"
    touch "$unpacked_tracker_jar"
}
