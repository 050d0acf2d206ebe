package dev.fileswarm.agent.sharing.s3.sdk;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import okhttp3.HttpUrl;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;

/** The endpoint, region and credentials that this machine's AWS variables and files select. */
final class AwsSettings {
    /** A provider, and the name of its source for messages. */
    record Credentials(AwsCredentialsProvider provider, String source) {}

    private static final List<String> CREDENTIAL_PROPERTIES = List.of(
            "aws_access_key_id", "role_arn", "credential_process", "sso_session", "sso_start_url", "login_session");

    private final Map<String, String> environment;
    private final ProfileFile profiles;

    AwsSettings(Map<String, String> environment) throws AgentException {
        this.environment = environment;
        try {
            this.profiles = readProfiles();
        } catch (RuntimeException e) {
            // The parser's message may quote a line of the file.
            throw invalid("the AWS config or credentials file is invalid", "check both with \"aws configure list\"");
        }
        if (variable("AWS_PROFILE").isPresent()
                && profiles.profile(profileName()).isEmpty())
            throw invalid("there is no AWS profile \"" + profileName() + "\"", "correct AWS_PROFILE");
    }

    ProfileFile profiles() {
        return profiles;
    }

    String profileName() {
        return variable("AWS_PROFILE").orElse("default");
    }

    String region() {
        return variable("AWS_REGION", "AWS_DEFAULT_REGION")
                .or(() -> property("region"))
                .orElse("us-east-1");
    }

    /** Empty for AWS itself. */
    Optional<URI> endpoint() throws AgentException {
        Optional<String> text = variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                .or(() -> property("services")
                        .flatMap(name -> profiles.getSection("services", name))
                        .flatMap(services -> services.property("s3.endpoint_url")))
                .or(() -> property("endpoint_url"));
        if (text.isEmpty()) return Optional.empty();
        HttpUrl url = HttpUrl.parse(text.get());
        if (url == null || text.get().contains("@") || url.query() != null)
            throw invalid(
                    "the S3 endpoint is invalid", "set AWS_ENDPOINT_URL to http[s]://HOST[:PORT], without a password");
        return Optional.of(url.uri());
    }

    /** The first source that is configured. The SDK's own chain skips one that fails, and would give a pod its node's role. */
    Credentials credentials() throws AgentException {
        if (variable("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY").isPresent())
            return new Credentials(StaticCredentialsProvider.create(keysOfEnvironment()), "AWS_ACCESS_KEY_ID");
        if (variable("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent())
            return new Credentials(WebIdentityTokenFileCredentialsProvider.create(), "AWS_WEB_IDENTITY_TOKEN_FILE");
        if (CREDENTIAL_PROPERTIES.stream().anyMatch(name -> property(name).isPresent())) {
            // The files are read for each request, so that rotated keys need no restart.
            return new Credentials(
                    ProfileCredentialsProvider.builder()
                            .profileFile(this::readProfiles)
                            .profileName(profileName())
                            .build(),
                    "the AWS profile \"" + profileName() + "\"");
        }
        if (variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_CREDENTIALS_FULL_URI")
                .isPresent())
            return new Credentials(ContainerCredentialsProvider.builder().build(), "the container's role");
        if (variable("AWS_EC2_METADATA_DISABLED").filter(Boolean::parseBoolean).isEmpty())
            return new Credentials(InstanceProfileCredentialsProvider.create(), "the instance's role");
        throw new AgentException(
                ErrorCode.BUCKET_CREDENTIALS, "no AWS credentials are configured", S3Errors.SET_CREDENTIALS);
    }

    private AwsCredentials keysOfEnvironment() throws AgentException {
        String id = required("AWS_ACCESS_KEY_ID");
        String secret = required("AWS_SECRET_ACCESS_KEY");
        Optional<String> token = variable("AWS_SESSION_TOKEN");
        return token.isPresent()
                ? AwsSessionCredentials.create(id, secret, token.get())
                : AwsBasicCredentials.create(id, secret);
    }

    private String required(String name) throws AgentException {
        return variable(name)
                .orElseThrow(() -> new AgentException(
                        ErrorCode.BUCKET_CREDENTIALS, name + " is not set", S3Errors.SET_CREDENTIALS));
    }

    private ProfileFile readProfiles() {
        ProfileFile.Aggregator all = ProfileFile.aggregator();
        read("AWS_SHARED_CREDENTIALS_FILE", "credentials", ProfileFile.Type.CREDENTIALS)
                .ifPresent(all::addFile);
        read("AWS_CONFIG_FILE", "config", ProfileFile.Type.CONFIGURATION).ifPresent(all::addFile);
        return all.build();
    }

    private Optional<ProfileFile> read(String variable, String usualName, ProfileFile.Type type) {
        Path file = variable(variable)
                .map(Path::of)
                .orElseGet(() -> Path.of(variable("HOME").orElse(System.getProperty("user.home")), ".aws", usualName));
        return Files.exists(file)
                ? Optional.of(ProfileFile.builder().content(file).type(type).build())
                : Optional.empty();
    }

    private Optional<String> property(String name) {
        return profiles.profile(profileName())
                .flatMap(profile -> profile.property(name))
                .filter(value -> !value.isBlank());
    }

    private Optional<String> variable(String... names) {
        return Stream.of(names)
                .map(name -> environment.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    private static AgentException invalid(String problem, String advice) {
        return new AgentException(ErrorCode.BAD_BUCKET_SETTING, problem, advice);
    }
}
