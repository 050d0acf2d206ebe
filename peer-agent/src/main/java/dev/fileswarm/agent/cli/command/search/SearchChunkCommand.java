package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.cli.access.ContentResolver;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.ChunkNumbers;
import dev.fileswarm.agent.tracker.offer.Holders;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "search-chunk",
        description = "List the online machines that have certain chunks",
        footer = {"", "Examples:", "  fileswarm search-chunk big.iso 0 2 3", "  fileswarm search-chunk 3fa9c1d2 0-7,12"
        })
public final class SearchChunkCommand extends Command {
    @Parameters(
            index = "0",
            paramLabel = "FILE|ID",
            description = "A file name, a content id, or at least the first 8 digits of one.")
    String file;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "N",
            description = "Chunk numbers or ranges, starting at 0.")
    List<String> numbers;

    @Override
    protected ExitStatus run() throws IOException {
        ChunkNumbers.requireWellFormed(numbers);
        ContentId content = new ContentResolver(invocation()).resolve(file).content();
        List<ChunkIndex> chunks = ChunkNumbers.parse(numbers, content);
        Holders holders = member().read(tracker -> tracker.holders(content, chunks, Holding.MAX_HOLDERS));
        Holding.answer(output(), holders, chunks);
        return ExitStatus.OK;
    }
}
