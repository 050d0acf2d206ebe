package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.CommandGroup;
import dev.fileswarm.agent.cli.command.TextArguments;
import dev.fileswarm.agent.cli.command.account.DeregisterCommand;
import dev.fileswarm.agent.cli.command.account.FingerprintCommand;
import dev.fileswarm.agent.cli.command.account.JoinCommand;
import dev.fileswarm.agent.cli.command.account.LogoutCommand;
import dev.fileswarm.agent.cli.command.account.PathsCommand;
import dev.fileswarm.agent.cli.command.account.RegisterCommand;
import dev.fileswarm.agent.cli.command.account.SetdirCommand;
import dev.fileswarm.agent.cli.command.account.UpdateCommand;
import dev.fileswarm.agent.cli.command.admin.AdminCommand;
import dev.fileswarm.agent.cli.command.agent.DemoCommand;
import dev.fileswarm.agent.cli.command.agent.DoctorCommand;
import dev.fileswarm.agent.cli.command.agent.LimitCommand;
import dev.fileswarm.agent.cli.command.agent.PageCommand;
import dev.fileswarm.agent.cli.command.agent.PeerCommand;
import dev.fileswarm.agent.cli.command.agent.SeedCommand;
import dev.fileswarm.agent.cli.command.agent.StatusCommand;
import dev.fileswarm.agent.cli.command.agent.StopCommand;
import dev.fileswarm.agent.cli.command.download.CancelCommand;
import dev.fileswarm.agent.cli.command.download.DownloadsCommand;
import dev.fileswarm.agent.cli.command.download.GetCommand;
import dev.fileswarm.agent.cli.command.download.MountCommand;
import dev.fileswarm.agent.cli.command.download.PauseCommand;
import dev.fileswarm.agent.cli.command.download.ResumeCommand;
import dev.fileswarm.agent.cli.command.download.WhyCommand;
import dev.fileswarm.agent.cli.command.gateway.GatewayCommand;
import dev.fileswarm.agent.cli.command.gateway.LinkCommand;
import dev.fileswarm.agent.cli.command.help.CompletionCommand;
import dev.fileswarm.agent.cli.command.help.HelpCommand;
import dev.fileswarm.agent.cli.command.help.LauncherWord;
import dev.fileswarm.agent.cli.command.help.VersionCommand;
import dev.fileswarm.agent.cli.command.hub.ImportCommand;
import dev.fileswarm.agent.cli.command.people.BlockCommand;
import dev.fileswarm.agent.cli.command.people.BlocksCommand;
import dev.fileswarm.agent.cli.command.people.BroadcastCommand;
import dev.fileswarm.agent.cli.command.people.InboxCommand;
import dev.fileswarm.agent.cli.command.people.MessageCommand;
import dev.fileswarm.agent.cli.command.people.PrivateCommand;
import dev.fileswarm.agent.cli.command.people.UnblockCommand;
import dev.fileswarm.agent.cli.command.people.WhoCommand;
import dev.fileswarm.agent.cli.command.rollout.RollbackCommand;
import dev.fileswarm.agent.cli.command.rollout.RolloutCommand;
import dev.fileswarm.agent.cli.command.search.DiffCommand;
import dev.fileswarm.agent.cli.command.search.ListCommand;
import dev.fileswarm.agent.cli.command.search.LsCommand;
import dev.fileswarm.agent.cli.command.search.SearchChunkCommand;
import dev.fileswarm.agent.cli.command.search.SearchCommand;
import dev.fileswarm.agent.cli.command.search.SearchFileCommand;
import dev.fileswarm.agent.cli.command.search.VersionsCommand;
import dev.fileswarm.agent.cli.command.service.ServiceCommand;
import dev.fileswarm.agent.cli.command.share.IdCommand;
import dev.fileswarm.agent.cli.command.share.OfferCommand;
import dev.fileswarm.agent.cli.command.share.PushCommand;
import dev.fileswarm.agent.cli.command.share.ReadersCommand;
import dev.fileswarm.agent.cli.command.share.RmCommand;
import dev.fileswarm.agent.cli.command.share.SharesCommand;
import dev.fileswarm.agent.cli.command.share.SyncCommand;
import dev.fileswarm.agent.cli.command.share.TagCommand;
import dev.fileswarm.agent.cli.command.share.UntagCommand;
import dev.fileswarm.agent.cli.command.share.VerifyCommand;
import dev.fileswarm.agent.cli.command.share.WithdrawCommand;
import dev.fileswarm.agent.cli.command.share.WritersCommand;
import dev.fileswarm.agent.cli.command.shell.ShellCommand;
import dev.fileswarm.agent.cli.command.subscribe.AttachCommand;
import dev.fileswarm.agent.cli.command.subscribe.SubscribeCommand;
import dev.fileswarm.agent.cli.command.subscribe.SubscriptionsCommand;
import dev.fileswarm.agent.cli.command.subscribe.UnsubscribeCommand;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;

/**
 * The list of commands. A command's name and aliases are those in its {@link CommandLine.Command} annotation.
 *
 * <p>Building a command's model is a large part of start-up time, so only the command that was asked for is built. All of them are
 * built for help and for an unknown command, but their actions only if the help can show them.
 */
@NullMarked
final class Commands {
    static final Commands ALL = new Commands(List.of(
            AdminCommand.class,
            AttachCommand.class,
            BlockCommand.class,
            BlocksCommand.class,
            BroadcastCommand.class,
            CancelCommand.class,
            CompletionCommand.class,
            DemoCommand.class,
            DeregisterCommand.class,
            DiffCommand.class,
            DoctorCommand.class,
            DownloadsCommand.class,
            FingerprintCommand.class,
            GatewayCommand.class,
            GetCommand.class,
            HelpCommand.class,
            IdCommand.class,
            ImportCommand.class,
            InboxCommand.class,
            JoinCommand.class,
            LimitCommand.class,
            LinkCommand.class,
            ListCommand.class,
            LogoutCommand.class,
            LsCommand.class,
            MessageCommand.class,
            MountCommand.class,
            OfferCommand.class,
            PageCommand.class,
            PathsCommand.class,
            PauseCommand.class,
            PeerCommand.class,
            PrivateCommand.class,
            PushCommand.class,
            SyncCommand.class,
            RegisterCommand.class,
            ResumeCommand.class,
            RmCommand.class,
            RollbackCommand.class,
            RolloutCommand.class,
            SearchCommand.class,
            SearchChunkCommand.class,
            SearchFileCommand.class,
            SeedCommand.class,
            ServiceCommand.class,
            SetdirCommand.class,
            SharesCommand.class,
            ShellCommand.class,
            StatusCommand.class,
            StopCommand.class,
            SubscribeCommand.class,
            SubscriptionsCommand.class,
            TagCommand.class,
            UnblockCommand.class,
            UnsubscribeCommand.class,
            UntagCommand.class,
            UpdateCommand.class,
            VerifyCommand.class,
            VersionCommand.class,
            VersionsCommand.class,
            WhoCommand.class,
            WhyCommand.class,
            WithdrawCommand.class,
            WritersCommand.class,
            ReadersCommand.class));

    private final Map<String, Class<? extends Command>> byName = new TreeMap<>();

    Commands(List<Class<? extends Command>> types) {
        for (Class<? extends Command> type : types) {
            CommandLine.Command declaration = declarationOf(type);
            register(declaration.name(), type);
            for (String alias : declaration.aliases()) register(alias, type);
        }
    }

    private void register(String name, Class<? extends Command> type) {
        Class<? extends Command> other = byName.put(name, type);
        if (other != null) {
            throw new IllegalArgumentException(
                    other.getSimpleName() + " and " + type.getSimpleName() + " are both named \"" + name + "\"");
        }
    }

    /** Names and aliases, sorted. */
    Set<String> names() {
        return Collections.unmodifiableSet(byName.keySet());
    }

    /** Adds the commands that are needed to parse and run the arguments. */
    void addTo(CommandLine root, Invocation invocation, List<String> arguments) {
        String word = GlobalOptions.commandWord(arguments);
        Class<? extends Command> named = word == null ? null : byName.get(word);
        if (named != null && named != HelpCommand.class) {
            add(root, instanceOf(named), invocation, /* withActions= */ true);
            return;
        }
        boolean describesAll = arguments.isEmpty() || arguments.stream().anyMatch(one -> one.startsWith("--json"));
        byName.forEach((name, type) -> {
            boolean isAlias = !name.equals(declarationOf(type).name());
            if (!isAlias) add(root, instanceOf(type), invocation, describesAll || arguments.contains(name));
        });
        for (LauncherWord other : LauncherWord.available())
            root.addSubcommand(other.word(), other.commandLine(arguments));
    }

    private static void add(CommandLine parent, Command command, Invocation invocation, boolean withActions) {
        command.attach(invocation);
        CommandLine line = new CommandLine(command);
        if (command instanceof TextArguments.TakesText) line.setStopAtPositional(true);
        parent.addSubcommand(line);
        if (withActions && command instanceof CommandGroup group) {
            for (Command action : group.actions()) add(line, action, invocation, withActions);
            group.configure(line.getCommandSpec());
        }
    }

    private static CommandLine.Command declarationOf(Class<? extends Command> type) {
        CommandLine.Command declaration = type.getAnnotation(CommandLine.Command.class);
        if (declaration == null)
            throw new IllegalArgumentException(type.getSimpleName() + " has no @Command annotation");
        return declaration;
    }

    private static Command instanceOf(Class<? extends Command> type) {
        try {
            return type.getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(type.getSimpleName() + " needs a public constructor without parameters", e);
        }
    }
}
