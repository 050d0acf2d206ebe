# shellcheck shell=sh disable=SC2154 # the caller sets $root
# Assembles the folder of a package from the built programs. Sourced by "package" and "install", with $root set to the checkout.

lib=$root/packaging/lib
# shellcheck source=lib/common.sh
. "$lib/common.sh"
# shellcheck source=lib/find-java.sh
. "$lib/find-java.sh"
# shellcheck source=../build/programs.sh
. "$root/build/programs.sh"

version=$(sed -n 's|^    <version>\(.*\)</version>|\1|p' "$root/pom.xml")
build_platform=$(uname -s | tr '[:upper:]' '[:lower:]')-$(uname -m)
platform=$build_platform
jmods= # the folder of the runtime's modules; empty for those of the JDK that builds
# In whole seconds, which archives and package managers preserve. The start-up caches depend on the jars' times.
file_time=$(date -u +%Y%m%d%H%M.%S)

# usage_error MESSAGE: exits after printing the message and the caller's usage.
usage_error() {
    say "$1"
    usage >&2
    exit 2
}

# select_runtime FOLDER: sets $jmods and $platform from a JDK, or from a folder of its jmod files. Runs nothing in that folder.
select_runtime() {
    [ -d "$1" ] || die "$1 is not a folder. Give --java an unpacked JDK 25."
    if [ -d "$1/jmods" ]; then jmods=$1/jmods; else jmods=$1; fi
    [ -f "$jmods/java.base.jmod" ] || die "$1 has no jmod files, from which the runtime is linked." \
        "Give --java a JDK 25 with a jmods folder, or Eclipse Temurin's separate download of JMODs."
    find_java jlink
    description=$("$java_home/bin/jmod" describe "$jmods/java.base.jmod" 2>&1) ||
        die "cannot read $jmods/java.base.jmod: it is damaged, or newer than Java 25. Give --java a complete JDK 25."
    java_version=$(printf '%s\n' "$description" | sed -n 's/^java\.base@//p')
    [ "${java_version%%[!0-9]*}" = 25 ] || die "$1 is Java $java_version. Give --java a JDK 25."
    java_platform=$(printf '%s\n' "$description" | sed -n 's/^platform //p')
    case $java_platform in
        linux-amd64) platform=linux-x86_64 ;;
        linux-aarch64) platform=linux-aarch64 ;;
        *) die "$1 is for $java_platform, and --java supports only Linux on x86-64 and arm64. Use the noarch package there." ;;
    esac
}

# assemble_portable FOLDER: everything but the runtime and its caches.
assemble_portable() {
    find_java jlink
    build_if_stale package
    unpack_tracker
    say "assembling the programs"
    mkdir -p "$1/lib"
    cp -R "$root/packaging/bin" "$lib" "$1/"
    rm "$1"/*/*.cmd
    cp -R "$root/packaging/systemd" "$1/lib/"
    copy_program "$agent_jar" "$1/lib/agent"
    cp -R "${agent_jar%/*}/aws-sdk" "$1/lib/agent/"
    copy_program "$unpacked_tracker_jar" "$1/lib/tracker"
    write_properties "$1" noarch
    add_help "$1"
    add_licences "$1"
    normalize "$1"
}

# assemble_for_windows PORTABLE FOLDER: the programs of a portable package, with batch files in place of its scripts.
assemble_for_windows() {
    mkdir -p "$2/bin" "$2/lib"
    cp -R "$1/lib/agent" "$1/lib/tracker" "$1/lib/jvm" "$2/lib/"
    cp -R "$1/share/doc/fileswarm" "$2/doc"
    cp "$root/packaging/bin/fileswarm.cmd" "$2/bin/"
    cp "$lib/launch.cmd" "$2/lib/"
    write_properties "$2" windows
    normalize "$2"
}

# add_platform FOLDER WITH_CACHES: turns a portable package into one for $platform.
add_platform() {
    add_runtime "$1"
    if [ "$platform" != "$build_platform" ]; then
        say "leaving out the start-up caches: only a $platform machine can record them"
    elif [ -n "$2" ]; then
        add_caches "$1"
    else
        add_class_archive "$1"
    fi
    list_agent_files "$1"
}

# add_runtime FOLDER
add_runtime() {
    say "linking the Java runtime"
    if ! jlink_output=$("$java_home/bin/jlink" -J-XX:TieredStopAtLevel=1 "@$root/packaging/jlink.args" ${jmods:+"--module-path=$jmods"} --output "$1/runtime" 2>&1); then
        printf '%s\n' "$jlink_output" >&2
        die "jlink failed. It needs a JDK that has jmods or can link from its run-time image, such as Eclipse Temurin."
    fi
    # The vector module is intended, and jlink has no option against its warning.
    printf '%s\n' "$jlink_output" | sed '/^$/d; /Using incubator modules: jdk.incubator.vector$/d' >&2
    if [ -n "$jmods" ] && grep -q ld-musl "$1/runtime/bin/java"; then
        die "$jmods is for musl, and the packages need glibc. Give --java a JDK for glibc, or use the noarch package."
    fi
    printf 'OS_ARCH="%s"\n' "${platform#*-}" >>"$1/runtime/release" # the launcher reads it, and jlink leaves it out
    "$java_home/bin/java" "$root/packaging/StripNatives.java" "$platform" "$1/lib/agent/lib" "$1/runtime/lib"
    # Spring needs java.desktop for java.beans, but none of its native code.
    for library in awt fontmanager freetype javajpeg jawt jsound lcms mlib_image splashscreen; do
        rm -f "$1/runtime/lib/lib$library"*
    done
    # jlink links identical licence files. The installer's archives hold regular files only.
    cp -RL "$1/runtime/legal" "$1/share/doc/fileswarm/licences/java"
    rm -rf "$1/runtime/legal"
    write_properties "$1" "$platform"
    normalize "$1"
}

# add_caches FOLDER
add_caches() {
    mkdir "$1/lib/cache"
    "$1/lib/train" "$1/runtime" "$1/lib/agent/fileswarm-agent.jar" "$1/lib/tracker/fileswarm-tracker.jar" "$1/lib/cache"
}

# add_class_archive FOLDER: the JDK's default class data archive, which a runtime without trained caches falls back on.
add_class_archive() {
    "$1/runtime/bin/java" "@$1/lib/jvm/common.args" -Xshare:dump >/dev/null
}

# list_agent_files FOLDER: writes the list from which this build, and a tracker that runs from it, pack the agent's archive.
# Commands share daemon.aot there, which saves a fifth of the archive's size.
list_agent_files() {
    (cd "$1" && find . -type f ! -path '*tracker*' ! -name agent.aot ! -name agent-files.txt) |
        cut -c 3- | LC_ALL=C sort >"$1/lib/agent-files.txt"
    normalize "$1"
}

# copy_program JAR FOLDER: copies the jar and the libraries on its class path. Maven leaves outdated ones beside them.
copy_program() (
    mkdir -p "$2/lib"
    cp "$1" "$2/"
    cd "$2" || exit
    "$java_home/bin/jar" --extract --file "$1" META-INF/MANIFEST.MF
    # A manifest continues a long value on lines that start with a space.
    for library in $(tr -d '\r' <META-INF/MANIFEST.MF | awk '!/^ / { print "" } { sub(/^ /, ""); printf "%s", $0 }' |
        sed -n 's/^Class-Path: //p'); do
        cp "${1%/*}/$library" "$library"
    done
    rm -r META-INF
)

# write_properties FOLDER PLATFORM
write_properties() {
    printf 'version=%s\nplatform=%s\n' "$version" "$2" >"$1/lib/package.properties"
}

# add_help FOLDER: the completions, the man page and the alert rules.
add_help() (
    export FILESWARM_JAVA_HOME="$java_home" FILESWARM_NO_TRAIN=1
    launcher=$1/bin/fileswarm
    mkdir -p "$1/share" && cd "$1/share" || exit
    mkdir -p bash-completion/completions zsh/site-functions man/man1 doc/fileswarm
    "$launcher" completion bash >bash-completion/completions/fileswarm
    "$launcher" completion zsh >zsh/site-functions/_fileswarm
    help=$("$launcher" help)
    {
        sed -e "s/@VERSION@/$version/" -e '/^@HELP@$/,$d' "$root/packaging/fileswarm.1"
        printf '%s\n' "$help" | sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e 's/^/\\\&/'
        sed '1,/^@HELP@$/d' "$root/packaging/fileswarm.1"
    } >man/man1/fileswarm.1
    cp "$root/LICENSE" "$root/packaging/prometheus/alerts.yml" doc/fileswarm/
)

# add_licences FOLDER: each program's libraries with their licences. The libraries' jars keep their own notices.
add_licences() {
    # Maven finds the protocol module only after the compile phase, which therefore runs empty.
    in_turn run_maven compile license:add-third-party -Dmaven.main.skip -Dmaven.resources.skip -Dmdep.skip
    mkdir "$1/share/doc/fileswarm/licences"
    cp "$root/peer-agent/target/THIRD-PARTY.txt" "$1/share/doc/fileswarm/licences/agent-libraries.txt"
    cp "$root/tracker-service/target/THIRD-PARTY.txt" "$1/share/doc/fileswarm/licences/tracker-libraries.txt"
    # The web pages' libraries are unpacked into the jars, so Maven does not list them.
    for library in preact htm; do
        cp "$root/peer-agent/target/classes/META-INF/resources/kit/vendor/$library/LICENSE" "$1/share/doc/fileswarm/licences/$library.txt"
    done
}

# normalize FOLDER: makes the files readable for everyone, whatever the umask, and gives them one time.
normalize() {
    chmod -R u+w,go-w,a+rX "$1"
    TZ=UTC0 find "$1" -exec touch -t "$file_time" {} +
}

# tar_as_root ARGUMENT...: runs GNU or BSD tar so that it records root as the owner, and none of this machine's file attributes.
tar_as_root() {
    case $(tar --version) in
        bsdtar*) COPYFILE_DISABLE=1 tar --uid 0 --gid 0 --numeric-owner --no-xattrs --no-acls --no-fflags "$@" ;;
        *) tar --owner=0 --group=0 --numeric-owner "$@" ;;
    esac
}
