package dev.fileswarm.agent.sharing.download.job;

import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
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
            List<Job> matches =
                    jobs.stream().filter(job -> matches(job.request(), name)).toList();
            if (matches.isEmpty())
                matches = jobs.stream()
                        .filter(job -> isArtifact(job.request(), name))
                        .toList();
            if (matches.isEmpty()) throw JobErrors.notFound(name);
            selected.addAll(matches);
        }
        return List.copyOf(selected);
    }

    /** Commands cannot tell {@code OWNER/NAME} from a relative path, and send it as an absolute one. */
    private static boolean isArtifact(FetchRequest request, String name) {
        return request instanceof FetchRequest.Tree wanted
                && Stream.of(wanted.tree().artifact(), wanted.tree().reference())
                        .anyMatch(text -> name.equals(text) || name.endsWith("/" + text));
    }

    private static boolean matches(FetchRequest request, String name) {
        if (name.startsWith("/")) return request.target().equals(Path.of(name).normalize());
        if (Spellings.of(name).contains(request.fileName())) return true;

        return ContentId.looksLikePrefix(name) && request.content().startsWith(name);
    }
}
