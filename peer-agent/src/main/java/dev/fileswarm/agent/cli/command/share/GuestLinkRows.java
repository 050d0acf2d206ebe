package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.AgentClient;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.gateway.GuestLink;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Shows the links of a home beside what it shares. */
@NullMarked
record GuestLinkRows(Output output, List<GuestLink> links) {
    static GuestLinkRows read(Invocation invocation) throws IOException {
        return new GuestLinkRows(
                invocation.output(),
                new GuestLinkStore(invocation.home().file(HomeFile.STORE), InstantSource.system()).describeLive());
    }

    /** A pipe gets one table, so its links go to stderr. Returns the fields for the JSON result. */
    Map<String, Object> print(AgentClient agent) throws AgentException, IOException, InterruptedException {
        if (links.isEmpty()) return Map.of();
        boolean areOpen = agent.read(running -> running.gateway().isRunning(), _ -> false);
        if (output.isForPerson()) {
            Table table = new Table(output, "link", "LINK", areOpen ? "OPENS" : "FOR", "USES", "EXPIRES");
            links.forEach(link -> table.add(
                    Map.of(),
                    link.name(),
                    link.subject(),
                    String.valueOf(link.uses()),
                    Times.local(link.expires().toString())));
            output.line("");
            table.print("");
        } else if (!output.isJson()) {
            links.forEach(link -> output.note(link.name() + (areOpen ? " opens " : " is for ") + link.subject()
                    + " until " + Times.local(link.expires().toString())));
        }
        if (!areOpen)
            output.note(Advice.of("no link opens right now, because no gateway is running at " + addresses()
                            + "; start it, adding any options that it had: ")
                    .command("gateway"));
        return Map.of("links", links.stream().map(RecordFields::of).toList());
    }

    private String addresses() {
        return links.stream()
                .map(link -> link.url().replaceFirst("/links/.*", ""))
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    /** Says which links a command has ended since these were read, and returns their names. */
    List<String> noteEnded(Invocation invocation) throws IOException {
        List<String> remaining =
                read(invocation).links().stream().map(GuestLink::name).toList();
        List<GuestLink> ended =
                links.stream().filter(link -> !remaining.contains(link.name())).toList();
        ended.forEach(link -> output.note("ended " + link.name() + ", which opened " + link.subject()));
        return ended.stream().map(GuestLink::name).toList();
    }
}
