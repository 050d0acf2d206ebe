package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.ListingClient;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The files inside pushed folders that {@code search} finds. People get them unasked, and programs only if they ask. */
@NullMarked
record PathRows(Output output, boolean isShown, FoundPaths found) {
    private static final FoundPaths NONE = new FoundPaths(List.of(), null, 0);

    /** Fails only if the paths were requested, so that a search for offers keeps its result. */
    static PathRows find(Command command, boolean isRequested, OfferFilter filter, int limit) throws IOException {
        Output output = command.output();
        boolean isShown = isRequested || output.isForPerson();
        try {
            FoundPaths found = isShown
                    ? command.member().lookups().run(lookups -> lookups.paths(filter, limit))
                    : probe(command, filter);
            return new PathRows(output, isShown, found);
        } catch (CommandFailure e) {
            CommandFailure failure = e.is(ErrorCode.NOT_SIGNED_IN)
                    ? e.reworded(
                            "only machines that have joined can search inside pushed folders", e.why(), e.whatToTry())
                    : e;
            if (isRequested) throw failure;
            if (isShown) output.note(String.valueOf(failure.getMessage()));
        } catch (TrackerException e) {
            if (isRequested) throw e;
            if (isShown) output.note("cannot search inside pushed folders: " + e.getMessage());
        }
        return new PathRows(output, isShown, NONE);
    }

    /** Looks for one match without signing in, which would show a stopped machine as online. */
    private static FoundPaths probe(Command command, OfferFilter filter) throws IOException {
        return command.member().lookups().ranInAgent()
                ? command.member().lookups().run(lookups -> lookups.paths(filter, 1))
                : new ListingClient(command.invocation().tracker()).search(filter, 1);
    }

    boolean hasRows() {
        return isShown && !found.items().isEmpty();
    }

    boolean isCut() {
        return isShown && found.next() != null;
    }

    void print() {
        if (!isShown) {
            if (!found.items().isEmpty())
                output.note("files in pushed folders match, which this output leaves out; add --paths to see them");
            return;
        }
        Table table = new Table(output, "path", "SIZE", "PATH").unabbreviated();
        found.items().forEach(item -> add(table, item));
        if (hasRows()) table.print("");
        if (found.unsearched() > 0) {
            output.note("could not look into " + found.unsearched() + (found.unsearched() == 1 ? " folder" : " folders")
                    + ", whose files the tracker has not indexed");
        }
    }

    private void add(Table table, FoundPaths.Item item) {
        String reference = String.join("/", item.owner(), item.name(), item.path());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("reference", reference);
        fields.put("owner", item.owner());
        fields.put("name", item.name());
        fields.put("version", item.version());
        fields.put("path", item.path());
        fields.put("size", item.size());
        fields.put("online", item.online());
        table.add(fields, Sizes.of(item.size()), shown(reference));
    }

    /** A person gets a word to paste. A pipe gets the path itself, unless the table would alter it. */
    private String shown(String reference) {
        boolean isIntact = Printable.of(reference).stripTrailing().equals(reference);
        return isIntact && !output.isForPerson() ? reference : ShellWord.printable(reference);
    }
}
