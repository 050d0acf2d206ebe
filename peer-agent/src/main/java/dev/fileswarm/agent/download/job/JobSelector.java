package dev.fileswarm.agent.download.job;

import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.download.partial.FormerFiles;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the jobs that the arguments of a command name: by name, absolute path, artifact, or prefix of the content id. */
@NullMarked
final class JobSelector {
    private JobSelector() {}

    /** @param byDefault selects jobs by state if no name is given */
    static List<Job> select(List<Job> jobs, List<String> names, Predicate<JobState> byDefault) throws AgentException {
        if (names.isEmpty())
            return jobs.stream().filter(job -> byDefault.test(job.state())).toList();
        Set<Job> selected = new LinkedHashSet<>();
        for (String name : names) {
            List<Job> matches = matching(jobs, name);
            if (matches.isEmpty()) throw JobErrors.notFound(name);
            selected.addAll(matches);
        }
        return List.copyOf(selected);
    }

    /** What a cancellation applies to. */
    record Cancellation(List<Job> jobs, List<FormerFiles.Kept> kept) {}

    /** Like {@link #select}. A name may also match kept data whose target has no job. */
    static Cancellation forCancelling(List<Job> jobs, List<FormerFiles.Kept> kept, List<String> names)
            throws AgentException {
        Set<Path> targets = jobs.stream().map(job -> job.request().target()).collect(Collectors.toSet());
        List<FormerFiles.Kept> unlisted =
                kept.stream().filter(data -> !targets.contains(data.target())).toList();
        if (names.isEmpty()) return new Cancellation(jobs, unlisted);
        Set<Job> selectedJobs = new LinkedHashSet<>();
        Set<FormerFiles.Kept> selectedData = new LinkedHashSet<>();
        for (String name : names) {
            List<Job> matches = matching(jobs, name);
            selectedJobs.addAll(matches);
            if (!matches.isEmpty()) continue;
            List<FormerFiles.Kept> data = unlisted.stream()
                    .filter(each ->
                            matches(each.target(), each.name(), each.content().toString(), name))
                    .toList();
            if (data.isEmpty()) throw JobErrors.notFound(name);
            selectedData.addAll(data);
        }
        return new Cancellation(List.copyOf(selectedJobs), List.copyOf(selectedData));
    }

    private static List<Job> matching(List<Job> jobs, String name) {
        List<Job> matches = jobs.stream()
                .filter(job -> matches(
                        job.request().target(),
                        job.request().fileName(),
                        job.request().content(),
                        name))
                .toList();
        if (!matches.isEmpty()) return matches;
        return jobs.stream().filter(job -> isArtifact(job.request(), name)).toList();
    }

    /** Commands cannot tell {@code OWNER/NAME} from a relative path, and send it as an absolute one. */
    private static boolean isArtifact(FetchRequest request, String name) {
        return request instanceof FetchRequest.Tree wanted
                && Stream.of(wanted.tree().artifact(), wanted.tree().reference())
                        .map(Object::toString)
                        .anyMatch(text -> name.equals(text) || name.endsWith("/" + text));
    }

    private static boolean matches(Path target, String fileName, String content, String name) {
        if (PathNames.current().isAbsolute(name))
            return target.equals(Path.of(name).normalize());
        if (Spellings.of(name).contains(fileName)) return true;

        return ContentId.looksLikePrefix(name) && content.startsWith(name);
    }
}
