package dev.fileswarm.agent.cli.home;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;
import tools.jackson.dataformat.toml.TomlMapper;

/** Parses TOML, and changes top-level values in its text without disturbing comments or layout. */
@NullMarked
final class TomlText {
    private static final TomlMapper TOML = new TomlMapper();
    private static final String DEFAULT_INDENT = "    ";

    private TomlText() {}

    /**
     * Returns the top-level values.
     *
     * @throws IllegalArgumentException with the line and the cause, if the text is not valid TOML
     */
    static Map<String, Object> parse(String text) {
        try {
            return read(text);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(explain(text, e), e);
        }
    }

    /** The line on which a valid text first defines the key. */
    static Optional<Integer> lineOf(String text, String key) {
        return find(text, key).map(TomlStatement::line).or(() -> lineOfTable(text, key, 0));
    }

    /** The line of the header of a table in an array of tables. */
    static Optional<Integer> lineOfTable(String text, String key, int position) {
        return TomlStatement.split(text).stream()
                .filter(statement ->
                        statement.isTableHeader() && read(statement.in(text)).containsKey(key))
                .skip(position)
                .map(TomlStatement::line)
                .findFirst();
    }

    /** Replaces the value of a key, or adds the key behind the other top-level keys. */
    static String set(String text, String key, Object value) {
        String newline = newline(text);
        TomlStatement old = find(text, key).orElse(null);
        if (old == null) {
            int end = topLevelEnd(text);
            boolean endsLine = end == 0 || text.charAt(end - 1) == '\n';
            return text.substring(0, end) + (endsLine ? "" : newline) + key + " = " + literal(value) + newline
                    + text.substring(end);
        }
        if (value.equals(read(old.in(text)).get(key))) return text;
        TomlStatement.Token first = old.value().getFirst();
        boolean isMultiLineArray =
                first.text().equals("[") && old.tokens().getLast().line() > old.line();
        if (isMultiLineArray && value instanceof Collection<?> items) {
            return text.substring(0, first.start()) + multiLineArray(text, old, items) + text.substring(old.end());
        }
        return text.substring(0, old.start())
                + lines(old.comments(), "", newline)
                + text.substring(old.start(), first.start())
                + literal(value)
                + text.substring(old.end());
    }

    /** The offset behind the line of the last top-level value if tables follow, and otherwise the end of the text. */
    private static int topLevelEnd(String text) {
        if (TomlStatement.split(text).stream().noneMatch(TomlStatement::isTableHeader)) return text.length();
        return topLevel(text)
                .reduce((_, last) -> last)
                .map(last -> text.indexOf('\n', last.end()) + 1)
                .orElse(0);
    }

    private static Stream<TomlStatement> topLevel(String text) {
        return TomlStatement.split(text).stream().takeWhile(statement -> !statement.isTableHeader());
    }

    /** Removes a key and its value, and keeps the comments in and behind it. */
    static String remove(String text, String key) {
        TomlStatement old = find(text, key).orElse(null);
        if (old == null) return text;
        return text.substring(0, lineStart(text, old.start()))
                + lines(old.comments(), "", newline(text))
                + text.substring(old.end()).replaceFirst("^[ \\t]*(\\r?\\n)?", "");
    }

    /** An element of a multi-line array, with the comment lines above it and the comment behind it. */
    private record Element(Object value, String literal, List<String> above, String behind) {
        String format(String indent, String newline) {
            return lines(above, indent, newline) + indent + literal + "," + behind + newline;
        }
    }

    /** Writes one element per line. Comments move with their elements; those of removed elements stay at the end. */
    private static String multiLineArray(String text, TomlStatement old, Collection<?> items) {
        String newline = newline(text);
        String indent = DEFAULT_INDENT;
        String opening = "[";
        List<Element> elements = new ArrayList<>();
        List<String> loose = new ArrayList<>();
        List<TomlStatement.Token> tokens = old.value();
        for (int i = 1; i < tokens.size(); i++) {
            TomlStatement.Token token = tokens.get(i);
            TomlStatement.Token previous = tokens.get(i - 1);
            boolean startsLine = token.line() > previous.line();
            if (!token.isComment()) {
                if (token.text().matches("[\\[\\]{},=]")) continue;
                if (startsLine) indent = indentOf(text, token);
                elements.add(new Element(valueOf(token), token.text(), List.copyOf(loose), ""));
                loose.clear();
            } else if (startsLine) {
                loose.add(token.text());
            } else if (elements.isEmpty()) {
                opening += text.substring(previous.end(), token.end());
            } else {
                Element last = elements.removeLast();
                String behind = last.behind() + text.substring(previous.end(), token.end());
                elements.add(new Element(last.value(), last.literal(), last.above(), behind));
            }
        }
        StringBuilder array = new StringBuilder(opening).append(newline);
        for (Object item : items) {
            Element element = elements.stream()
                    .filter(known -> known.value().equals(item))
                    .findFirst()
                    .orElseGet(() -> new Element(item, literal(item), List.of(), ""));
            elements.remove(element);
            array.append(element.format(indent, newline));
        }
        for (Element removed : elements) {
            array.append(lines(removed.above(), indent, newline));
            if (!removed.behind().isEmpty())
                array.append(indent + removed.behind().strip() + newline);
        }
        return array + lines(loose, indent, newline) + "]";
    }

    /** The string that a token spells; any other token stands for itself. */
    private static Object valueOf(TomlStatement.Token token) {
        boolean isString = token.text().startsWith("\"") || token.text().startsWith("'");
        return isString ? read("value = " + token.text()).getOrDefault("value", token) : token;
    }

    private static Optional<TomlStatement> find(String text, String key) {
        return topLevel(text)
                .filter(statement -> read(statement.in(text)).containsKey(key))
                .findFirst();
    }

    private static Map<String, Object> read(String text) {
        return TOML.readValue(text, new TypeReference<LinkedHashMap<String, Object>>() {});
    }

    /** Finds the first statement that is invalid by itself or repeats a key. */
    private static String explain(String text, JacksonException failure) {
        if (text.matches("(?s).*\\r(?!\\n).*")) return "lines end in CR; save the file with LF or CRLF line endings";
        Map<String, Integer> defined = new HashMap<>();
        for (TomlStatement statement : TomlStatement.split(text)) {
            String where = "line " + statement.line() + ": ";
            if (statement.isTableHeader()) defined.clear();
            try {
                for (String key : read(statement.in(text)).keySet()) {
                    Integer first = defined.putIfAbsent(key, statement.line());
                    if (first != null) return where + "\"" + key + "\" is already set on line " + first;
                }
            } catch (JacksonException e) {
                return where + likelyMistake(statement, statement.in(text)).orElse(e.getOriginalMessage());
            }
        }

        String where = failure.getLocation() == null
                ? ""
                : "line " + failure.getLocation().getLineNr() + ": ";
        return where + failure.getOriginalMessage();
    }

    private static Optional<String> likelyMistake(TomlStatement statement, String source) {
        if (source.matches("(?s).*[\u2018-\u201f\u00ab\u00bb].*")) {
            return Optional.of("typographic quotes are not allowed; use straight quotes (\")");
        }
        if (source.matches("(?s).*[\\p{Cf}\\p{Zs}&&[^ ]].*")) {
            return Optional.of("it contains a non-breaking space or an invisible character; retype the line");
        }
        if (statement.value().isEmpty()) return Optional.of("expected NAME = VALUE");
        String value = statement.value().getFirst().text();
        if (value.matches("\".*\\\\.*")) {
            return Optional.of("invalid escape sequence; put a value with backslashes in single quotes");
        }
        if (value.matches("\"[^\"]*|'[^']*")) return Optional.of("the closing quote is missing");
        if (value.matches("[^\"'\\[{].*")) return Optional.of("the value must be in quotes");
        return Optional.empty();
    }

    private static String lines(List<String> lines, String indent, String newline) {
        return lines.stream().map(line -> indent + line + newline).collect(Collectors.joining());
    }

    private static String indentOf(String text, TomlStatement.Token token) {
        return text.substring(lineStart(text, token.start()), token.start()).replaceAll("\\S", " ");
    }

    private static int lineStart(String text, int offset) {
        return text.lastIndexOf('\n', offset) + 1;
    }

    private static String newline(String text) {
        return text.contains("\r\n") ? "\r\n" : "\n";
    }

    private static String literal(Object value) {
        return switch (value) {
            case Collection<?> items ->
                items.stream().map(TomlText::literal).collect(Collectors.joining(", ", "[", "]"));
            case Number number -> number.toString();
            case Boolean truth -> truth.toString();
            default -> quoted(value.toString());
        };
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.codePoints().forEach(point -> {
            if (point == '"' || point == '\\') quoted.append('\\').appendCodePoint(point);
            else if (point < ' ' || point == 0x7f) quoted.append(String.format("\\u%04X", point));
            else quoted.appendCodePoint(point);
        });
        return quoted.append('"').toString();
    }
}
