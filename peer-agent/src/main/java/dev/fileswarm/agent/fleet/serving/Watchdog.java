package dev.fileswarm.agent.fleet.serving;

import dev.fileswarm.agent.base.libc.NativePipe;
import dev.fileswarm.agent.fleet.hook.ProcessTree;
import dev.fileswarm.agent.fleet.hook.Processes;
import dev.fileswarm.agent.fleet.hook.UserEnvironment;
import java.time.Duration;

/**
 * Stops a server whose supervisor was killed, in the order of {@link ProcessTree#terminate}. It is a shell script, because a second JVM
 * would double the supervisor's memory. Without {@code /proc}, it signals the server's whole process group at once.
 */
final class Watchdog {
    /** Its input ends when the supervisor does. The lists of process ids have a space before each id. */
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            exec 3</dev/null 4</dev/null
            [ -p /proc/self/fd/1 ] && exec 3</proc/self/fd/1 4</proc/self/fd/2
            exec >/dev/null 2>&1
            read -r _
            cat <&3 & out=$!
            cat <&4 & err=$!
            trap 'kill -KILL $out $err' EXIT
            root=$1 left=$2 members=" $1" signalled=

            has() { case " $1 " in *" $2 "*) ;; *) false ;; esac; }

            # Finds the root's session and its descendants, and sets edges to their PID:PARENT.
            find_members() {
                known=$members members= edges=
                for file in /proc/[0-9]*/stat; do
                    read -r stat <"$file" || continue
                    pid=${stat%% *}
                    set -- ${stat##*) }
                    state=$1 parent=$2 session=$4 threads=${18}
                    [ "$state$threads" != Z1 ] || continue
                    if [ "$session" = "$root" ] || has "$known" "$pid" || has "$known$members" "$parent"; then
                        members="$members $pid" edges="$edges $pid:$parent"
                    fi
                done
            }

            reads_from_member() {
                [ -p "/proc/$1/fd/0" ] || return 1
                for writer in $members; do
                    [ "$writer" != "$1" ] && ! has "$edges" "$writer:$1" || continue
                    for stream in 1 2; do [ "/proc/$1/fd/0" -ef "/proc/$writer/fd/$stream" ] && return; done
                done
                return 1
            }

            choose() {
                if has "$signalled" "$1" || reads_from_member "$1"; then return; fi
                signalled="$signalled $1" chosen="$chosen $1"
                program=$(readlink "/proc/$1/exe")
                program=${program% (deleted)}
                has "$SHELLS" "${program##*/}" || return
                for child in $edges; do [ "${child#*:}" != "$1" ] || choose "${child%:*}"; done
            }

            wait_or_kill() {
                [ "$left" -gt 0 ] || { kill -KILL "$@"; exit; }
                left=$((left - 1))
                sleep 1
            }

            if [ -e /proc/self/stat ]; then
                while find_members; [ -n "$members" ]; do
                    chosen=
                    for edge in $edges; do has "$members" "${edge#*:}" || choose "${edge%:*}"; done
                    [ -z "$chosen" ] || kill -TERM $chosen
                    wait_or_kill $members "-$root"
                done
            else
                kill -0 "-$root" && root=-$root
                kill -TERM "$root"
                while kill -0 "$root"; do wait_or_kill "$root"; done
            fi""";

    private Watchdog() {}

    /** The watchdog takes over reading the server's two pipes. Otherwise a server that logs while it drains would get SIGPIPE. */
    static ProcessBuilder of(Process server, NativePipe out, NativePipe err, Duration stopTimeout) {
        ProcessBuilder builder = new ProcessBuilder(
                "/bin/sh",
                "-c",
                "eval \"$SCRIPT\"",
                "server-watchdog",
                Long.toString(server.pid()),
                Long.toString(stopTimeout.toSeconds()));
        UserEnvironment.restore(builder.environment());
        builder.environment().put("SCRIPT", SCRIPT); // keeps its line in a process list short
        builder.environment().put("SHELLS", String.join(" ", Processes.SHELLS));
        return builder.redirectOutput(out.writeEnd()).redirectError(err.writeEnd());
    }
}
