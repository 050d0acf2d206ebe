package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.people.Blocked;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "block",
        description = "Block a machine",
        footer = {
            "",
            "A blocked machine cannot message you or download from you, and sees you as offline. It is not notified.",
            "The block applies at once, even if the tracker is unreachable.",
            "It can still get your artifacts from other machines; \"readers ARTIFACT remove NAME\" ends that for a private one.",
            "",
            "Examples:",
            "  fileswarm block bob"
        })
public final class BlockCommand extends Command {
    /** Each private artifact costs two requests. */
    private static final int MAX_CHECKED = 50;

    @Parameters(index = "0", paramLabel = "NAME", description = "Machine to block.")
    String name;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Blocked blocked = NamedPeer.people(invocation(), name).block(name);
        output().done(blocked.name() + " is blocked");
        if (blocked.pending()) output().note("the tracker is unreachable; it will be updated when it is back");
        if (blocked.pending() || !warnOfAccess(blocked.name())) {
            output().note(Advice.of("if it reads a private artifact, other readers still serve it; to end that: ")
                    .command("readers ARTIFACT remove " + blocked.name()));
        }
        output().result(RecordFields.of(blocked));
        return ExitStatus.OK;
    }

    /** Names the private artifacts that the machine still gets from other readers. Returns whether all were checked. */
    private boolean warnOfAccess(String machine) {
        try {
            PeerName self = member().requireName();
            List<ArtifactClient.Artifact> own = member()
                    .read(tracker ->
                            Page.all(after -> tracker.artifacts().list(null, self, null, after, Page.MAX_LIMIT)))
                    .stream()
                    .filter(ArtifactClient.Artifact::hasReaders)
                    .toList();
            for (ArtifactClient.Artifact artifact : own.subList(0, Math.min(own.size(), MAX_CHECKED)))
                warnOfAccess(machine, self, artifact.name());
            return own.size() <= MAX_CHECKED;
        } catch (IOException | CommandFailure e) {
            return false; // the block holds all the same
        }
    }

    private void warnOfAccess(String machine, PeerName self, ArtifactName artifact) throws IOException {
        String reference = self + "/" + artifact;
        String effect = machine + " still gets new versions of " + reference + " from other machines";
        List<String> readers = member().read(tracker -> tracker.artifacts().readers(self, artifact)).stream()
                .flatMap(list -> list.readers().stream())
                .filter(reader -> !reader.stale())
                .map(ReaderList.Reader::name)
                .toList();
        boolean isWriter = member().read(tracker -> tracker.artifacts().writers(self, artifact)).stream()
                .flatMap(list -> list.writers().stream())
                .anyMatch(writer ->
                        writer.lastNumber() == null && writer.name().value().equalsIgnoreCase(machine));
        String removal = " " + ShellWord.of(reference) + " remove " + machine;
        if (readers.stream().anyMatch(machine::equalsIgnoreCase))
            output().warn(Advice.of(effect + "; to end that: ").command("readers" + removal));
        if (isWriter)
            output().warn(Advice.of(effect + ", as a writer; to end that: ").command("writers" + removal));
        List<String> groups =
                readers.stream().filter(reader -> reader.startsWith("@")).toList();
        if (!groups.isEmpty()) // only the operator can list a group's machines
        output().note(Advice.of("if it is in " + String.join(" or ", groups) + ", " + effect + "; to end that: ")
                .command("readers " + ShellWord.of(reference) + " remove "
                        + (groups.size() == 1 ? groups.getFirst() : "@GROUP")));
    }
}
