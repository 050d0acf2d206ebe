package dev.fileswarm.agent.gateway.http;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The bytes from {@code start} up to, but not including, {@code end}. */
public record ByteRange(long start, long end) {
    private static final Pattern SINGLE = Pattern.compile("bytes=[ \\t]*([0-9]*)-([0-9]*)", Pattern.CASE_INSENSITIVE);
    private static final BigInteger MAX_POSITION = BigInteger.valueOf(Long.MAX_VALUE - 1);

    /**
     * Parses a Range header for a file of a size. An unsatisfiable range has no bytes.
     *
     * @return empty if the header is to be ignored, as RFC 9110 allows: it is malformed or has several ranges
     */
    static Optional<ByteRange> parse(String header, long sizeBytes) {
        Matcher matcher = SINGLE.matcher(header.strip());
        if (!matcher.matches()) return Optional.empty();
        String first = matcher.group(1);
        String last = matcher.group(2);
        if (first.isEmpty()) {
            if (last.isEmpty() || sizeBytes == 0) return Optional.empty();
            return Optional.of(new ByteRange(Math.max(0, sizeBytes - number(last)), sizeBytes));
        }
        if (!last.isEmpty() && number(last) < number(first)) return Optional.empty();
        long end = last.isEmpty() ? sizeBytes : Math.min(sizeBytes, number(last) + 1);
        return Optional.of(new ByteRange(Math.min(number(first), sizeBytes), end));
    }

    /** The range that a request asks for without a condition; otherwise the whole file. */
    public static ByteRange of(Exchange exchange, long sizeBytes) {
        return exchange.header("Range")
                .filter(_ -> exchange.header("If-Range").isEmpty())
                .flatMap(header -> parse(header, sizeBytes))
                .orElse(new ByteRange(0, sizeBytes));
    }

    private static long number(String digits) {
        return new BigInteger(digits).min(MAX_POSITION).longValueExact();
    }

    long length() {
        return end - start;
    }
}
