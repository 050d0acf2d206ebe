package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.protocol.name.Reference;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A version and a literal path in it, such as {@code anna/docs:v3/protocols}. Only commands that read take one, so that
 * {@code rm anna/docs/file} cannot remove the artifact.
 *
 * @param path empty for the root
 */
@NullMarked
public record PathReference(Reference version, String path) {
    public static PathReference ofRoot(Reference version) {
        return new PathReference(version, "");
    }

    /** Empty unless the text is {@code OWNER/NAME[:VERSION]/} or {@code NAME:VERSION/}, and a path, which may be empty. */
    public static Optional<PathReference> tryParse(String text) {
        List<String> names = List.of(text.split("/", -1));
        int leading = names.getFirst().contains(":") ? 1 : 2;
        if (names.size() <= leading) return Optional.empty();
        List<String> path = names.stream()
                .skip(leading)
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        if (path.contains("..")) return Optional.empty();
        try {
            return Optional.of(new PathReference(
                    Reference.parse(String.join("/", names.subList(0, leading))), String.join("/", path)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The name under which a download saves it, which cannot have control characters. */
    public String name() {
        return path.isEmpty() ? version.name().value() : TreePaths.name(path).replaceAll("\\p{Cc}", "_");
    }
}
