package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Lacking;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.shell.ShellHost.Question;
import dev.fileswarm.agent.cli.values.Arguments;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.LookupService.Offers;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.name.FileExtension;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "search",
        description = "Search for files by name",
        footer = {
            "",
            "Each WORD must match the start of a word in the name, ignoring case and accents. Includes offline machines.",
            "In a pushed folder, a WORD may also match the folders above a file.",
            "",
            "Examples:",
            "  fileswarm search ubuntu iso",
            "  fileswarm search rep --owner alice --min-size 10MiB",
            "  fileswarm search thesis --online --json"
        })
public final class SearchCommand extends Command implements Lacking {
    @Parameters(arity = "0..*", paramLabel = "WORD", description = "Words or prefixes to search for.")
    List<String> words = List.of();

    @Option(names = "--owner", paramLabel = "NAME", description = "Only files that this machine offers.")
    String owner;

    @Option(
            names = "--extension",
            paramLabel = "EXT",
            description = "Only files with this extension. '*.EXT' does the same.")
    String extension;

    @Option(names = "--min-size", paramLabel = "SIZE", description = "Only files of at least this size, such as 10MiB.")
    String minSize;

    @Option(names = "--max-size", paramLabel = "SIZE", description = "Only files of at most this size.")
    String maxSize;

    @Option(names = "--artifacts", description = "Include artifacts (the default on a terminal).")
    boolean artifacts;

    @Option(names = "--paths", description = "Include files in pushed folders (the default on a terminal).")
    boolean paths;

    @Option(names = "--online", description = "Only files of online machines.")
    boolean online;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Show at most N files (default: ${DEFAULT-VALUE}).")
    int limit;

    @Override
    public Optional<Question> lacks() {
        boolean isAnything =
                words.isEmpty() && extension == null && owner == null && minSize == null && maxSize == null && !online;
        return isAnything ? Optional.of(new Question("Search for:", "", true)) : Optional.empty();
    }

    @Override
    protected ExitStatus run() throws IOException {
        Arguments.requireLimit(limit);
        OfferFilter filter = filter();
        if (filter.equals(OfferFilter.ALL)) {
            throw CommandFailure.usage(
                    "nothing to search for",
                    Advice.ofCommand("search WORD")
                            .and("; or list everything: ")
                            .command("list --all"));
        }
        Offers found = member().lookups().offers(filter, limit);
        PathRows inFolders = PathRows.find(this, paths, filter, limit);
        boolean hasArtifacts = filter.extension() == null
                && ArtifactRows.show(
                        this, artifacts, filter.words(), filter.owner(), limit, version -> matches(version, filter));
        Table table = FileRows.table(output(), found.rows());
        boolean hasOthers = hasArtifacts || !inFolders.found().items().isEmpty();
        if (!hasOthers || table.size() > 0) table.print("no file matches");

        if (inFolders.hasRows() && table.size() > 0) output().line("");
        inFolders.print();
        FileRows.noteAgentless(output(), found.rows());
        if (found.rows().isEmpty() && filter.extension() == null)
            hasOthers |= ArtifactRows.noteOmitted(
                    this, artifacts, filter.words(), filter.owner(), version -> matches(version, filter));
        if (!hasOthers
                && table.size() == 0
                && filter.words() != null
                && minSize == null
                && maxSize == null
                && !output().isJson()) noteHowWordsMatch();
        boolean isCut = found.cut() || inFolders.isCut();
        if (isCut) output().note("more files match; add words, or raise --limit");
        Map<String, Object> result =
                new LinkedHashMap<>(Map.of("count", found.rows().size(), "cut", isCut));
        if (paths) {
            result.put("paths", inFolders.found().items().size());
            result.put("unsearched", inFolders.found().unsearched());
        }
        output().result(result);
        return ExitStatus.OK;
    }

    private void noteHowWordsMatch() {
        String pattern = "*" + words.getFirst().replaceAll("[*?\\[\\]\\\\]", "") + "*";
        output().note(Advice.of(
                        "a word matches only the start of a word in a name; to look inside the names of a folder: ")
                .command("ls OWNER/NAME --include " + ShellWord.printable(pattern))
                .and("; all offered files: ")
                .command("list --all"));
    }

    private boolean matches(ArtifactVersion version, OfferFilter filter) {
        return (filter.minSizeBytes() == null || version.size() >= filter.minSizeBytes())
                && (filter.maxSizeBytes() == null || version.size() <= filter.maxSizeBytes())
                && (!online || Objects.requireNonNullElse(version.completeCopies(), 0) > 0);
    }

    private OfferFilter filter() {
        PeerName ownerName = owner == null ? null : Names.parse(owner);
        Long min = minSize == null ? null : (Long) Sizes.parse(minSize, "--min-size");
        Long max = maxSize == null ? null : (Long) Sizes.parse(maxSize, "--max-size");
        String text = words.isEmpty() ? null : String.join(" ", words);
        String bare = extension == null ? null : extension.replaceFirst("^\\*?\\.", "");
        if (bare != null && !bare.matches(FileExtension.FORM))
            throw CommandFailure.usage("--extension takes one extension", "write it like pdf or tar.gz");
        return readGlob(new OfferFilter(text, null, ownerName, min, max, online ? true : null, bare));
    }

    /** Takes a word like {@code *.c} for an extension. */
    private OfferFilter readGlob(OfferFilter filter) {
        OfferFilter meant = filter.withGlobAsExtension();
        if (meant.equals(filter)) return filter;

        if (extension != null || !meant.withGlobAsExtension().equals(meant))
            throw CommandFailure.usage("a search takes one extension", "search once for each");
        return meant;
    }
}
