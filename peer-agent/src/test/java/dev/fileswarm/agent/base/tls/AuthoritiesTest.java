package dev.fileswarm.agent.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    /** The trust settings are what {@code openssl x509 -trustout} appends to a certificate. */
    @ParameterizedTest
    @CsvSource({
        "no settings, '', true",
        "-setalias a, 30030c0161, true",
        "-addtrust serverAuth, 300c300a06082b06010505070301, true",
        "-addtrust anyExtendedKeyUsage, 300830060604551d2500, true",
        "-addreject emailProtection, 300ca00a06082b06010505070304, true",
        "-addtrust emailProtection, 300c300a06082b06010505070304, false",
        "-addreject serverAuth, 300ca00a06082b06010505070301, false"
    })
    void a_bundle_may_have_keys_comments_and_trust_settings(
            String option, String settings, boolean isTrusted, @TempDir Path folder) throws Exception {
        HeldCertificate plain =
                new HeldCertificate.Builder().certificateAuthority(0).build();
        HeldCertificate marked =
                new HeldCertificate.Builder().certificateAuthority(0).build();
        HexFormat hex = HexFormat.of();
        String block = Base64.getMimeEncoder()
                .encodeToString(hex.parseHex(hex.formatHex(marked.certificate().getEncoded()) + settings));
        String file = Files.writeString(
                        folder.resolve("bundle.pem"),
                        plain.privateKeyPkcs8Pem() + "# Zürich\n-----BEGIN TRUSTED CERTIFICATE-----\r\n" + block
                                + "\r\n-----END TRUSTED CERTIFICATE-----\r\n" + plain.certificatePem() + "the end")
                .toString();

        for (Authorities trusted :
                List.of(Authorities.only(file), Authorities.of(Map.of("SSL_CERT_FILE", file), List.of()))) {
            var issuers = List.of(trusted.manager().getAcceptedIssuers());
            assertThat(issuers).contains(plain.certificate());
            assertThat(issuers.contains(marked.certificate())).as(option).isEqualTo(isTrusted);
        }
    }

    @Test
    void a_binary_certificate_is_read(@TempDir Path folder) throws Exception {
        var company =
                new HeldCertificate.Builder().certificateAuthority(0).build().certificate();
        Path file = Files.write(folder.resolve("company.der"), company.getEncoded());

        assertThat(Authorities.only(file.toString()).manager().getAcceptedIssuers())
                .containsExactly(company);
    }
}
