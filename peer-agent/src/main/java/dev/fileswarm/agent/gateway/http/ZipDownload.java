package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.gateway.http.zip.ZipNames;
import dev.fileswarm.agent.gateway.http.zip.ZipWriter;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Iterator;
import java.util.stream.Stream;

/**
 * A folder of a tree as a ZIP archive. It holds what a client could download one by one: a symbolic link to a file becomes a copy,
 * which every system can unpack, and any other link becomes a {@link LinkNote}.
 *
 * @param name of the archive and of its top folder
 */
record ZipDownload(OpenTree tree, TreeEntry.Folder folder, String name, Instant modified) {
    void send(Exchange exchange) throws AgentException, IOException, InterruptedException {
        ZipWriter zip = new ZipWriter(this::entries, tree.version().time(), exchange::write);
        exchange.setHeader("Content-Length", Long.toString(zip.sizeBytes()));
        // Weak, because two versions with one tree differ in their time.
        if (new Validators("W/\"" + tree.version().tree() + "\"", modified).answerIfNotModified(exchange)) return;
        exchange.setHeader("Content-Type", "application/zip");
        exchange.setDisposition("attachment", name + ".zip");
        if (exchange.isHead()) return;
        copyFiles(zip);
        for (Iterator<TreeEntry.File> copies = linkedFiles().iterator(); copies.hasNext(); )
            tree.copy(copies.next(), zip::write);
        for (Iterator<LinkNote> notes = notes().iterator(); notes.hasNext(); )
            zip.write(notes.next().bytes());
        zip.finish();
    }

    private Iterator<ZipWriter.Entry> entries() {
        Stream<TreeEntry> own = Stream.concat(Stream.of(folder), tree.index().descendants(folder.path()));
        Stream<ZipWriter.Entry> copied = Stream.concat(own, linkedFiles())
                .filter(entry -> !(entry instanceof TreeEntry.Link))
                .map(this::entryOf);
        Stream<ZipWriter.Entry> noted = notes().map(note ->
                ZipWriter.Entry.file(nameOf(note.path()), note.bytes().remaining(), /* isExecutable= */ false));
        return Stream.concat(copied, noted).iterator();
    }

    private ZipWriter.Entry entryOf(TreeEntry entry) {
        String path = nameOf(entry.path());
        return entry instanceof TreeEntry.File file
                ? ZipWriter.Entry.file(path, file.sizeBytes(), file.isExecutable())
                : ZipWriter.Entry.folder(path);
    }

    private String nameOf(String path) {
        String top = ZipNames.of(name, _ -> false);
        return path.equals(folder.path())
                ? top
                : top + "/" + ZipNames.of(TreePaths.relative(path, folder.path()), this::has);
    }

    private Stream<LinkNote> notes() {
        return descendants(TreeEntry.Link.class)
                .mapMulti((link, notes) -> LinkNote.of(tree, link).ifPresent(notes));
    }

    private boolean has(String path) {
        return tree.index().find(TreePaths.child(folder.path(), path)).isPresent();
    }

    /** A folder's files are neighbours in the body. Reading them as one range lets the download run ahead. */
    private void copyFiles(ZipWriter zip) throws AgentException, IOException, InterruptedException {
        ByteSpan range = spans().reduce((first, last) -> new ByteSpan(first.start(), last.end()))
                .orElse(null);
        if (range != null)
            tree.copy(range.start(), range.end() - range.start(), new FileSplitter(spans().iterator(), zip));
    }

    private Stream<ByteSpan> spans() {
        return descendants(TreeEntry.File.class)
                .filter(file -> file.sizeBytes() > 0)
                .map(file -> new ByteSpan(file.bodyOffset(), file.bodyEnd()));
    }

    /** The files that symbolic links lead to, with the paths of the links. */
    private Stream<TreeEntry.File> linkedFiles() {
        return descendants(TreeEntry.Link.class).mapMulti((link, files) -> {
            if (tree.follow(link.path()).orElse(null) instanceof TreeEntry.File file) {
                files.accept(new TreeEntry.File(
                        link.path(), file.isExecutable(), file.content(), file.bodyOffset(), file.number()));
            }
        });
    }

    private <T extends TreeEntry> Stream<T> descendants(Class<T> kind) {
        return tree.index().descendants(folder.path()).filter(kind::isInstance).map(kind::cast);
    }

    /** Cuts a range of the body into its files, and drops the padding between them. */
    private static final class FileSplitter implements ContentReader.Sink {
        private final Iterator<ByteSpan> files;
        private final ZipWriter zip;
        private ByteSpan file;
        private long position;

        FileSplitter(Iterator<ByteSpan> files, ZipWriter zip) {
            this.files = files;
            this.zip = zip;
            this.file = files.next();
            this.position = file.start();
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            while (bytes.hasRemaining()) {
                if (position == file.end()) file = files.next();
                boolean isPadding = position < file.start();
                int count = (int) Math.min(bytes.remaining(), (isPadding ? file.start() : file.end()) - position);
                if (!isPadding) zip.write(bytes.slice(bytes.position(), count));
                bytes.position(bytes.position() + count);
                position += count;
            }
        }
    }
}
