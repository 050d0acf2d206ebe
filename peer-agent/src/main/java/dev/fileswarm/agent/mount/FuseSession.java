package dev.fileswarm.agent.mount;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.platform.mounts.FuseSetup;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.mount.MountRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.cryptomator.jfuse.api.Fuse;
import org.cryptomator.jfuse.api.FuseBuilder;
import org.cryptomator.jfuse.api.FuseMountFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A folder's connection to the kernel. If the agent is killed, the folder stays mounted, and every call to it fails. */
record FuseSession(Path point, Fuse fuse) implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FuseSession.class);
    private static final Duration MAX_DETACHING = Duration.ofSeconds(5);

    /** From release 3.12 on, libfuse has ten threads unless it is told otherwise. Ten reads that wait would hold up every listing. */
    private static final Pattern WITH_THREAD_LIMIT = Pattern.compile(".*\\.so\\.3\\.(1[2-9]|[2-9]\\d)\\..*");

    static void requireSupport() throws AgentException {
        Optional<FuseSetup.Lack> lack = FuseSetup.findLack();
        if (lack.isPresent())
            throw ErrorCode.UNSUPPORTED_SYSTEM.exception(
                    "this machine cannot mount, because " + lack.get().why(),
                    Advice.of(lack.get().remedy() + "; or open the files through the gateway's WebDAV: ")
                            .command("gateway"));
    }

    static FuseSession open(MountRequest request, MountedFiles files) throws AgentException, IOException {
        Path library = FuseSetup.library().orElseThrow(() -> new IOException("libfuse 3 is no longer installed"));
        List<String> options = new ArrayList<>(List.of(
                "subtype=" + FuseSetup.SUBTYPE,
                "fsname=" + request.version().artifact(),
                FuseSetup.ownerOptions(),
                request.follows()
                        ? "auto_cache,attr_timeout=0,entry_timeout=1"
                        : "ro,kernel_cache,attr_timeout=3600,entry_timeout=3600,negative_timeout=3600"));
        if (request.allowsOthers()) options.add("allow_other");
        if (WITH_THREAD_LIMIT.matcher(library.toString()).matches()) options.add("max_threads=64");
        FuseSession session = new FuseSession(request.folder(), load(library, files, request.follows()));
        try {
            session.fuse().mount(FuseSetup.SUBTYPE, request.folder(), "-o" + String.join(",", options));
            return session;
        } catch (FuseMountFailedException | IllegalArgumentException e) {
            session.end();
            throw ErrorCode.MOUNT_FAILED.exception(
                    "the system has refused to mount " + Printable.escaped(request.path()),
                    (request.allowsOthers() ? "--allow-other needs the line user_allow_other in /etc/fuse.conf; " : "")
                            + "the agent's account must own the folder, and be able to run fusermount3;"
                            + " a container needs --cap-add SYS_ADMIN");
        }
    }

    private static Fuse load(Path library, MountedFiles files, boolean follows) throws AgentException {
        try {
            FuseBuilder builder = Fuse.builder();
            builder.setLibraryPath(library.toString());
            return builder.build(new FuseFiles(files, builder.errno(), follows));
        } catch (UnsatisfiedLinkError | UnsupportedOperationException e) {
            throw ErrorCode.UNSUPPORTED_SYSTEM.exception(
                    "cannot use " + library + ": " + e.getMessage(), "mounts need libfuse 3 on x86-64 or arm64");
        }
    }

    /** False once another program has unmounted the folder. */
    boolean isMounted() {
        return FuseSetup.mountPoints().contains(point);
    }

    /** Returns once the folder is detached. The session itself lasts while a program has a file open, and no command should wait for that. */
    @Override
    public void close() {
        Thread ending = Thread.ofPlatform().daemon().name("unmount").start(this::end);
        long deadlineNanos = System.nanoTime() + MAX_DETACHING.toNanos();
        try {
            while (!ending.join(Duration.ofMillis(50)) && isMounted() && System.nanoTime() - deadlineNanos < 0)
                log.trace("{} is still mounted", point);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void end() {
        try {
            fuse.close();
        } catch (TimeoutException e) {
            log.debug("a program still has a file of {} open", point);
        }
    }
}
