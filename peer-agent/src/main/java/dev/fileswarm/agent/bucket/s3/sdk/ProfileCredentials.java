package dev.fileswarm.agent.bucket.s3.sdk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.platform.process.Programs;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * The credentials of a profile. The files are read for each request, so that rotated keys need no restart. Thread-safe.
 *
 * <p>The SDK's {@code ProfileCredentialsProvider} (2.61) differs from the AWS command line in cases that {@code AwsConfigurationTest}
 * requires. It reaches STS with a client of its own, which ignores {@code ca_bundle}. It prefers {@code credential_process} to the keys in
 * {@code credentials}, gives those keys a session token from {@code config}, and refuses a profile that is its own {@code source_profile}.
 */
final class ProfileCredentials implements AwsCredentialsProvider {
    private static final List<String> PROPERTIES = List.of(
            "aws_access_key_id", "role_arn", "credential_process", "sso_session", "sso_start_url", "login_session");

    private record Resolved(ProfileFile files, AwsCredentialsProvider provider) {}

    private final AwsSettings settings;
    private final Roles roles;
    private final SingleSignOn signOn;

    @GuardedBy("this")
    private @Nullable Resolved resolved;

    ProfileCredentials(AwsSettings settings, Roles roles, SingleSignOn signOn) {
        this.settings = settings;
        this.roles = roles;
        this.signOn = signOn;
    }

    static boolean areConfigured(AwsSettings settings) {
        return PROPERTIES.stream().anyMatch(name -> settings.property(name).isPresent());
    }

    /** Whether the profile assumes a role with other credentials. The AWS command line prefers that to a web identity. */
    static boolean assumesRole(AwsSettings settings) {
        return settings.property("role_arn").isPresent()
                && settings.property("source_profile")
                        .or(() -> settings.property("credential_source"))
                        .isPresent();
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return providerOf(settings.readProfiles()).resolveCredentials();
    }

    private synchronized AwsCredentialsProvider providerOf(ProfileFile files) {
        if (resolved == null || !resolved.files().equals(files))
            resolved = new Resolved(files, resolve(files, settings.profileName(), new HashSet<>()));
        return resolved.provider();
    }

    private AwsCredentialsProvider resolve(ProfileFile files, String name, Set<String> visited) {
        Profile profile = files.profile(name).orElseThrow(() -> invalid("there is no AWS profile \"" + name + "\""));
        // The keys of a source profile come before its role, so a profile can be its own source.
        if (!visited.isEmpty() && has(profile, "aws_access_key_id")) return withoutRole(files, profile);
        if (!visited.add(name)) throw invalid("source_profile leads to \"" + name + "\" in a loop");
        return has(profile, "role_arn") ? role(files, profile, visited) : withoutRole(files, profile);
    }

    /** Follows the AWS command line: keys in the credentials file come before a program, and keys in the config file after it. */
    private AwsCredentialsProvider withoutRole(ProfileFile files, Profile profile) {
        if (has(profile, "sso_account_id"))
            return signOn.provider(account(files, profile), awsCommand(profile, "sso login"));
        Optional<Profile> stored = settings.readCredentialsFile().flatMap(file -> file.profile(profile.name()));
        if (stored.isPresent() && has(stored.get(), "aws_access_key_id")) return keys(stored.get());
        if (has(profile, "login_session")) return awsCommand(profile, "login");
        if (has(profile, "credential_process"))
            return program(
                    required(profile, "credential_process"),
                    "its credential_process fails, or prints no credentials",
                    "run it to see why");
        return keys(profile);
    }

    private AwsCredentialsProvider role(ProfileFile files, Profile profile, Set<String> visited) {
        String role = required(profile, "role_arn");
        if (has(profile, "web_identity_token_file"))
            return roles.withWebIdentity(
                    role, profile.property("role_session_name"), required(profile, "web_identity_token_file"));
        if (has(profile, "mfa_serial")) return awsCommand(profile, "sts get-caller-identity");
        AwsCredentialsProvider source =
                switch (profile.property("credential_source").orElse("").toLowerCase(Locale.ROOT)) {
                    case "" -> resolve(files, required(profile, "source_profile"), visited);
                    case "ecscontainer" ->
                        ContainerCredentialsProvider.builder().build();
                    case "ec2instancemetadata" -> InstanceProfileCredentialsProvider.create();
                    // Keys in the environment come before any profile, so there are none.
                    case "environment" ->
                        throw new CredentialException("AWS_ACCESS_KEY_ID is not set", CredentialSource.ADVICE);
                    default -> throw invalid("its credential_source is unknown");
                };
        return roles.withCredentials(role, profile, source);
    }

    private static SingleSignOn.Account account(ProfileFile files, Profile profile) {
        Optional<String> session = profile.property("sso_session");
        Profile portal = session.map(name -> files.getSection("sso-session", name)
                        .orElseThrow(() -> invalid("there is no sso-session \"" + name + "\"")))
                .orElse(profile);
        return new SingleSignOn.Account(
                session.orElseGet(() -> required(profile, "sso_start_url")),
                required(portal, "sso_region"),
                required(profile, "sso_account_id"),
                required(profile, "sso_role_name"));
    }

    /** Asks the AWS command line, which owns interactive logins and renews them. */
    private AwsCredentialsProvider awsCommand(Profile profile, String loginCommand) {
        String option = " --profile " + ShellWord.of(profile.name());
        String path = settings.variable("PATH")
                .map(folders -> "PATH=" + ShellWord.of(folders) + " ")
                .orElse("");
        return program(
                path + "aws configure export-credentials" + option + " <"
                        + Programs.current().nullDevice(),
                "there is no valid login, and the aws command cannot renew one",
                "log in with: aws " + loginCommand + option);
    }

    private static AwsCredentialsProvider program(String command, String problem, String advice) {
        AwsCredentialsProvider process = ProcessCredentialsProvider.builder()
                .command(Programs.current().shell(command))
                .build();
        return () -> {
            try {
                return process.resolveCredentials();
            } catch (RuntimeException e) {
                throw new CredentialException(problem, advice); // the SDK's message may quote the program's output
            }
        };
    }

    private static AwsCredentialsProvider keys(Profile profile) {
        return CredentialSource.keys(
                required(profile, "aws_access_key_id"),
                required(profile, "aws_secret_access_key"),
                profile.property("aws_session_token").filter(token -> !token.isBlank()));
    }

    private static boolean has(Profile profile, String property) {
        return !profile.property(property).orElse("").isBlank();
    }

    private static String required(Profile profile, String property) {
        if (!has(profile, property)) throw invalid("\"" + profile.name() + "\" lacks " + property);
        return profile.property(property).orElseThrow();
    }

    private static CredentialException invalid(String problem) {
        return new CredentialException(problem, "correct the AWS config or credentials file");
    }
}
