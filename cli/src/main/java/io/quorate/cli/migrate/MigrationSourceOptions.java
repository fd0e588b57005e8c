package io.quorate.cli.migrate;

import io.quorate.cli.command.PasswordFile;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.protocol.KvTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name the source of a migration, and describe how to connect to it. */
final class MigrationSourceOptions {

    @Option(
            names = "--from",
            required = true,
            paramLabel = "ADDRESS",
            description = "The server to copy, as HOST:PORT or a URL; for etcd, also a snapshot file.")
    private String address = "";

    @Option(names = "--from-tls", description = "Uses TLS to the source, and trusts the JVM's default authorities.")
    private boolean tls;

    @Option(
            names = "--from-tls-trust",
            paramLabel = "FILE",
            description = "Uses TLS to the source, and trusts the authorities in this file.")
    private @Nullable Path trust;

    @Option(
            names = "--from-tls-certificate",
            paramLabel = "FILE",
            description = "Uses TLS to the source, and presents this certificate.")
    private @Nullable Path certificate;

    @Option(
            names = "--from-tls-key",
            paramLabel = "FILE",
            description = "The private key of that certificate, without a password.")
    private @Nullable Path key;

    @Option(names = "--from-user", paramLabel = "NAME", description = "The user at the source.")
    private @Nullable String user;

    @Option(
            names = "--from-password-file",
            paramLabel = "FILE",
            description = "The file whose first line is the password at the source.")
    private @Nullable Path passwordFile;

    MigrationSource source(Duration timeout, Set<String> flags) {
        if (user != null && passwordFile == null) {
            throw new UsageException("--from-user needs --from-password-file");
        }
        if ((certificate == null) != (key == null)) {
            throw new UsageException("--from-tls-certificate and --from-tls-key need each other");
        }
        KvTls files = new KvTls(Optional.ofNullable(certificate), Optional.ofNullable(key), Optional.ofNullable(trust));
        return new MigrationSource(
                address,
                tls || trust != null || certificate != null ? Optional.of(files) : Optional.empty(),
                Optional.ofNullable(user),
                Optional.ofNullable(passwordFile).map(file -> PasswordFile.read("--from-password-file", file)),
                timeout,
                flags);
    }
}
