package dev.fileswarm.agent.fleet.hook;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hides secrets that a hook prints by accident, as {@code env} and {@code set -x} do, before other machines read its output. */
public final class SecretMask {
    private static final String MASK = "***";
    private static final Pattern SECRET_VARIABLE = Pattern.compile("(?i).*(TOKEN|SECRET|PASSWORD|_KEY|JOIN_LINK)");

    /** A shorter value, such as "true", would hide ordinary words. */
    private static final int MIN_VALUE_LENGTH = 8;

    /** Group 1 is the secret. */
    private static final List<Pattern> FORMS = Stream.of(
                    "(hf_[A-Za-z0-9]{30,})", // the token of the hub or of a gateway
                    "(fswk1_[\\w-]+)", // a writer key
                    "://[^\\s#]{1,300}#[\\w-]*+\\.([\\w-]{28})", // a join link
                    "(?:join-secret\"?|\"token\")\\h*[=:]\\h*[\"']([^\"'\\s]+)", // the files of a home
                    "(?i)authorization: (?:bearer|basic) ([\\w.~+/=-]+)",
                    "(?i)(?:://|_proxy=['\"]?)[^\\s/:]*+:([^\\s/]+)@", // the password of a proxy or a store
                    "BEGIN [A-Z ]*PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)")
            .map(Pattern::compile)
            .toList();

    private final List<Pattern> secrets;

    public SecretMask(Map<String, String> environment) {
        Stream<Pattern> values = environment.entrySet().stream()
                .filter(variable -> SECRET_VARIABLE.matcher(variable.getKey()).matches())
                .map(variable -> variable.getValue().strip())
                .filter(value -> value.length() >= MIN_VALUE_LENGTH)
                .map(value -> Pattern.compile("(" + Pattern.quote(value) + ")"));
        this.secrets = Stream.concat(values, FORMS.stream()).toList();
    }

    /** Finds all secrets before it replaces any, because they may overlap. */
    public String apply(String text) {
        BitSet hidden = new BitSet();
        for (Pattern secret : secrets)
            secret.matcher(text).results().forEach(match -> hidden.set(match.start(1), match.end(1)));
        StringBuilder masked = new StringBuilder();
        int copied = 0;
        for (int next = hidden.nextSetBit(0); next >= 0; next = hidden.nextSetBit(copied)) {
            masked.append(text, copied, next).append(MASK);
            copied = hidden.nextClearBit(next);
        }
        return masked.append(text, copied, text.length()).toString();
    }
}
