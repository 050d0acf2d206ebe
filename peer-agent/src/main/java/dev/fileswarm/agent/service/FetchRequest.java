package dev.fileswarm.agent.service;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.store.LeftFile;
import dev.fileswarm.agent.store.SafeFileName;
import dev.fileswarm.agent.store.StoreException;
import dev.fileswarm.agent.store.Umask;
import dev.fileswarm.agent.transfer.TransportChoice;
import java.nio.file.Path;
import java.util.List;

/**
 * A content to fetch.
 *
 * @param content the whole content id
 * @param fileName the final name, within the folder
 * @param folder absolute path
 * @param chunks the only chunks wanted; null for all
 * @param from the only peer to ask; null for everybody
 * @param force whether to put the result in place of a file of that name
 * @param patienceSeconds how long to wait with nobody to ask before giving up; null for ever
 * @param transport over what blocks come; null for whatever is faster
 * @param firstPercent the share after which it is paused; null for all at once
 * @param tree the tree of which the content is the body; null for a plain file
 * @param umask that of the command; null to leave permissions to the agent's own
 * @param reuse absolute paths of files and folders that may have parts of the content
 */
public record FetchRequest(
        String content,
        String fileName,
        String folder,
        List<Integer> chunks,
        String from,
        boolean force,
        Long patienceSeconds,
        TransportChoice transport,
        Integer firstPercent,
        @JsonInclude(JsonInclude.Include.NON_NULL) TreeRequest tree,
        @JsonInclude(JsonInclude.Include.NON_NULL) Umask umask,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> reuse) {
    public FetchRequest {
        if (content == null || fileName == null || folder == null) {
            throw new IllegalArgumentException("content, file name and folder are needed");
        }
        chunks = chunks == null ? null : List.copyOf(chunks);
        reuse = reuse == null ? List.of() : List.copyOf(reuse);
    }

    public FetchRequest(
            String content,
            String fileName,
            String folder,
            List<Integer> chunks,
            String from,
            boolean force,
            Long patienceSeconds,
            TransportChoice transport) {
        this(content, fileName, folder, chunks, from, force, patienceSeconds, transport, null, null, null, null);
    }

    /** The same, paused after a share; null for to its end. */
    public FetchRequest pausedAfter(Integer percent) {
        return new FetchRequest(
                content,
                fileName,
                folder,
                chunks,
                from,
                force,
                patienceSeconds,
                transport,
                percent,
                tree,
                umask,
                reuse);
    }

    /** The same, with the content as the body of a tree. */
    public FetchRequest ofTree(TreeRequest wanted) {
        return new FetchRequest(
                content,
                fileName,
                folder,
                chunks,
                from,
                force,
                patienceSeconds,
                transport,
                firstPercent,
                wanted,
                umask,
                reuse);
    }

    /** The same, with the permissions of new files set by this umask. */
    public FetchRequest withUmask(Umask mask) {
        return new FetchRequest(
                content,
                fileName,
                folder,
                chunks,
                from,
                force,
                patienceSeconds,
                transport,
                firstPercent,
                tree,
                mask,
                reuse);
    }

    /** The same, drawing on these paths too. */
    public FetchRequest withReuse(List<String> paths) {
        return new FetchRequest(
                content,
                fileName,
                folder,
                chunks,
                from,
                force,
                patienceSeconds,
                transport,
                firstPercent,
                tree,
                umask,
                paths);
    }

    public List<Path> reusePaths() {
        return reuse.stream().map(Path::of).toList();
    }

    /** All of a content, from everybody, under the name of an offer: others chose it, and it may be one that hides. */
    public static FetchRequest offered(String content, String name, String folder, boolean force)
            throws AgentException {
        try {
            return new FetchRequest(content, SafeFileName.foreign(name), folder, null, null, force, null, null);
        } catch (StoreException e) {
            throw DiskProblems.of(e);
        }
    }

    /** All of a content, from everybody. */
    public static FetchRequest whole(ContentId content, Path folder, String fileName) {
        return new FetchRequest(content.toString(), fileName, folder.toString(), null, null, false, null, null);
    }

    /** The rest as well. */
    public FetchRequest ofAllChunks() {
        return new FetchRequest(content, fileName, folder, null, from, force, patienceSeconds, transport)
                .withUmask(umask)
                .withReuse(reuse);
    }

    /** Whether it asks for the finished target, and not only for some chunks. */
    @JsonIgnore
    public boolean isWhole() {
        return chunks == null && firstPercent == null;
    }

    public ContentId contentId() {
        return ContentId.parse(content);
    }

    public Path folderPath() {
        return Path.of(folder);
    }

    /** What an earlier run left of the file. */
    public LeftFile left() throws StoreException {
        return tree == null
                ? LeftFile.of(folderPath(), fileName, contentId())
                : LeftFile.ofTree(folderPath(), fileName, contentId());
    }

    /** Whether another request for the same target continues the partial data of this one. */
    public boolean sharesPartialData(FetchRequest other) {
        return content.equals(other.content) && (tree == null) == (other.tree == null);
    }

    /** Where the file will lie. */
    public Path target() {
        return folderPath().resolve(fileName);
    }
}
