package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.base.text.Typos;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds what a mistyped word was meant to be. */
@NullMarked
public final class NearestWord {
    /** What people try who know other programs. */
    private static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("publish", "push"),
            Map.entry("watch", "push"),
            Map.entry("dir", "list"),
            Map.entry("files", "list"),
            Map.entry("find", "search"),
            Map.entry("share", "offer"),
            Map.entry("upload", "offer"),
            Map.entry("remove", "withdraw"),
            Map.entry("fetch", "get"),
            Map.entry("clone", "get"),
            Map.entry("restore", "versions"),
            Map.entry("history", "versions"),
            Map.entry("undo", "versions"),
            Map.entry("say", "message"),
            Map.entry("send", "offer"),
            Map.entry("add", "offer"),
            Map.entry("unshare", "withdraw"),
            Map.entry("delete", "withdraw"),
            Map.entry("receive", "get"),
            Map.entry("recv", "get"),
            Map.entry("jobs", "downloads"),
            Map.entry("progress", "downloads"),
            Map.entry("init", "join"),
            Map.entry("setup", "join"),
            Map.entry("server", "tracker"),
            Map.entry("start", "peer"),
            Map.entry("daemon", "peer"),
            Map.entry("whoami", "status"),
            Map.entry("config", "paths"),
            Map.entry("msg", "message"),
            Map.entry("tell", "message"),
            Map.entry("chat", "message"),
            Map.entry("messages", "inbox"),
            Map.entry("users", "who"),
            Map.entry("peers", "who"),
            Map.entry("login", "register"));

    private NearestWord() {}

    /** The command that was probably meant; null where none is near. */
    public static @Nullable String toCommand(String typed, Collection<String> commands) {
        String known = ELSEWHERE.get(typed.toLowerCase(Locale.ROOT));
        return known != null ? known : to(typed, commands);
    }

    /** The nearest of the words; null where none is near. Swapping two neighbours counts as one mistake. */
    public static @Nullable String to(String typed, Collection<String> words) {
        return Typos.nearest(typed, words).orElse(null);
    }
}
