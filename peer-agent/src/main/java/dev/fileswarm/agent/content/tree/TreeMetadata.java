package dev.fileswarm.agent.content.tree;

import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.BitSet;
import java.util.Optional;

/** The files that a holder keeps for one copy of a tree, in a folder of their own. */
public record TreeMetadata(Path folder) {
    /** See {@link TreeIndex}. */
    public Path index() {
        return folder.resolve("index");
    }

    /** Opens the index, as a {@linkplain TreeIndex#at view} if the copy is of a path inside the tree. */
    public TreeIndex openIndex() throws IOException {
        String path = readRootPath();
        TreeIndex whole = TreeIndex.open(index());
        Optional<TreeIndex> view = whole.at(path);
        if (view.isPresent()) return view.get();
        whole.close();
        throw new InvalidIndexException("it lacks " + TreePaths.quote(path));
    }

    public boolean hasRootPath() {
        return Files.exists(rootPath());
    }

    /** Empty for a copy of the tree's root. */
    public String readRootPath() throws IOException {
        return hasRootPath() ? Files.readString(rootPath()) : "";
    }

    public void writeRootPath(String path) throws IOException {
        if (!path.isEmpty())
            Files.writeString(rootPath(), path, StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
    }

    private Path rootPath() {
        return folder.resolve("root-path");
    }

    /** See {@link BlockHashFile}. */
    public Path blockHashes() {
        return folder.resolve("block-hashes");
    }

    /** The cut list; absent if the tree has no large file, or if no peer had it. */
    public Path cuts() {
        return folder.resolve("cuts");
    }

    /** See {@link FileIdentityTable}. */
    public Path identities() {
        return folder.resolve("identities");
    }

    /** One bit for each file that was mapped for writing during the scan, and so can change under its identity. Absent if none was. */
    public Path mapped() {
        return folder.resolve("mapped");
    }

    public BitSet readMapped() throws IOException {
        return Files.exists(mapped()) ? BitSet.valueOf(Files.readAllBytes(mapped())) : new BitSet();
    }

    public void writeMapped(BitSet files) throws IOException {
        if (!files.isEmpty())
            Files.write(mapped(), files.toByteArray(), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
    }

    /** One bit for each file in which a push has found no key or token. Only a cache: it may be absent, and is not synced. */
    public Path keyless() {
        return folder.resolve("keyless-4"); // renamed whenever the search learns to find more
    }

    /** What the ignore files and patterns of a push have left out. Absent if there is nothing to remember. */
    public Path leftOut() {
        return folder.resolve("left-out.json");
    }

    /** The folder of the files that are read in place of the user's, which lack this tree's bytes. Absent if there are none. */
    public Path standIns() {
        return folder.resolve("stand-ins");
    }

    /** Where the stand-in for a path of the tree is, if it has one. */
    public Path standIn(String path) {
        return standIns()
                .resolve(Digest.of(Digest.newSha256().digest(path.getBytes(StandardCharsets.UTF_8)))
                        .toString());
    }
}
