package dev.fileswarm.agent.fleet.attach.channel;

import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.Volume;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.libc.NativeFile;
import dev.fileswarm.agent.platform.usage.FolderLock;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What other accounts may read about a subscribed folder. Only the agent writes it, and a switch needs no free block.
 *
 * <pre>
 * .attach/         has a shared lock from each consumer with a check or a server
 * .attach/tag      the tag that the folder follows; exists while the folder is attachable
 * .attach/live     a link to the version whose hooks succeeded last
 * .attach/vN       exists from the first switch to a version until its deletion begins
 * .attach/health   tells other programs that the agent takes health reports
 * .attach/socket
 * </pre>
 */
public record AttachPoint(Path folder) {
    private static final Pattern VERSION_PATH = Pattern.compile("(?s).*/versions/v([1-9][0-9]{0,14})");

    /** The limit is 104 or 108 bytes, depending on the system. */
    private static final int MAX_ADDRESS_BYTES = 100;

    private interface SocketCall<T> {
        T apply(UnixDomainSocketAddress address) throws IOException;
    }

    /** The version that a link points to; empty if it is missing or is anything else. */
    public static Optional<Long> versionAt(Path link) throws IOException {
        if (!Files.isSymbolicLink(link)) return Optional.empty();
        Matcher target = VERSION_PATH.matcher(Files.readSymbolicLink(link).toString());
        return target.matches() ? Optional.of(Long.valueOf(target.group(1))) : Optional.empty();
    }

    /** Creates or replaces a link with one rename. */
    public static void replaceLink(Path link, Path target, Path scratch) throws IOException {
        Files.deleteIfExists(scratch);
        DurableFiles.renameUnsynced(Files.createSymbolicLink(scratch, target), link);
    }

    public Path folderOf(long version) {
        return folder.resolve("versions", "v" + version);
    }

    /** Empty unless the folder is attachable. */
    public Optional<Reference> tag() throws IOException {
        try {
            return Optional.of(Reference.parse(Files.readString(file("tag"))));
        } catch (NoSuchFileException | IllegalArgumentException e) {
            return Optional.empty(); // the agent rewrites a file that a power loss has emptied
        }
    }

    public void enable(Reference tag) throws IOException {
        if (tag().equals(Optional.of(tag))) return;
        Files.createDirectories(file(""));
        Files.deleteIfExists(file("next"));
        try {
            DurableFiles.renameUnsynced(Files.writeString(file("next"), tag.toString()), file("tag"));
        } catch (IOException e) {
            if (tag().isEmpty()) throw e; // on a full disk, the former tag will do until the next call
        }
    }

    public void disable() throws IOException {
        for (String name : List.of("tag", "live", "health", "socket")) delete(name);
    }

    public void remove() throws IOException {
        Folders.deleteRecursively(file(""));
    }

    public Optional<Long> live() throws IOException {
        return versionAt(file("live"));
    }

    public void setLive(@Nullable Long version) throws IOException {
        if (version == null) {
            delete("live");
            return;
        }
        offer(version);
        if (live().equals(Optional.of(version))) return;
        replaceLink(file("live"), file("").relativize(folderOf(version)), file("next"));
        DurableFiles.syncFolder(file(""));
    }

    /** Whether consumers may use a version. The answer holds while the caller has locked its folder. */
    public boolean isOffered(long version) {
        return Files.exists(file("v" + version));
    }

    public void offer(long version) throws IOException {
        if (!isOffered(version)) Files.createFile(file("v" + version));
    }

    public void withdraw(long version) throws IOException {
        delete("v" + version);
    }

    /** Makes the first version wait for the caller's health report, if the returned lock is held. */
    public FolderLock announceConsumer() {
        return FolderLock.tryShared(file(""));
    }

    public boolean hasAnnouncedConsumer() {
        try (FolderLock lock = FolderLock.tryExclusive(file(""))) {
            return lock.state() == FolderLock.State.BUSY;
        }
    }

    public boolean hasSocket() {
        return Files.exists(file("socket"));
    }

    /** Replaces the socket. The modes of the folders above it decide who may connect. */
    public void bind(ServerSocketChannel listener) throws IOException {
        if (!Files.exists(file("health"))) Files.createFile(file("health"));
        delete("socket");
        withAddress(listener::bind);
        try {
            Files.setPosixFilePermissions(file("socket"), PosixFilePermissions.fromString("rw-rw-rw-"));
        } catch (FileSystemException e) {
            if (!new Volume(file("")).hasFixedModes()) throw e;
        }
    }

    public MessageChannel connect() throws IOException {
        return new MessageChannel(withAddress(SocketChannel::open));
    }

    /** A path that is too long for an address is reached through a descriptor of its folder, or else through a link. */
    private <T> T withAddress(SocketCall<T> call) throws IOException {
        String path = file("socket").toString();
        if (path.getBytes(StandardCharsets.UTF_8).length <= MAX_ADDRESS_BYTES)
            return call.apply(UnixDomainSocketAddress.of(path));
        if (!Ability.PROCESS_DETAILS.isAvailable()) return withLink(call);
        try (NativeFile parent = NativeFile.open(file("."), "re")) {
            if (parent == null) throw new IOException("cannot open " + file(""));
            return call.apply(UnixDomainSocketAddress.of("/proc/self/fd/" + parent.descriptor() + "/socket"));
        }
    }

    /** The link is in a private folder, so that no other account can redirect it. */
    private <T> T withLink(SocketCall<T> call) throws IOException {
        Path scratch = Files.createTempDirectory("fsw");
        Path link = scratch.resolve("a");
        try {
            Files.createSymbolicLink(link, file("").toAbsolutePath());
            return call.apply(UnixDomainSocketAddress.of(link.resolve("socket")));
        } finally {
            Files.deleteIfExists(link);
            Files.delete(scratch);
        }
    }

    private void delete(String name) throws IOException {
        if (Files.exists(file(name), LinkOption.NOFOLLOW_LINKS)) Files.delete(file(name));
    }

    private Path file(String name) {
        return folder.resolve(".attach", name);
    }
}
