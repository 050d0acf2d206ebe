package dev.fileswarm.agent.bucket.s3.sdk;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.SavedText;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;

/** Assumes and renews roles at STS, with the same transport, region and rules for the endpoint as S3. */
final class Roles {
    private static final String DEFAULT_SESSION = "fileswarm";

    private final AwsSettings settings;
    private final Optional<URI> endpoint;
    private final OkHttpTransport transport;
    private final Redactor redactor;

    Roles(AwsSettings settings, OkHttpTransport transport, Redactor redactor) throws AgentException {
        this.settings = settings;
        this.endpoint = settings.endpoint("sts");
        this.transport = transport;
        this.redactor = redactor;
    }

    /** Reads the token again for each renewal, because the kubelet rotates it. */
    AwsCredentialsProvider withWebIdentity(String role, Optional<String> session, String tokenFile) {
        return StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
                .stsClient(client(AnonymousCredentialsProvider.create()))
                .refreshRequest(() -> AssumeRoleWithWebIdentityRequest.builder()
                        .roleArn(role)
                        .roleSessionName(session.orElse(DEFAULT_SESSION))
                        .webIdentityToken(readToken(settings.path(tokenFile)))
                        .build())
                .build();
    }

    AwsCredentialsProvider withCredentials(String role, Profile profile, AwsCredentialsProvider source) {
        return StsAssumeRoleCredentialsProvider.builder()
                .stsClient(client(redactor.watching(source)))
                .refreshRequest(request -> request.roleArn(role)
                        .roleSessionName(profile.property("role_session_name").orElse(DEFAULT_SESSION))
                        .externalId(profile.property("external_id").orElse(null))
                        .durationSeconds(profile.property("duration_seconds")
                                .map(Integer::valueOf)
                                .orElse(null)))
                .build();
    }

    private String readToken(Path file) {
        try {
            String token = new SavedText(
                            SavedText.read(Files.newInputStream(file), SavedText.MAX_BYTES), StandardCharsets.UTF_8)
                    .lenient()
                    .strip();
            redactor.add(token);
            return token;
        } catch (IOException e) {
            throw new CredentialException(
                    "cannot read the token in " + file,
                    "check that it exists, has at most 4 MiB, and that this account may read it");
        }
    }

    private StsClient client(AwsCredentialsProvider credentials) {
        StsClientBuilder builder = StsClient.builder()
                .httpClient(transport)
                .credentialsProvider(credentials)
                .region(Region.of(settings.region()))
                .overrideConfiguration(settings.clientConfiguration());
        endpoint.ifPresent(builder::endpointOverride);
        return builder.build();
    }
}
