package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.protocol.signing.JoinSecret;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the access tokens of common services by their prefixes, and the secret of a join link by its checksum. */
final class AccessTokens {
    private static final Pattern TOKEN = Pattern.compile(String.join(
            "|",
            "(?:hf|api_org)_[A-Za-z0-9]{30,}|hf_oauth_.{30,}", // Hugging Face
            "gh[oprsu]_[A-Za-z0-9]{36,}|github_pat_.{60,}",
            "glpat-.{20,}", // GitLab
            "A[KS]IA[A-Z0-9]{16}", // AWS
            "AIza.{35}", // Google
            "sk-(?:ant|proj|svcacct)-.{40,}|sk-[A-Za-z0-9]{32,}", // Anthropic, OpenAI
            "[rs]k_live_[A-Za-z0-9]{24,}", // Stripe
            "xox[abpr]-[0-9].{20,}", // Slack
            "npm_[A-Za-z0-9]{36}|pypi-AgE.{50,}|dckr_pat_.{27,}",
            "fswk1_.{40,}")); // a writer key

    private static final Pattern PLACEHOLDER = Pattern.compile("(?i)xxxxxx|example");
    private static final int MIN_LENGTH = 20;

    private AccessTokens() {}

    /** Matches only words that are long enough, and so skips most characters. */
    static boolean occurIn(String text) {
        Matcher token = TOKEN.matcher(text);
        int end = 0;
        for (int at = MIN_LENGTH - 1; at < text.length(); at = end + MIN_LENGTH) {
            int start = at;
            end = at;
            while (end < text.length() && isInWord(text.charAt(end))) end++;
            if (end == at) continue;
            while (start > 0 && isInWord(text.charAt(start - 1))) start--;
            if (end - start == JoinSecret.LENGTH && JoinSecret.isWhole(text.substring(start, end))) return true;
            if (end - start >= MIN_LENGTH
                    && token.region(start, end).matches()
                    && !PLACEHOLDER.matcher(token.group()).find()) return true;
        }
        return false;
    }

    private static boolean isInWord(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' || c == '-';
    }
}
