package dev.fileswarm.agent.sync.disk;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.sync.table.Obstacle;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Turns what a disk says about a path into an {@link Obstacle}. */
@NullMarked
public final class Obstacles {
    /** Begins the detail of a path that cannot be judged, because an ignore file above it cannot be used. */
    public static final String UNUSABLE_RULES = "cannot use ";

    private Obstacles() {}

    static Obstacle unreadable(IOException failure) {
        return Obstacle.OfDisk.UNREADABLE.with(causeOf(failure));
    }

    static Obstacle notWritable(IOException failure) {
        return isFullDisk(failure)
                ? Obstacle.OfPlan.NO_ROOM.alone()
                : Obstacle.OfPlan.NOT_WRITABLE.with(causeOf(failure));
    }

    public static boolean isFullDisk(IOException failure) {
        return StoreException.recognize(failure)
                .filter(known -> known.kind() == StoreException.Kind.DISK_FULL)
                .isPresent();
    }

    private static String causeOf(IOException failure) {
        if (failure instanceof AccessDeniedException) return "permission denied";
        String reason = failure instanceof FileSystemException ofFile ? ofFile.getReason() : failure.getMessage();
        return Objects.requireNonNullElse(reason, failure.toString());
    }

    /** Whether a link is certain to stay inside, as long as all other links do. It may go up only at its start. */
    static boolean staysInside(String path, String target) {
        List<String> names = Stream.of(target.split("/", -1))
                .filter(name -> !name.isEmpty() && !name.equals("."))
                .toList();
        long up = names.stream().takeWhile(".."::equals).count();
        return !target.startsWith("/")
                && !PathNames.current().isAbsolute(target)
                && up == names.stream().filter(".."::equals).count()
                && up <= path.chars().filter(character -> character == '/').count();
    }
}
