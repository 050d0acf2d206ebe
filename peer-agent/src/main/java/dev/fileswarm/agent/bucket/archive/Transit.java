package dev.fileswarm.agent.bucket.archive;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The versions that are on this machine only on their way to a bucket. The tracker must not count them as complete copies. */
public record Transit(Path storeFolder, Library library) {
    public Path folderOf(Reference artifact) {
        return folder().resolve(artifact.artifact().canonical());
    }

    /** Marks what an earlier run has left. Call it before the stored copies are served. */
    public void restore() throws IOException {
        if (!Files.isDirectory(folder())) return;
        Path real = folder().toRealPath();
        for (ServedCopy copy : StoredTrees.list(storeFolder)) {
            if (Path.of(copy.path()).startsWith(real)) begin(copy.artifact(), copy.version(), copy.tree(), copy.body());
        }
    }

    public void begin(ArtifactId artifact, long number, TreeId tree, ContentId body) {
        library.beginProvisional(nameOf(artifact, number), decisive(tree, body));
    }

    public void end(ArtifactId artifact, long number) {
        library.endProvisional(nameOf(artifact, number));
    }

    private static String nameOf(ArtifactId artifact, long number) {
        return artifact.canonical() + ":v" + number;
    }

    /** The tracker judges a version with an empty body by its index. */
    private static ContentId decisive(TreeId tree, ContentId body) {
        ContentId content = body;
        return content.sizeBytes() > 0 ? content : tree.content();
    }

    private Path folder() {
        return StoreFile.TRANSIT.in(storeFolder);
    }
}
