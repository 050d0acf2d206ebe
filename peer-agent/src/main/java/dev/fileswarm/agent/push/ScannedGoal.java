package dev.fileswarm.agent.push;

import dev.fileswarm.agent.artifact.PublishListener;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.tree.FileIdentityTable;
import dev.fileswarm.agent.content.tree.IndexSeal;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.folder.served.MetadataSource;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The folder of a push by hand, as the goal of a chain. It prepares the push's copy for a version that has no body. */
record ScannedGoal(ServedCopyFolder folder, FileIdentityTable identities, PublishListener push)
        implements ChainWriter.Goal {
    @Override
    public Path index() {
        return folder.metadata().index();
    }

    @Override
    public long modifiedNanos(TreeEntry.File file) throws IOException {
        return identities
                .get(file.number())
                .map(identity -> PathEntry.File.timeOf(identity.modifiedNanos()))
                .orElse(PathEntry.File.NO_TIME);
    }

    @Override
    public void serve(List<MetadataSource> checkpoint) throws IOException {
        folder.addCheckpoint(checkpoint);
        for (MetadataSource content : checkpoint) SteadyFile.sync(content.file());
    }

    @Override
    public void replacing(ArtifactVersion current) throws AgentException, IOException {
        push.replacing(current);
    }

    @Override
    public void sending(ArtifactVersion version) throws IOException {
        IndexSeal.seal(version.tree(), index());
        folder.sync();
        push.sending(version);
    }

    @Override
    public void refused() {
        push.refused();
    }
}
