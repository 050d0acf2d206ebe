package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.disk.FolderSync;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.peer.transport.UnusableFileException;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The pinned keys of signers and of partners in private chat. Data links use no pins. The file has a line for each name,
 * {@code TRACKER NAME KEY}, and {@code #} begins a comment. Thread-safe; other processes may use the same file.
 */
public final class KnownPeers {
    /** A line with other characters has been saved in an encoding that would hide its pin. */
    private static final Pattern COMMENT_OR_ASCII = Pattern.compile("(?s)#.*|[\\s!-~]*");

    private static final int MAX_LINES = 50_000;
    private static final long LOCK_START = Disk.current().lockStart();

    private final Path file;

    public KnownPeers(Path file) {
        this.file = file;
    }

    /** The key that the name is pinned to. */
    public synchronized Optional<PeerKey> keyOf(String trackerId, PeerName name) throws IOException {
        return find(lines(), trackerId, name);
    }

    /** The pinned key of each name in a cluster, as text. */
    public synchronized Map<String, String> all(String trackerId) throws IOException {
        Map<String, String> pins = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line : lines()) {
            String[] words = line.strip().split("\\s+");
            if (words.length == 3 && words[0].equals(trackerId)) pins.putIfAbsent(words[1], words[2]);
        }
        return pins;
    }

    /**
     * Pins the name to the key unless it is pinned already.
     *
     * @return the key that the name is pinned to now
     */
    public synchronized PeerKey pin(String trackerId, PeerName name, PeerKey key) throws IOException {
        Optional<PeerKey> known = find(lines(), trackerId, name);
        if (known.isPresent()) return known.get();
        Files.createDirectories(file.toAbsolutePath().getParent());
        try (FileChannel channel = FileChannel.open(
                        file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileLock _ = channel.lock(LOCK_START, Long.MAX_VALUE - LOCK_START, /* shared= */ false)) {
            Optional<PeerKey> pinnedMeanwhile = find(lines(), trackerId, name);
            if (pinnedMeanwhile.isPresent()) return pinnedMeanwhile.get();
            SavedText saved = read();
            String text = saved.lenient();
            String lineEnd = text.isEmpty() || text.endsWith("\n") ? "" : "\n";
            ByteBuffer bytes = saved.charset().encode(lineEnd + trackerId + " " + name + " " + key + "\n");
            boolean isNewFile = channel.size() == 0;
            channel.position(channel.size());
            while (bytes.hasRemaining()) channel.write(bytes);
            channel.force(true);
            if (isNewFile) FolderSync.sync(file.toAbsolutePath().getParent());
            return key;
        } catch (IOException e) {
            throw UnusableFileException.naming(file, e);
        }
    }

    /**
     * Pins the name to this key in place of any other. The key is overwritten in place, so that the name is never unpinned, and
     * a pin that another process appends meanwhile is kept.
     */
    public synchronized void accept(String trackerId, PeerName name, PeerKey key) throws IOException {
        if (pin(trackerId, name, key).equals(key)) return;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            SavedText saved = read();
            int offset = 0;
            for (String line : saved.lenient().split("[\r\n]")) {
                String[] words = line.strip().split("\\s+");
                if (isFor(words, trackerId, name)) {
                    channel.position(saved.byteOffsetOf(offset + line.lastIndexOf(words[2])));
                    ByteBuffer bytes = saved.charset().encode(key.toString());
                    while (bytes.hasRemaining()) channel.write(bytes);
                    break;
                }
                offset += line.length() + 1;
            }
            channel.force(true);
        } catch (IOException e) {
            throw UnusableFileException.naming(file, e);
        }
    }

    /** Gives a cluster the pins that this home has from other clusters, because a tracker that is reset gets a new id. */
    public synchronized void inherit(String trackerId) throws IOException {
        for (String line : lines().reversed()) {
            String[] words = line.strip().split("\\s+");
            if (words.length != 3 || words[0].startsWith("#") || words[0].equals(trackerId)) continue;
            try {
                pin(trackerId, new PeerName(words[1]), PeerKey.parse(words[2]));
            } catch (IllegalArgumentException e) {
                throw new UnusableFileException(
                        file + " has a damaged pin (" + e.getMessage() + ")",
                        "correct or delete the line of " + Printable.excerpt(words[1]),
                        e);
            }
        }
    }

    /** What to try when a name has another key than the pinned one. */
    public static Advice howToAccept(PeerName name) {
        return Advice.of("ask " + name + " for the fingerprint over another channel, then accept it: ")
                .command("fingerprint " + name + " --accept FINGERPRINT");
    }

    private List<String> lines() throws IOException {
        UnusableFileException.refuseFolder(file);
        List<String> lines = Files.exists(file)
                ? read().lenient().lines().limit(MAX_LINES + 1).toList()
                : List.of();
        if (lines.size() > MAX_LINES) throw tooLarge();
        for (int number = 1; number <= lines.size(); number++) {
            if (!COMMENT_OR_ASCII.matcher(lines.get(number - 1).trim()).matches())
                throw new UnusableFileException(
                        file + ", line " + number + ": characters that no pin has",
                        "save the file as UTF-8, or correct the line",
                        null);
        }
        return lines;
    }

    /** Pins are ASCII, so a comment may be in any encoding that includes it. */
    private SavedText read() throws IOException {
        if (Files.size(file) > SavedText.MAX_BYTES) throw tooLarge();
        return new SavedText(
                SavedText.read(Files.newInputStream(file), SavedText.MAX_BYTES), StandardCharsets.ISO_8859_1);
    }

    private UnusableFileException tooLarge() {
        return new UnusableFileException(
                file + " has more than 4 MiB or 50,000 lines",
                "delete the lines that are not pins, or those of former trackers",
                null);
    }

    private Optional<PeerKey> find(List<String> lines, String trackerId, PeerName name) throws IOException {
        for (int number = 1; number <= lines.size(); number++) {
            String[] words = lines.get(number - 1).strip().split("\\s+");
            if (!isFor(words, trackerId, name)) continue;
            try {
                return Optional.of(PeerKey.parse(words[2]));
            } catch (IllegalArgumentException e) {
                throw new UnusableFileException(
                        file + ", line " + number + ": not a key (" + e.getMessage() + ")",
                        "correct the line, or delete it to trust the next key that this machine presents",
                        e);
            }
        }
        return Optional.empty();
    }

    private static boolean isFor(String[] words, String trackerId, PeerName name) {
        return words.length == 3 && words[0].equals(trackerId) && words[1].equalsIgnoreCase(name.value());
    }
}
