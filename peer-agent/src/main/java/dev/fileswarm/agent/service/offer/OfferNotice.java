package dev.fileswarm.agent.service.offer;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a reader of a private offer. It travels as an ordinary message, so trackers and agents of every release keep and show it.
 *
 * @param fileName the name to save it under: one path element, and not hidden
 */
@NullMarked
public record OfferNotice(ArtifactId artifact, String fileName) {
    /** Other releases parse this text, so it must not change. */
    private static final String INTRODUCTION = "shared a file with you: ";

    private static final String WORD = "((?:'[^']*+'|\\\\'|[^ '])++)";
    private static final Pattern TEXT =
            Pattern.compile(INTRODUCTION + Advice.ofCommand("get " + WORD).text() + "(?: -o " + WORD + ")?");

    /** Empty unless the message is exactly the notice of one of its sender's own artifacts, with a safe file name. */
    public static Optional<OfferNotice> parse(String sender, String text) {
        Matcher words = TEXT.matcher(text);
        if (!words.matches() || !Printable.of(text).equals(text)) return Optional.empty();
        try {
            ArtifactName name = Reference.parse(unquote(words.group(1))).name();
            String fileName = words.group(2) == null
                    ? name.value()
                    : unquote(words.group(2)).replaceFirst("^\\./", "");
            return Optional.of(new OfferNotice(new ArtifactId(new PeerName(sender), name), OfferNames.saved(fileName)))
                    .filter(notice -> notice.message().text().equals(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public Advice message() {
        return Advice.of(INTRODUCTION).command(getArguments(ShellWord::forPosix));
    }

    /** The command that downloads the file. */
    public String command() {
        return Advice.ofCommand(getArguments(ShellWord::of)).text();
    }

    private String getArguments(Function<Object, String> quoting) {
        String get = "get " + quoting.apply(artifact);
        if (artifact.name().value().equals(fileName)) return get;
        // A name such as "-" or "--force" must not be read as anything but a path.
        return get + " -o "
                + quoting.apply(Character.isLetterOrDigit(fileName.codePointAt(0)) ? fileName : "./" + fileName);
    }

    private static String unquote(String word) {
        return word.replaceAll("^'|'$", "").replace("'\\''", "'");
    }
}
