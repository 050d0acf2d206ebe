package dev.fileswarm.tracker.peer.address;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Reads one entry of {@code X-Forwarded-For} in the spellings that load balancers use. */
@NullMarked
final class ForwardedAddress {
    private static final Pattern IPV4 = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3})(?::\\d{1,5})?");
    private static final Pattern BRACKETED_IPV6 = Pattern.compile("\\[(.*:.*)](?::\\d{1,5})?");

    /** An IPv4-mapped address is unambiguous even with a port and no brackets. */
    private static final Pattern MAPPED_IPV4 = Pattern.compile("(?i)::ffff:" + IPV4.pattern());

    private ForwardedAddress() {}

    /** Returns empty if the entry is not an IP address with an optional port. Never resolves a name. */
    static Optional<CallerHost> parse(String entry) {
        String text = entry.strip().replaceFirst("^\"(.*)\"$", "$1");
        Optional<String> literal = Stream.of(IPV4, MAPPED_IPV4, BRACKETED_IPV6)
                .map(pattern -> pattern.matcher(text))
                .filter(Matcher::matches)
                .map(matcher -> matcher.group(1))
                .findFirst()
                .or(() -> Optional.of(text).filter(bare -> bare.contains(":") && !bare.startsWith("[")));
        try {
            return literal.map(CallerHost::of);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
