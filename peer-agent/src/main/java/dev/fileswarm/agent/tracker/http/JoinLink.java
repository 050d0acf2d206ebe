package dev.fileswarm.agent.tracker.http;

import dev.fileswarm.protocol.signing.JoinSecret;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a closed tracker prints for those who may join: {@code https://HOST:PORT#FINGERPRINT.SECRET}. The secret ends in four
 * characters that are worked out from the others.
 *
 * @param secret null in the link of an open tracker
 * @param hasPort false if the address has the default port only because the link names none
 */
public record JoinLink(TrackerAddress address, String secret, boolean hasPort) {
    /** From the scheme to the first character that no link has, such as a closing quote or bracket. */
    private static final Pattern PASTED =
            Pattern.compile("(?i)https?://(?:\\[[^\\]]*])?[^\\]\\[<>()|*`'\"\\p{Pi}\\p{Pf}\\p{Pe}]*");

    /** @throws IllegalArgumentException saying what is wrong, if the text is no link */
    public static JoinLink parse(String text) {
        String link = extract(text);
        int fragment = link.indexOf('#');
        int dot = fragment < 0 ? -1 : link.indexOf('.', fragment);
        if (dot < 0) return new JoinLink(TrackerAddress.parse(link), null, TrackerAddress.hasPort(link));
        String secret = link.substring(dot + 1);

        if (!JoinSecret.isWhole(secret)) {
            throw new IllegalArgumentException("the secret at the end of the join link is incomplete or mistyped");
        }
        String address = link.substring(0, dot);
        return new JoinLink(
                TrackerAddress.parse(address.endsWith("#") ? address.substring(0, dot - 1) : address),
                secret,
                TrackerAddress.hasPort(address));
    }

    /** The link with its secret, in the form that {@link #parse} reads. */
    public String text() {
        String url = hasPort ? address.url() : address.url().replaceFirst(":[0-9]+$", "");
        String fragment = Objects.toString(address.pin(), "") + (secret == null ? "" : "." + secret);
        return fragment.isEmpty() ? url : url + "#" + fragment;
    }

    /** Removes what chat and mail programs add to a link: quotes, brackets, line breaks, escapes and punctuation. */
    private static String extract(String text) {
        String plain = text.replaceAll("\\p{Cf}", "").replace("%23", "#").replaceAll("[\u2013\u2014]", "--");
        Matcher link = PASTED.matcher(plain);
        if (!link.find()) return text.strip();
        return link.group().replaceAll("\\h*\\R\\h*|\\\\(?=[_#-])", "").replaceFirst("[\\h.,;:!?\u2026\u3002]+$", "");
    }

    /** Leaves the secret out. */
    @Override
    public String toString() {
        return "JoinLink[" + address + "]";
    }
}
