package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.SignedOut;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks a person who has nothing set up yet for what a command needs: the tracker, and a name. */
final class FirstRun {
    private final Surroundings surroundings;
    private final GlobalOptions options;

    FirstRun(Surroundings surroundings, GlobalOptions options) {
        this.surroundings = surroundings;
        this.options = options;
    }

    /** Whether the failure is one that a name would mend, and a person is there to give one, who has not logged out. */
    boolean canMend(Exception failure) throws IOException {
        return failure instanceof CommandFailure known
                && known.code().equals(ProblemCode.NOT_SIGNED_IN)
                && surroundings.answers().isPerson()
                && !options.json
                && !SignedOut.is(new Invocation(surroundings, options));
    }

    /** @return whether this home has a name now */
    boolean ask(String why) {
        surroundings.err().println("fileswarm: " + Printable.text(why));
        return askTracker() && askName();
    }

    private boolean askTracker() {
        if (new Invocation(surroundings, options).trackers().isNamed()) return true;
        String here = TrackerAddress.DEFAULT.url();
        new Invocation(surroundings, options)
                .output()
                .note(Advice.of(
                                "if your team has no tracker yet, start one in another terminal, and then press Enter here: ")
                        .command("tracker"));
        while (true) {
            Optional<String> link = surroundings.answers().ask("Join link or tracker address [" + here + "]: ");
            if (link.isEmpty()) return false;
            if (run("join", link.get().isEmpty() ? here : link.get())) return true;
        }
    }

    private boolean askName() {
        while (true) {
            Optional<String> name = surroundings.answers().ask("Your name (Enter to cancel): ");
            if (name.isEmpty() || name.get().isEmpty()) return false;
            if (run("register", name.get())) return true;
        }
    }

    private boolean run(String command, String argument) {
        List<String> arguments = new ArrayList<>(options.asArguments());
        arguments.addAll(List.of(command, argument));
        return Main.run(surroundings, arguments) == ExitStatus.OK.code();
    }
}
