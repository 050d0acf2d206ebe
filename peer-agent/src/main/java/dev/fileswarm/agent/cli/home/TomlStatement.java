package dev.fileswarm.agent.cli.home;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * The position of one {@code key = value} statement in a TOML text. Jackson parses values but reports no positions, which
 * in-place edits and error messages need.
 *
 * @param start offset of the key
 * @param line number of the first line, from 1
 * @param tokens from the key to the end of the value, with the comments inside a multi-line value
 */
@NullMarked
record TomlStatement(int start, int line, List<Token> tokens) {
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    "#[^\\r\\n]*+",
                    "\"\"\"(?:[^\"\\\\]++|\\\\.|\"(?!\"\"))*+\"{3,5}",
                    "'{3}(?:[^']++|'(?!''))*+'{3,5}",
                    "\"(?:[^\"\\\\\\r\\n]++|\\\\[^\\r\\n])*+\"?",
                    "'[^'\\r\\n]*+'?",
                    "[\\[\\]{},=\\n]",
                    "[^\\[\\]{},=#\"' \\t\\r\\n]++"),
            Pattern.DOTALL);

    /** A comment, a string, a bare word or a punctuation mark. */
    record Token(String text, int start, int line) {
        boolean isComment() {
            return text.startsWith("#");
        }

        int end() {
            return start + text.length();
        }
    }

    /** Splits a text into statements. Accepts invalid TOML, so that the faulty statement can be named. */
    static List<TomlStatement> split(String text) {
        List<TomlStatement> statements = new ArrayList<>();
        List<Token> open = new ArrayList<>();
        int depth = 0;
        int line = 1;
        for (Matcher matcher = TOKEN.matcher(text); matcher.find(); ) {
            Token token = new Token(matcher.group(), matcher.start(), line);
            line += (int) token.text().chars().filter(c -> c == '\n').count();
            switch (token.text()) {
                case "[", "{" -> depth++;
                case "]", "}" -> depth--;
                default -> {}
            }
            if (token.text().equals("\n")) {
                if (depth <= 0) finish(open, statements);
            } else if (depth > 0 || !token.isComment()) {
                open.add(token);
            }
        }
        finish(open, statements);
        return statements;
    }

    private static void finish(List<Token> open, List<TomlStatement> statements) {
        if (open.isEmpty()) return;
        statements.add(
                new TomlStatement(open.getFirst().start(), open.getFirst().line(), List.copyOf(open)));
        open.clear();
    }

    /** Whether it is a header such as {@code [[subscription]]}, after which keys belong to that table. */
    boolean isTableHeader() {
        return tokens.getFirst().text().equals("[");
    }

    /** The offset behind the value. */
    int end() {
        return tokens.getLast().end();
    }

    /** The statement as it stands in the text that it was split from. */
    String in(String text) {
        return text.substring(start, end());
    }

    /** The tokens behind the equals sign. */
    List<Token> value() {
        return tokens.stream()
                .dropWhile(token -> !token.text().equals("="))
                .skip(1)
                .toList();
    }

    List<String> comments() {
        return tokens.stream().filter(Token::isComment).map(Token::text).toList();
    }
}
