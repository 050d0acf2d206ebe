package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.failure.FailuresAmongMany;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.PrivateOffers;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.offer.OfferNotice;
import dev.fileswarm.agent.service.offer.OfferReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs and reports {@code offer --readers}. */
@NullMarked
record OffersToReaders(Invocation invocation, List<String> readers, List<String> allowed) {
    /** Reviews all files first. One whose push fails then does not stop the others. */
    OfferReport offer(List<String> paths, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        FailuresAmongMany failures = new FailuresAmongMany(invocation);
        PrivateOffers offers = new PrivateOffers(invocation.agent().start(limits));
        List<String> answered = new Confirmation(invocation).reviewed("Offer anyway?", allowed, words -> {
            offers.review(
                    paths.stream().map(Path::of).filter(Files::isRegularFile).toList(), words);
            return words;
        });
        int created = 0;
        int unchanged = 0;
        for (String path : new LinkedHashSet<>(paths)) {
            try {
                PrivateOffers.Result result = new Confirmation(invocation)
                        .reviewed(
                                "Offer anyway?",
                                answered,
                                words -> offers.offer(
                                        Path.of(path), readers, words, new AgentReporter(invocation.output())));
                print(result);
                if (result.push().created()) created++;
                else unchanged++;
            } catch (AgentException e) {
                if (concernsEveryFile(e)) throw e;
                failures.add(e);
            }
        }
        failures.endIfAny();
        return new OfferReport(created, unchanged, 0);
    }

    private static boolean concernsEveryFile(AgentException failure) {
        return Stream.of(
                        ErrorCode.UNKNOWN_PEER,
                        ErrorCode.NO_KEY,
                        ErrorCode.NOT_SIGNED_IN,
                        ErrorCode.OTHER_VERSION,
                        ErrorCode.TRACKER_TOO_OLD,
                        ErrorCode.TRACKER_UNREACHABLE)
                .anyMatch(failure::is);
    }

    private void print(PrivateOffers.Result result) {
        Output output = invocation.output();
        ArtifactVersion version = result.push().version();
        OfferNotice notice = result.notice();
        output.progress("");
        if (result.push().cached() != CacheCoverage.ALL_FILES)
            output.note("served from " + Printable.escaped(result.push().servedFrom())
                    + "; keep it unchanged until its readers have it");
        output.line(
                Style.SUCCESS.of("offered "),
                Style.STRONG.of(notice.fileName()),
                Style.PLAIN.of("  " + Sizes.of(version.size())
                        + (result.isPublic() ? ", which is public already, to " : ", only to ")
                        + String.join(", ", result.readers())));
        output.line(
                Style.PLAIN.of(
                        result.notified().isEmpty()
                                ? "on their machines: "
                                : "sent to " + String.join(", ", result.notified()) + ": "),
                Style.COMMAND.of(notice.command()));

        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", notice.fileName());
        fields.put("reference", version.reference());
        fields.put("size", version.size());
        fields.put("readers", result.readers());
        fields.put("notified", result.notified());
        fields.put("getCommand", notice.command());
        output.event("offered-privately", fields);
    }
}
