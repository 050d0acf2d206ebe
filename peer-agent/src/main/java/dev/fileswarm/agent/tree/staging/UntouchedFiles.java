package dev.fileswarm.agent.tree.staging;

import dev.fileswarm.agent.store.PrivateFiles;
import dev.fileswarm.agent.tree.PathFilter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * The files of a target that a download does not write, by file number.
 *
 * @param kept those that equal the tree's; the download reads their part of the body from them
 * @param edited those that the user has changed and the update has not; the download does without them
 */
public record UntouchedFiles(BitSet kept, BitSet edited) {
    public static UntouchedFiles none() {
        return new UntouchedFiles(new BitSet(), new BitSet());
    }

    /** Narrows a selection to the files whose chunks the download needs. */
    public PathFilter needed(PathFilter selected) {
        return selected.without(edited);
    }

    /** Narrows a selection to the files that the download writes. */
    public PathFilter written(PathFilter selected) {
        return needed(selected).without(kept);
    }

    void save(Path file) throws IOException {
        HexFormat hex = HexFormat.of();
        PrivateFiles.write(file, hex.formatHex(kept.toByteArray()) + "\n" + hex.formatHex(edited.toByteArray()) + "\n");
    }

    static UntouchedFiles load(Path file) throws IOException {
        if (!Files.exists(file)) return none();
        List<String> lines = Files.readAllLines(file);
        try {
            return new UntouchedFiles(parse(lines.getFirst()), parse(lines.getLast()));
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new IOException(file + " is damaged", e);
        }
    }

    private static BitSet parse(String line) {
        return BitSet.valueOf(HexFormat.of().parseHex(line));
    }
}
