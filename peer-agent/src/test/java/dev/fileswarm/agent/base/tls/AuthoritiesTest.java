package dev.fileswarm.agent.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthoritiesTest {
    @Test
    void the_systems_store_adds_to_javas_and_a_missing_file_is_skipped(@TempDir Path folder) throws IOException {
        HeldCertificate company =
                new HeldCertificate.Builder().certificateAuthority(0).build();
        String system = Files.writeString(folder.resolve("system.pem"), company.certificatePem())
                .toString();
        String missing = folder.resolve("missing.pem").toString();

        Authorities trusted = Authorities.of(Map.of("SSL_CERT_FILE", missing), List.of(missing, system));

        assertThat(trusted.manager().getAcceptedIssuers())
                .contains(company.certificate())
                .hasSizeGreaterThan(1);
    }
}
