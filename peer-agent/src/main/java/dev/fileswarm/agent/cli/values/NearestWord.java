package dev.fileswarm.agent.cli.values;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;

/** Finds what a mistyped word was meant to be. */
public final class NearestWord {
    private static final int MAX_WORD_LENGTH = 64;

    /** What people try who know other programs. */
    private static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("publish", "push"),
            Map.entry("dir", "list"),
            Map.entry("files", "list"),
            Map.entry("find", "search"),
            Map.entry("share", "offer"),
            Map.entry("upload", "offer"),
            Map.entry("remove", "withdraw"),
            Map.entry("fetch", "get"),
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
    public static String toCommand(String typed, Collection<String> commands) {
        String known = ELSEWHERE.get(typed.toLowerCase(Locale.ROOT));
        return known != null ? known : to(typed, commands);
    }

    /** The nearest of the words; null where none is near. Swapping two neighbours counts as one mistake. */
    public static String to(String typed, Collection<String> words) {
        if (typed.length() > MAX_WORD_LENGTH) return null;
        String lower = typed.toLowerCase(Locale.ROOT);
        String nearest = null;
        int fewest = Math.max(1, lower.length() / 3) + 1;
        for (String word : words) {
            int mistakes =
                    lower.length() >= 3 && word.startsWith(lower) ? 1 : distance(lower, word.toLowerCase(Locale.ROOT));
            if (mistakes < fewest) {
                fewest = mistakes;
                nearest = word;
            }
        }
        return nearest;
    }

    private static int distance(String left, String right) {
        int[][] cost = new int[left.length() + 1][right.length() + 1];
        for (int i = 0; i <= left.length(); i++) cost[i][0] = i;
        for (int j = 0; j <= right.length(); j++) cost[0][j] = j;
        for (int i = 1; i <= left.length(); i++) {
            for (int j = 1; j <= right.length(); j++) {
                int swap = left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1;
                cost[i][j] = Math.min(Math.min(cost[i - 1][j] + 1, cost[i][j - 1] + 1), cost[i - 1][j - 1] + swap);
                if (i > 1
                        && j > 1
                        && left.charAt(i - 1) == right.charAt(j - 2)
                        && left.charAt(i - 2) == right.charAt(j - 1)) {
                    cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
                }
            }
        }
        return cost[left.length()][right.length()];
    }
}
