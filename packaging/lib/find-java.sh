# shellcheck shell=sh
# Finds a Java 25 for a checkout, or for the package that has no runtime.

# is_java_25 FOLDER TOOL: reads the release file, which is faster than asking a JVM.
is_java_25() {
    [ -x "$1/bin/$2" ] && [ -r "$1/release" ] || return 1
    while read -r release_line || [ -n "$release_line" ]; do
        case $release_line in 'JAVA_VERSION="25"'* | 'JAVA_VERSION="25.'*) return 0 ;; JAVA_VERSION=*) break ;; esac
    done <"$1/release"
    return 1
}

# home_on_path TOOL: prints the folder of the Java whose TOOL is on the PATH.
home_on_path() {
    tool=$(command -v "$1") || return 0
    while [ -h "$tool" ]; do
        target=$(readlink "$tool")
        case $target in /*) tool=$target ;; *) tool=${tool%/*}/$target ;; esac
    done
    printf '%s\n' "${tool%/bin/*}"
}

# find_java TOOL: sets $java_home to a Java 25 that has TOOL, which is java or javac.
find_java() {
    if [ -n "${FILESWARM_JAVA_HOME:-}" ] && ! is_java_25 "$FILESWARM_JAVA_HOME" "$1"; then
        say "ignoring FILESWARM_JAVA_HOME: $FILESWARM_JAVA_HOME is not a Java 25 with bin/$1"
    fi
    for java_home in "${FILESWARM_JAVA_HOME:-}" "${JAVA_HOME:-}" "$(home_on_path "$1")" \
        "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/* "${HOME:-}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
        "${HOMEBREW_PREFIX:-/opt/homebrew}"/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
        "${HOMEBREW_PREFIX:-/home/linuxbrew/.linuxbrew}"/opt/openjdk*/libexec \
        /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /Library/Java/JavaVirtualMachines/*/Contents/Home \
        /usr/lib/jvm/* /opt/jdk* /opt/java/* /usr/local/openjdk-*; do
        if [ -n "$java_home" ] && is_java_25 "$java_home" "$1"; then
            case $java_home in /*) ;; *) java_home=$PWD/$java_home ;; esac
            return
        fi
    done
    say "no JDK 25 found in FILESWARM_JAVA_HOME, JAVA_HOME, the PATH, or the folders of the system, SDKMAN and Homebrew."
    say "Install one, such as Eclipse Temurin 25 (SDKMAN: sdk install java 25-tem; Homebrew: brew install openjdk@25),"
    die "or name its folder: FILESWARM_JAVA_HOME=/path/to/jdk-25 $0"
}
