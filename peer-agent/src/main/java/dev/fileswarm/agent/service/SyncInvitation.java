package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Tells a new member of a synced folder. It travels as an ordinary message, so trackers and agents of every release keep and show it. */
@NullMarked
public record SyncInvitation(ArtifactId artifact, String tag) {
    /** Other releases parse this text, so it must not change. */
    private static final String INTRODUCTION = "shared a folder with you: fileswarm sync ";

    /** The sender has quoted the folder and the reference for its own shell. */
    private static final Pattern TEXT =
            Pattern.compile(Pattern.quote(INTRODUCTION) + "(?:'[^']*+'|\\\\'|\"[^\"]*+\"|[^ '\"])++ (['\"]?)(.+)\\1");

    public static SyncInvitation to(WatchStatus sync) {
        return new SyncInvitation(sync.artifact(), sync.tag());
    }

    /** Empty unless the message is an invitation to one of its sender's own artifacts. */
    public static Optional<SyncInvitation> parse(String sender, String text) {
        Matcher words = TEXT.matcher(text);
        if (!words.matches()) return Optional.empty();
        try {
            Reference named = Reference.parse(words.group(2).replace("'\\''", "'"));
            return new PeerName(sender).equals(named.owner()) && named.selector() instanceof Reference.Tag tag
                    ? Optional.of(new SyncInvitation(named.artifact(), tag.name()))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The arguments of the command that accepts it. */
    public String arguments() {
        return "sync " + words();
    }

    private String words() {
        String name = artifact.name().value();
        // A name such as "--force" must not be read as anything but a path.
        String folder = Character.isLetterOrDigit(name.codePointAt(0)) ? name : "./" + name;
        return ShellWord.of(folder) + " " + ShellWord.of(artifact.at(new Reference.Tag(tag)));
    }

    private String message() {
        return INTRODUCTION + words();
    }

    /** Sends it to the machines that a request has added. A group gets no message. Returns a warning for each machine that was not told. */
    public List<String> announce(AgentService agent, SyncRequest request) throws AgentException, IOException {
        List<String> warnings = new ArrayList<>();
        for (String member : Stream.concat(request.writers().stream(), request.readers().stream())
                .distinct()
                .toList()) {
            try {
                if (!member.startsWith("@")) agent.people().message(member, message());
            } catch (AgentException e) {
                warnings.add(member + " has been added, but gets no message: " + e.getMessage());
            }
        }
        return warnings;
    }
}
