package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.failure.FailuresAmongMany;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.MissingPath;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "offer",
        description = "Share files with everyone, or with chosen readers",
        footer = {
            "",
            "Starts the agent in the background if needed. A bare name is looked up in the current folder, then in the one set with \"fileswarm setdir\". A folder is offered as separate files under their base names, without links and dot files; \"fileswarm push\" shares a folder as a whole.",
            "",
            "Examples:",
            "  fileswarm offer big.iso",
            "  fileswarm offer review.pdf --readers ben",
            "  fileswarm offer ~/datasets",
            "  fileswarm offer film.mkv --chunks 10",
            "  fileswarm offer notes.txt --chunk-size 200B"
        })
public final class OfferCommand extends Command {
    @Parameters(arity = "0..*", paramLabel = "FILE", description = "Files or folders.")
    List<Path> files = List.of();

    @Option(
            names = "--readers",
            paramLabel = "LIST",
            description =
                    "Share only with these machines and groups, such as ben,@lab. Each named machine gets a message.")
    List<String> readers = new ArrayList<>();

    @Option(names = "--chunks", paramLabel = "N", description = "Split into exactly N chunks.")
    Integer chunks;

    @Option(names = "--chunk-size", paramLabel = "SIZE", description = "Split into chunks of this size, such as 1MiB.")
    String chunkSize;

    @Option(names = "--sha1", description = "Also publish the SHA-1, for older tools.")
    boolean sha1;

    @Option(
            names = {"-v", "--verbose"},
            description = "List every file with its id.")
    boolean verbose;

    @Mixin
    AllowOption allow = new AllowOption();

    @Mixin
    LimitOptions limits = new LimitOptions();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (files.isEmpty()) {
            output().done("nothing offered");
            output().result(RecordFields.of(new OfferReport(0, 0, 0)));
            return ExitStatus.OK;
        }
        OfferRequest request = request();
        limits.requireSense();
        limits.requireNoAgent(agent());
        if (!readers.isEmpty()) {
            OffersToReaders offers = new OffersToReaders(invocation(), ReaderOptions.parse(readers), request.allowed());
            return finish(offers.offer(request.paths(), limits));
        }
        List<String> toOffer = pushOrExplainFolders(request);
        if (toOffer.isEmpty()) return ExitStatus.OK;
        OfferRequest rest =
                new OfferRequest(toOffer, request.chunks(), request.chunkSize(), sha1, false, request.allowed());
        return finish(offer(agent().start(limits), rest));
    }

    private ExitStatus finish(OfferReport report) {
        output().result(RecordFields.of(report));
        return report.refused() == 0 ? ExitStatus.OK : ExitStatus.FAILED;
    }

    private OfferReport offer(AgentService agent, OfferRequest request)
            throws IOException, AgentException, InterruptedException {

        // A user who chooses the chunks wants to see their numbers.
        OfferSummary summary = new OfferSummary(output(), verbose || chunks != null || chunkSize != null);
        AgentListener printer = output().isForPerson() ? summary : new AgentReporter(output());
        OfferReport report = new Confirmation(invocation())
                .reviewed(
                        "Offer anyway?", request.allowed(), allowed -> agent.offer(request.allowing(allowed), printer));
        if (output().isForPerson()) summary.finish();
        return report;
    }

    /** Pushes the folders that a person wants pushed instead, and returns the paths that are still to be offered. */
    private List<String> pushOrExplainFolders(OfferRequest offer)
            throws IOException, AgentException, InterruptedException {
        FolderOffers folders = new FolderOffers(this);
        boolean isMeantForFiles = chunks != null || chunkSize != null || sha1;
        List<String> toOffer = new ArrayList<>();
        for (String text : offer.paths()) {
            Path path = PathNames.current().parse(text);
            boolean isFolder = Files.isDirectory(path);
            if (isFolder && !isMeantForFiles && folders.prefersPush(path)) {
                PushRequest request = PushRequest.of(path, PushCommand.target(path, null))
                        .flag(Flag.DEFAULT_NAME)
                        .allowed(offer.allowed())
                        .build();
                long startNanos = System.nanoTime();
                PushReport report = PushCommand.push(this, request, limits);
                PushLines.printResult(invocation(), request, report, Duration.ofNanos(System.nanoTime() - startNanos));
                PushLines.printGetHint(output(), request, report);
                continue;
            }
            if (isFolder) folders.explain(path);
            toOffer.add(text);
        }
        return toOffer;
    }

    /** Fails unless every operand exists. */
    private OfferRequest request() throws IOException, AgentException, InterruptedException {
        if (chunks != null && chunkSize != null) {
            throw CommandFailure.usage("--chunks cannot be combined with --chunk-size", "leave one of them out");
        }
        if (!readers.isEmpty() && (chunks != null || chunkSize != null || sha1)) {
            throw CommandFailure.usage(
                    "--chunks, --chunk-size and --sha1 do not apply to an offer with --readers", "leave them out");
        }
        if (chunks != null && chunks < 1) {
            throw CommandFailure.usage("invalid value " + chunks + " for --chunks", "give 1 or more");
        }
        Long chunkBytes = chunkSize == null ? null : (Long) Sizes.parse(chunkSize, "--chunk-size");
        List<String> paths = new ArrayList<>();
        Map<String, CommandFailure> notFound = new LinkedHashMap<>();
        for (Path file : files) {
            try {
                paths.add(find(file).toString());
            } catch (CommandFailure e) {
                notFound.put(file.toString(), e);
            }
        }
        List<String> allowed =
                allow.allowed(surroundings(), paths.stream().map(Path::of).toList());
        if (!readers.isEmpty()
                || !new RecipientQuestion(invocation(), allowed).beforeOffer(paths, List.copyOf(notFound.keySet()))) {
            FailuresAmongMany missing = new FailuresAmongMany(invocation());
            notFound.values().forEach(missing::add);
            missing.endIfAny();
        }
        return new OfferRequest(paths, chunks, chunkBytes, sha1, false, allowed);
    }

    private Path find(Path file) {
        Path here = surroundings().resolveForAgent(file);
        if (Files.exists(here)) return here;
        boolean isBareName = file.getNameCount() == 1 && !file.isAbsolute();
        if (isBareName && config().sharedFolder().isPresent()) {
            Path shared = config().sharedFolder().get().resolve(file);
            if (Files.exists(shared)) return shared;
        }
        Advice why = !isBareName || config().sharedFolder().isPresent()
                ? Advice.of("check the path")
                : Advice.of("check the name, or set the folder to look in: ").command("setdir DIR");
        throw MissingPath.failure(here, ErrorCode.FILE_NOT_FOUND, "file", why);
    }
}
