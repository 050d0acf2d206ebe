package dev.fileswarm.agent.fleet.subscription;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.Subscription;
import java.util.List;
import java.util.stream.Collectors;

/** The errors that users get when they manage subscriptions. */
final class SubscriptionErrors {
    private SubscriptionErrors() {}

    static AgentException notFound(String word) {
        return ErrorCode.SUBSCRIPTION_NOT_FOUND.exception(
                "no such subscription: \"" + word + "\"",
                Advice.of("list them: ").command("subscriptions"));
    }

    static AgentException ambiguous(String word, List<Subscription> matches) {
        return ErrorCode.SUBSCRIPTION_NOT_FOUND.exception(
                "several subscriptions match \"" + word + "\"",
                "name the folder of one: "
                        + matches.stream().map(Subscription::folder).collect(Collectors.joining(", ")));
    }

    static AgentException configured(Subscription subscription) {
        return ErrorCode.SUBSCRIPTION_CONFLICT.exception(
                "the subscription to " + subscription.reference() + " in " + subscription.folder()
                        + " is set in config.toml, or by --foreground",
                "edit that file or command line, and restart the agent");
    }

    static AgentException supervised(Subscription subscription) {
        return ErrorCode.SUBSCRIPTION_CONFLICT.exception(
                "a running subscribe --run keeps " + subscription.reference() + " in " + subscription.folder(),
                "stop that command first");
    }

    static AgentException conflict(Subscription existing) {
        return ErrorCode.SUBSCRIPTION_CONFLICT.exception(
                "this machine already keeps " + existing.reference() + " in " + existing.folder(),
                Advice.of("a tag has one folder, and a folder one artifact; to change that, first run: ")
                        .command("unsubscribe "
                                + ShellWord.of(existing.archive() ? existing.folder() : existing.reference())));
    }

    static AgentException archive(Subscription existing) {
        return ErrorCode.SUBSCRIPTION_CONFLICT.exception(
                existing.folder() + " is an archive, and a plain subscription would delete most of its versions",
                Advice.of("add --archive, or to give those versions up, first run: ")
                        .command("unsubscribe " + ShellWord.of(existing.folder())));
    }

    /** Takes the word by which {@code unsubscribe} finds the hidden subscription. */
    static AgentException hidden(Subscription stored, String word) {
        return ErrorCode.SUBSCRIPTION_CONFLICT.exception(
                "this would replace the stored subscription to " + stored.reference() + " in " + stored.folder()
                        + ", which an entry in config.toml hides",
                Advice.of("to give it up, first run: ").command("unsubscribe " + ShellWord.of(word)));
    }
}
