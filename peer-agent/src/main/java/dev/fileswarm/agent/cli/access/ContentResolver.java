package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.service.LookupService;
import dev.fileswarm.agent.service.LookupService.OfferedFile;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the offered file that an argument means; see {@link LookupService#file}. */
@NullMarked
public record ContentResolver(Invocation invocation) {
    /** An {@link OfferedFile} with a parsed id. */
    public record Found(
            ContentId content, @Nullable String name, boolean isCached, FetchRequest.@Nullable Offered offer) {}

    public Found resolve(String text) throws IOException {
        return resolve(text, null);
    }

    public Found resolve(String text, @Nullable PeerName owner) throws IOException {
        OfferedFile file =
                invocation.member().lookups().run(lookups -> lookups.file(text, Objects.toString(owner, null)));
        if (file.cached()) invocation.output().note("the tracker is unreachable; using the cached file list");
        return new Found(ContentId.parse(file.content()), file.name(), file.cached(), file.offer());
    }

    /** See {@link LookupService#nameOf}. */
    public String nameOf(Found found, @Nullable PeerName owner) throws IOException {
        OfferedFile file = new OfferedFile(found.content().toString(), found.name(), found.isCached());
        return invocation.member().lookups().run(lookups -> lookups.nameOf(file, Objects.toString(owner, null)));
    }
}
