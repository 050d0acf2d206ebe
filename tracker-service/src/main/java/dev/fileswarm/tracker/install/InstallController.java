package dev.fileswarm.tracker.install;

import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import io.swagger.v3.oas.annotations.Hidden;
import java.io.IOException;
import java.util.List;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.Resource;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Serves the install script, the archives and their sums. These are static downloads, not part of the REST contract. */
@Hidden
@RestController
class InstallController {
    private static final Resource SCRIPT = new ClassPathResource("install/install.sh");
    private static final MediaType GZIP = new MediaType("application", "gzip");

    private final Checksums checksums = new Checksums();
    private final AgentArchives archives;

    InstallController(AgentArchives archives) {
        this.archives = archives;
    }

    @GetMapping(InstallLine.SCRIPT_PATH)
    ResponseEntity<Resource> script() {
        requireArchives();
        return ResponseEntity.ok().contentType(MediaType.TEXT_PLAIN).body(SCRIPT);
    }

    /** Lists the archives in the format of sha256sum. */
    @GetMapping("/install/SHA256SUMS")
    ResponseEntity<String> sums() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (Archive archive : requireArchives()) {
            lines.append("%s  %s\n".formatted(checksums.sha256(archive.source().file()), archive.name()));
        }
        return ResponseEntity.ok().contentType(MediaType.TEXT_PLAIN).body(lines.toString());
    }

    /** The name is only compared with those of the archives, never resolved as a path. */
    @GetMapping("/install/{name}")
    ResponseEntity<Resource> archive(@PathVariable String name) throws IOException {
        Archive archive = requireArchives().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ErrorCode.NOT_FOUND, "No such archive. /install/SHA256SUMS lists the available ones."));
        return ResponseEntity.ok()
                .contentType(GZIP)
                .body(new FileSystemResource(archive.source().file()));
    }

    private List<Archive> requireArchives() {
        List<Archive> newest = archives.newest();
        if (newest.isEmpty()) {
            throw new ProblemException(
                    ErrorCode.NOT_FOUND, "This tracker has no agent archives. Start it with --agent-archives DIR.");
        }
        return newest;
    }
}
