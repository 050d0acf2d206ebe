package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Lacking;
import dev.fileswarm.agent.cli.command.TextArguments;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.shell.ShellHost.Question;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.people.PrivateTalk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "private",
        description = "Chat with a machine over a direct, encrypted link",
        footer = {
            "",
            "Messages are encrypted and bypass the tracker. Sending succeeds once the machine has stored the message.",
            "Replies appear in \"fileswarm inbox\". Put options before the action.",
            "",
            "Examples:",
            "  fileswarm private start bob",
            "  fileswarm private say bob only you can read this",
            "  fileswarm private stop bob",
            "  fileswarm private list"
        })
public final class PrivateCommand extends Command implements TextArguments.TakesText, Lacking {
    /** What may come first. */
    public static final String WORDS = "start|say|stop|list";

    @Parameters(index = "0", paramLabel = WORDS, description = "The action (default: say).")
    String what;

    @Parameters(index = "1", arity = "0..1", paramLabel = "NAME", description = "The machine.")
    String name;

    @Parameters(
            index = "2..*",
            arity = "0..*",
            paramLabel = "TEXT",
            description = "The message, or - to read it from stdin.")
    List<String> text = List.of();

    @Override
    public Optional<Question> lacks() {
        Question whom = new Question("Machine name:", "", true);
        Question said = new Question("Message:", "", true);
        Question lacking = switch (what.toLowerCase(Locale.ROOT)) {
            case "start", "stop" -> name == null ? whom : null;
            case "say" -> name == null ? whom : text.isEmpty() ? said : null;
            case "list" -> null;
            default -> name == null ? said : null;
        };
        return Optional.ofNullable(lacking);
    }

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (what.equalsIgnoreCase("list")) return list();
        if (name == null) {
            throw CommandFailure.usage(
                    "missing machine name or message after \"private " + what + "\"", Advice.ofCommand("help private"));
        }
        return switch (what.toLowerCase(Locale.ROOT)) {
            case "start" -> {
                requireNoText();
                NamedPeer.people(invocation(), name).startPrivate(name);
                yield done(name, "the private link to " + name + " is open");
            }
            case "stop" -> {
                requireNoText();
                NamedPeer.people(invocation(), name).stopPrivate(name);
                yield done(name, "the private link to " + name + " is closed");
            }
            case "say" -> say(name, text);
            default -> {
                List<String> words = new ArrayList<>(List.of(name));
                words.addAll(text);
                yield say(what, words);
            }
        };
    }

    private ExitStatus say(String peer, List<String> words) throws IOException, AgentException, InterruptedException {
        String said = TextArguments.read(words, invocation());
        NamedPeer.people(invocation(), peer).sayPrivate(peer, said);
        return done(peer, "sent to " + peer);
    }

    private ExitStatus list() throws IOException, AgentException {
        if (name != null)
            throw CommandFailure.usage("unexpected argument \"" + name + "\"", Advice.ofCommand("private list"));
        Optional<AgentService> agent = agent().running();
        List<PrivateTalk> talks = agent.isPresent() ? agent.get().people().privateTalks() : List.of();
        Table table = new Table(output(), "private-link", "NAME", "SINCE", "OPENED BY").optional("SINCE");
        for (PrivateTalk talk : talks) {
            String since = Times.local(talk.since().toString());
            table.add(RecordFields.of(talk), talk.peer(), since, talk.byThem() ? talk.peer() : "you");
        }
        table.print("no private link is open");
        output().result(Map.of("count", talks.size()));
        return ExitStatus.OK;
    }

    private ExitStatus done(String peer, String sentence) {
        output().done(sentence);
        output().result(Map.of("peer", peer));
        return ExitStatus.OK;
    }

    private void requireNoText() {
        if (text.isEmpty()) return;
        throw CommandFailure.usage(
                "unexpected argument \"" + text.getFirst() + "\"",
                Advice.of("send a message: ").command("private say " + name + " TEXT"));
    }
}
