package io.quorate.backup.s3;

import java.io.IOException;
import java.nio.file.Path;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Builds the SDK's clients. They are given everything that the SDK would otherwise look for, since its search for a
 * region, credentials or defaults ends at the cloud's metadata address.
 */
final class SdkClients {
    static final int ATTEMPTS = 4;

    private SdkClients() {}

    /** The client holds nothing that needs closing; {@code http} stays the caller's. */
    static S3Client s3(S3Settings settings, SdkHttpClient http) {
        S3ClientBuilder builder = configured(S3Client.builder(), settings)
                .httpClient(http)
                .credentialsProvider(credentials(settings, http))
                .forcePathStyle(settings.isPathStyle())
                // Every store verifies Content-MD5; many refuse newer checksums in a
                // chunked body.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .addPlugin(LegacyMd5Plugin.create())
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        settings.endpoint().ifPresent(builder::endpointOverride);
        return builder.build();
    }

    private static <B extends AwsClientBuilder<B, ?>> B configured(B builder, S3Settings settings) {
        RetryStrategy retries = AwsRetryStrategy.standardRetryStrategy().toBuilder()
                .maxAttempts(ATTEMPTS)
                .retryOnException(
                        failure -> S3Failures.cause(failure, IOException.class).isPresent())
                .build();
        return builder.region(Region.of(settings.region()))
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(
                        client -> client.defaultProfileFile(noProfiles()).retryStrategy(retries));
    }

    private static ProfileFile noProfiles() {
        return ProfileFile.aggregator().build();
    }

    private static AwsCredentialsProvider credentials(S3Settings settings, SdkHttpClient http) {
        return switch (settings.credentialSource()) {
            case KEYS -> new AccessKeys(settings);
            case INSTANCE ->
                role(
                        "the machine",
                        InstanceProfileCredentialsProvider.builder()
                                .profileFile(noProfiles())
                                .build());
            case CONTAINER ->
                role("the container", ContainerCredentialsProvider.builder().build());
            case WEB_IDENTITY -> role("the web identity", webIdentity(settings, http));
        };
    }

    /** Keeps a failure to get credentials from being taken for one of the store. */
    private static AwsCredentialsProvider role(String owner, AwsCredentialsProvider provider) {
        return () -> {
            try {
                return provider.resolveCredentials();
            } catch (RuntimeException e) {
                throw new SetupException("the role of "
                        + owner
                        + " gives no credentials ("
                        + S3Failures.brief(e.getMessage())
                        + "); check the role, and the S3 setting credentials");
            }
        };
    }

    private static AwsCredentialsProvider webIdentity(S3Settings settings, SdkHttpClient http) {
        StsClientBuilder sts = configured(StsClient.builder(), settings)
                .httpClient(http)
                .credentialsProvider(AnonymousCredentialsProvider.create());
        settings.stsEndpoint().ifPresent(sts::endpointOverride);
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .roleArn(required(settings, "AWS_ROLE_ARN"))
                .webIdentityTokenFile(Path.of(required(settings, "AWS_WEB_IDENTITY_TOKEN_FILE")))
                .roleSessionName(settings.variable("AWS_ROLE_SESSION_NAME").orElse("quorate"))
                .stsClient(sts.build())
                .build();
    }

    private static String required(S3Settings settings, String variable) {
        return settings.variable(variable)
                .orElseThrow(() -> new SetupException("a web identity needs the variable " + variable));
    }
}
