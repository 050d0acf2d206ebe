package dev.fileswarm.agent.content.tree.scan;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.protocol.signing.JoinSecret;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds private keys and access tokens in a file's bytes. Secrets are ASCII, so the bytes are searched as they are.
 *
 * <p>Each token has a long word, and a key's header begins with dashes. One pass finds both, eight bytes at a time and almost without
 * branches. Only a word with a known prefix is matched against the formats.
 */
@NullMarked
final class SecretText {
    /** What a text has, from the least to the most telling. */
    enum Evidence {
        NONE,
        KEY,
        TOKEN
    }

    /** So much of a text file is searched. */
    static final int MAX_TEXT_BYTES = 8 << 20;

    /** So much of any other file is searched. Such a file has a NUL in its first bytes. */
    private static final int MAX_BINARY_BYTES = 16 << 10;

    private static final int SNIFFED_BYTES = 1 << 10;
    private static final int WINDOW_BYTES = 256 << 10;

    /** How far a format may look from the start of a token. A window has so much of both its neighbours. */
    private static final int CONTEXT_BYTES = 1 << 10;

    private static final int MAX_LOOKBEHIND = 20;

    /** How far a token may start from its long word, as after the {@code n} of an escaped line break, or before a dot. */
    private static final int MAX_SHIFT = 4;

    /** Each line has a service, its prefixes, and the pattern of the rest, in which {@code #} is a letter or a digit. */
    private static final List<String[]> FORMATS =
            """
            age          AGE-SECRET-KEY-1,AGE-SECRET-KEY-PQ-1                    [A-Z0-9]{58}
            Anthropic    sk-ant-                                                 [\\w-]{40,}
            Artifactory  AKCp                                                    #{69}
            Atlassian    ATATT3                                                  [\\w=-]{186}
            AWS          AKIA,ASIA    (?<!(?:Credential|KeyId)=.{4})(?=[A-Z]*\\d|[\\s\\S]{17,120}\\b[\\w+/]{40}\\b)[A-Z0-9]{16}
            Databricks   dapi                                                    [a-f0-9]{32}(?:-\\d)?
            DigitalOcean doo_v1_,dop_v1_,dor_v1_                                 [a-f0-9]{64}
            Docker       dckr_pat_                                               [\\w-]{27,}
            Fileswarm    fswk1_                                                  [\\w-]{40,}
            GitHub       gho_,ghp_,ghr_,ghs_,ghu_                                #{36,}
            GitHub       github_pat_                                             \\w{60,}
            GitLab       glpat-,gldt-,glptt-,glrt-,gloas-,glagent-               [\\w-]{20,}
            Google       AIza                                                    [\\w-]{35}(?![+/])
            Grafana      glsa_                                                   #{32}_[a-f0-9]{8}
            Heroku       HRKU-AA                                                 [\\w-]{58}
            HuggingFace  hf_,api_org_                                            #{34,40}
            HuggingFace  hf_oauth_                                               [\\w-]{30,}
            Linear       lin_api_                                                #{40}
            Notion       ntn_                                                    \\d{11}#{35}
            npm,Prefect  npm_,pnu_                                               #{36}
            OpenAI       sk-proj-,sk-svcacct-,sk-admin-                          [\\w-]{40,}
            OpenAI       sk-                                                     #{32,}
            Perplexity   pplx-                                                   #{48}
            Postman      PMAK-                                                   [a-f0-9]{24}-[a-f0-9]{34}
            Pulumi       pul-                                                    [a-f0-9]{40}
            PyPI         pypi-AgE                                                [\\w-]{50,}
            RubyGems     rubygems_                                               [a-f0-9]{48}
            SendGrid     SG.                                                     [\\w-]{22}\\.[\\w-]{43}
            Sentry       sntryu_                                                 [a-f0-9]{64}
            Shopify      shpat_,shpca_,shppa_,shpss_                             [a-fA-F0-9]{32}
            Slack        xoxa-,xoxb-,xoxe-,xoxp-,xoxr-,xoxs-,xapp-               \\d[\\w-]{20,}
            Stripe       sk_live_,rk_live_,sk_prod_,rk_prod_                     #{24,}
            Vault        hvs.,hvb.                                               [\\w-]{90,}
            """.lines().map(line -> line.split(" +")).toList();

    /** A token starts a word, or follows an escape of JSON or a terminal's colour, as in a notebook's output. */
    private static final Pattern TOKEN = Pattern.compile(FORMATS.stream()
            .map(format -> "(?:" + format[1].replace(".", "\\.").replace(',', '|') + ")"
                    + format[2].replace("#", "[A-Za-z0-9]"))
            .collect(Collectors.joining("|", "(?:(?<![\\w-])|(?<=\\\\[nrt]|[\\[;]\\d{1,3}m))(?:", ")(?![\\w-])")));

    private static final Pattern PLACEHOLDER = Pattern.compile("(?i)(.)\\1{5}|example");

    /**
     * The header must end its line, also inside a JSON string, so that source code that parses keys does not match. A manual has dots or
     * {@code XXXX} in place of the key.
     */
    private static final Pattern PRIVATE_KEY = Pattern.compile(
            "-BEGIN [A-Z ]*PRIVATE KEY(?: BLOCK)?-----(?=[ \\t]*$|(?:\\\\r)?\\\\n\\w)(?![\\s>#*\\\\\\w]{0,40}(?:\\.\\.\\.|XXXX))"
                    + "|(?<![ -~])PuTTY-User-Key-File-\\d",
            Pattern.MULTILINE);

    private static final byte[] BACKUP = TrackerFile.BACKUP_MAGIC.getBytes(StandardCharsets.US_ASCII);

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final int STEP_BYTES = 32;

    /** By the hash of a prefix's first four bytes, or three if the third is a sign. */
    private static final BitSet PREFIXES = new BitSet();

    static {
        for (String[] format : FORMATS) {
            for (String prefix : format[1].split(",", -1))
                PREFIXES.set(hashOf(prefix.getBytes(StandardCharsets.US_ASCII), 0));
        }
    }

    private SecretText() {}

    /** Searches a whole file, which fills the start of the array. */
    static Evidence in(byte[] bytes, int length) {
        if (isBackup(bytes, length)) return Evidence.TOKEN;
        boolean isWide = isWide(bytes, length);
        return search(bytes, length, 0, isWide ? length : searchedBytes(bytes, length), isWide);
    }

    static Evidence in(Path file) throws ScanException {
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            InputStream in = Channels.newInputStream(channel);
            long sizeBytes = channel.size();
            byte[] window = new byte[(int) Math.min(sizeBytes, MAX_BINARY_BYTES + CONTEXT_BYTES)];
            int length = in.readNBytes(window, 0, window.length);
            if (length >= sizeBytes || isBackup(window, length)) return in(window, length);
            boolean isWide = isWide(window, length);
            long end = isWide || searchedBytes(window, length) == length ? Math.min(sizeBytes, MAX_TEXT_BYTES) : 0;
            Evidence found = search(window, length, 0, MAX_BINARY_BYTES, isWide);
            for (long offset = MAX_BINARY_BYTES; offset < end && found != Evidence.TOKEN; offset += WINDOW_BYTES) {
                if (offset == MAX_BINARY_BYTES)
                    window = new byte[(int) Math.min(end, WINDOW_BYTES + 2 * CONTEXT_BYTES)];
                channel.position(offset - CONTEXT_BYTES);
                length = in.readNBytes(window, 0, window.length);
                Evidence next = search(window, length, CONTEXT_BYTES, CONTEXT_BYTES + WINDOW_BYTES, isWide);
                if (next != Evidence.NONE) found = next;
            }
            return found;
        } catch (IOException e) {
            throw ScanException.readFailed(file, e);
        }
    }

    private static boolean isBackup(byte[] bytes, int length) {
        return Arrays.equals(bytes, 0, Math.min(length, BACKUP.length), BACKUP, 0, BACKUP.length);
    }

    /** Whether the bytes have the byte order mark of UTF-16. */
    private static boolean isWide(byte[] bytes, int length) {
        return length >= 2 && ((bytes[0] == -1 && bytes[1] == -2) || (bytes[0] == -2 && bytes[1] == -1));
    }

    private static int searchedBytes(byte[] bytes, int length) {
        for (int at = 0; length > MAX_BINARY_BYTES && at < SNIFFED_BYTES; at++) {
            if (bytes[at] == 0) return MAX_BINARY_BYTES;
        }
        return length;
    }

    private static Evidence search(byte[] bytes, int length, int from, int to, boolean isWide) {
        if (!isWide) return searchRuns(bytes, length, from, to);
        byte[] narrow = textOf(bytes, 0, length).replace("\0", "").getBytes(StandardCharsets.ISO_8859_1);
        return searchRuns(narrow, narrow.length, 0, narrow.length);
    }

    /** Judges the words of at least 20 bytes that start in a range. {@code transfer.args} names this method, so that it is compiled early. */
    private static Evidence searchRuns(byte[] bytes, int length, int from, int to) {
        Evidence found = Evidence.NONE;
        long word = 0; // a bit for each of the 64 bytes up to the end of the step, set if a word can have that byte
        for (int step = Math.max(0, from - STEP_BYTES); step < to + 2 * STEP_BYTES; step += STEP_BYTES) {
            long dashPairs = 0;
            for (int offset = 0; offset < STEP_BYTES; offset += Long.BYTES) {
                long eight = longAt(bytes, length, step + offset);
                long ascii = eight & (ONES * 0x7f);
                long highBits = ~eight & (ONES << 7);
                long dashes = within(ascii, '-', '-') & highBits;
                long others =
                        within(ascii | (ONES * 0x20), 'a', 'z') | within(ascii, '0', '9') | within(ascii, '_', '_');
                dashPairs |= dashes & (dashes << 8);
                word = (word >>> 8) | ((((others & highBits) | dashes) * 0x0002040810204081L) & (0xffL << 56));
            }
            if (dashPairs != 0 && hasHeader(bytes, length, step)) found = Evidence.KEY;
            long four = word & (word >>> 1) & (word >>> 2) & (word >>> 3);
            long twenty = four & (four >>> 4) & (four >>> 8) & (four >>> 12) & (four >>> 16);
            for (long starts = twenty & ~(word << 1) & 0x1fffffffeL; starts != 0; starts &= starts - 1) {
                int bit = Long.numberOfTrailingZeros(starts);
                int start = step - STEP_BYTES + bit;
                if (start < from || start >= to) continue;
                if (isToken(bytes, length, start, Long.numberOfTrailingZeros(~(word >>> bit)))) return Evidence.TOKEN;
                if (bytes[start + 1] == 'u'
                        && bytes[start + 2] == 'T'
                        && matcherAt(PRIVATE_KEY, bytes, length, start).lookingAt()) found = Evidence.KEY;
            }
        }
        return found;
    }

    /** Zeros follow the last byte. */
    private static long longAt(byte[] bytes, int length, int at) {
        if (at <= length - Long.BYTES) return (long) LONGS.get(bytes, at);
        long eight = 0;
        for (int last = length - 1; last >= at; last--) eight = (eight << 8) | (bytes[last] & 0xff);
        return eight;
    }

    /** Sets the high bit of each byte that lies in a range. The other bits mean nothing. */
    private static long within(long ascii, char first, char last) {
        return (ascii + ONES * (0x80 - first)) & ~(ascii + ONES * (0x7f - last));
    }

    /** @param wordBytes exact up to {@link #STEP_BYTES} */
    private static boolean isToken(byte[] bytes, int length, int start, int wordBytes) {
        if (wordBytes == JoinSecret.LENGTH && JoinSecret.isWhole(textOf(bytes, start, start + wordBytes))) return true;
        int shift = start > 0 && ".\\[;".indexOf(bytes[start - 1]) >= 0 ? MAX_SHIFT : 0;
        for (int at = Math.max(0, start - shift); at <= start + shift; at++) {
            if (!PREFIXES.get(hashOf(bytes, at))) continue;
            Matcher token = matcherAt(TOKEN, bytes, length, at);
            if (token.lookingAt() && !PLACEHOLDER.matcher(token.group()).find()) return true;
        }
        return false;
    }

    /** The five dashes of a header may reach into the next step. */
    private static boolean hasHeader(byte[] bytes, int length, int step) {
        for (int at = step; at < Math.min(length - 1, step + STEP_BYTES + 5); at++) {
            if (bytes[at + 1] == 'B'
                    && bytes[at] == '-'
                    && matcherAt(PRIVATE_KEY, bytes, length, at).lookingAt()) return true;
        }
        return false;
    }

    private static Matcher matcherAt(Pattern pattern, byte[] bytes, int length, int at) {
        int before = Math.min(at, MAX_LOOKBEHIND);
        String text = textOf(bytes, at - before, Math.min(length, at + CONTEXT_BYTES));
        return pattern.matcher(text).useTransparentBounds(true).region(before, text.length());
    }

    private static int hashOf(byte[] bytes, int at) {
        int fourth = bytes[at + 2] == '_' || bytes[at + 2] < '0' ? 0 : bytes[at + 3];
        return ((bytes[at] << 24 | bytes[at + 1] << 16 | bytes[at + 2] << 8 | fourth) * 0x9e3779b1) >>> 16;
    }

    private static String textOf(byte[] bytes, int start, int end) {
        return new String(bytes, start, end - start, StandardCharsets.ISO_8859_1);
    }
}
