package dev.fileswarm.agent.base.text;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A glob for one name: {@code *}, {@code ?}, bracket expressions and backslash escapes, matched by code point. */
public final class NameGlob {
    /** Stands for {@code *} among the tokens. */
    private static final IntPredicate STAR = character -> true;

    /** The POSIX character classes by their names in {@link Pattern}. */
    private static final Map<String, String> CLASSES = Map.ofEntries(
            Map.entry("alnum", "Alnum"),
            Map.entry("alpha", "Alpha"),
            Map.entry("blank", "Blank"),
            Map.entry("cntrl", "Cntrl"),
            Map.entry("digit", "Digit"),
            Map.entry("graph", "Graph"),
            Map.entry("lower", "Lower"),
            Map.entry("print", "Print"),
            Map.entry("punct", "Punct"),
            Map.entry("space", "Space"),
            Map.entry("upper", "Upper"),
            Map.entry("xdigit", "XDigit"));

    private final Form exact;

    /** The same in Unicode's composed form; null for a glob of ASCII, which has no other. */
    private final @Nullable Form composed;

    /** A parsed glob. One without wildcards keeps only its text, so that long lists of names stay small. */
    private record Form(@Nullable String literal, List<IntPredicate> tokens) {
        boolean matches(String name) {
            return literal != null ? literal.equals(name) : NameGlob.matches(tokens, name);
        }
    }

    /** @throws IllegalArgumentException with the reason, if the glob is malformed */
    public NameGlob(String glob) {
        this.exact = new Parser(glob).form();
        this.composed = glob.chars().allMatch(character -> character < 0x80) ? null : new Parser(composed(glob)).form();
    }

    /** The form in which a keyboard types accents. macOS stores many names in another. */
    public static String composed(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFC);
    }

    /** Returns the position after the bracket expression that starts at a position. Throws as the constructor does. */
    static int endOfBrackets(String glob, int start) {
        Parser parser = new Parser(glob);
        parser.at = start + 1;
        var _ = parser.bracketExpression();
        return parser.at;
    }

    /** Splits a glob for a path at the slashes outside bracket expressions, and keeps empty parts. Throws as the constructor does. */
    public static List<String> split(String glob) {
        List<String> parts = new ArrayList<>();
        Parser parser = new Parser(glob);
        int start = 0;
        for (int end = 0; end < glob.length(); end = parser.at) {
            if (parser.accept("[")) {
                var _ = parser.bracketExpression();
            } else if (parser.literal() == '/') {
                parts.add(glob.substring(start, end));
                start = parser.at;
            }
        }
        parts.add(glob.substring(start));
        return parts;
    }

    /** The name that a glob without wildcards stands for. */
    public Optional<String> literal() {
        return Optional.ofNullable(exact.literal());
    }

    /** Unless the match must be exact, an accent matches in either of its forms. */
    public boolean matches(String name, boolean isExact) {
        return exact.matches(name) || (!isExact && composed != null && composed.matches(composed(name)));
    }

    /** Backtracks only to the latest star, so the time is at most the product of the two lengths. */
    private static boolean matches(List<IntPredicate> tokens, String name) {
        int token = 0;
        int at = 0;
        int tokenAfterStar = -1;
        int starEnd = 0;
        while (at < name.length()) {
            if (isStar(tokens, token)) {
                tokenAfterStar = ++token;
                starEnd = at;
            } else if (token < tokens.size() && tokens.get(token).test(name.codePointAt(at))) {
                token++;
                at += Character.charCount(name.codePointAt(at));
            } else if (tokenAfterStar >= 0) {
                token = tokenAfterStar;
                starEnd += Character.charCount(name.codePointAt(starEnd));
                at = starEnd;
            } else {
                return false;
            }
        }
        while (isStar(tokens, token)) token++;
        return token == tokens.size();
    }

    private static boolean isStar(List<IntPredicate> tokens, int token) {
        return token < tokens.size() && STAR.equals(tokens.get(token));
    }

    private static final class Parser {
        private final String glob;
        private int at;

        /** The position of a {@code ]}, which is kept so that a long glob is searched once. */
        private int close;

        Parser(String glob) {
            this.glob = glob;
        }

        Form form() {
            List<IntPredicate> tokens = new ArrayList<>();
            StringBuilder text = new StringBuilder();
            int literals = 0;
            while (at < glob.length()) {
                if (accept("*")) {
                    if (tokens.isEmpty() || !STAR.equals(tokens.getLast())) tokens.add(STAR);
                } else if (accept("?")) {
                    tokens.add(character -> true);
                } else if (accept("[")) {
                    tokens.add(bracketExpression());
                } else {
                    int expected = literal();
                    tokens.add(character -> character == expected);
                    text.appendCodePoint(expected);
                    literals++;
                }
            }
            return literals == tokens.size() ? new Form(text.toString(), List.of()) : new Form(null, tokens);
        }

        private IntPredicate bracketExpression() {
            boolean isNegated = accept("!") || accept("^");
            List<IntPredicate> members = new ArrayList<>();
            do members.add(member());
            while (!accept("]"));
            return character -> {
                for (IntPredicate member : members) {
                    if (member.test(character)) return !isNegated;
                }
                return isNegated;
            };
        }

        private IntPredicate member() {
            if (at == glob.length())
                throw new IllegalArgumentException("a \"[\" is not closed; write \\[ to match one");
            if (close >= 0 && close <= at) close = glob.indexOf(']', at + 1);
            if (close > at + 2 && glob.charAt(close - 1) == ':' && accept("[:")) return characterClass(close - 1);
            int low = literal();
            boolean isRange = at + 1 < glob.length() && !glob.startsWith("-]", at) && accept("-");
            int high = isRange ? literal() : low;
            return character -> character == low || (character > low && character <= high);
        }

        private IntPredicate characterClass(int end) {
            String name = glob.substring(at, end);
            String property = CLASSES.get(name);
            if (property == null) throw new IllegalArgumentException("[:" + name + ":] is not a character class");
            at = end + 2;
            Pattern pattern = Pattern.compile("\\p{" + property + "}");
            return character -> pattern.matcher(Character.toString(character)).matches();
        }

        private int literal() {
            if (accept("\\") && at == glob.length()) {
                throw new IllegalArgumentException("a name ends with a backslash; write \\\\ to match one");
            }
            int character = glob.codePointAt(at);
            at += Character.charCount(character);
            return character;
        }

        private boolean accept(String text) {
            if (!glob.startsWith(text, at)) return false;
            at += text.length();
            return true;
        }
    }
}
