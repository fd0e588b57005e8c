package io.quorate.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** The access key that the settings or the environment give. Reads its files for each request. */
final class AccessKeys implements AwsCredentialsProvider {
    private static final int FILE_BYTES_MAX = 4096;

    private final S3Settings settings;

    AccessKeys(S3Settings settings) {
        this.settings = settings;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return settings.secretFile().map(this::fromFile).orElseGet(this::fromEnvironment);
    }

    private AwsCredentials fromFile(Path file) {
        List<String> lines = linesOf(file, "secret_key_file");
        return switch (lines.size()) {
            case 1 -> AwsBasicCredentials.create(keyId(), lines.get(0));
            case 2 -> AwsBasicCredentials.create(lines.get(0), lines.get(1));
            default ->
                throw new SetupException(
                        file + " must have the secret key alone, or the key's ID and the secret on two lines");
        };
    }

    private static List<String> linesOf(Path file, String setting) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(FILE_BYTES_MAX), UTF_8)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (IOException e) {
            throw new SetupException(file + " is not there or cannot be read; check the S3 setting " + setting);
        }
    }

    private AwsCredentials fromEnvironment() {
        String secret = settings.variable("AWS_SECRET_ACCESS_KEY")
                .orElseThrow(
                        () -> new SetupException(
                                "there is no secret key; give the S3 setting secret_key_file or AWS_SECRET_ACCESS_KEY, or choose a role with the S3 setting credentials"));
        Optional<String> token = settings.variable("AWS_SESSION_TOKEN");
        return token.isPresent()
                ? AwsSessionCredentials.create(keyId(), secret, token.get())
                : AwsBasicCredentials.create(keyId(), secret);
    }

    private String keyId() {
        return settings.keyIdFile()
                .map(AccessKeys::keyIdIn)
                .or(settings::keyId)
                .orElseThrow(() -> new SetupException(
                        "the access key has no ID; give the S3 setting access_key_id or AWS_ACCESS_KEY_ID"));
    }

    private static String keyIdIn(Path file) {
        List<String> lines = linesOf(file, "access_key_id_file");
        if (lines.size() != 1) {
            throw new SetupException(file + " must have the ID of the access key alone");
        }
        return lines.get(0);
    }
}
