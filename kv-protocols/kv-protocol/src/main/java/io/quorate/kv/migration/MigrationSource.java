package io.quorate.kv.migration;

import io.quorate.kv.protocol.KvTls;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The server that a migration reads.
 *
 * @param address the address as the user typed it; the provider parses it
 * @param tls the TLS files; empty if no option asks for TLS
 * @param timeout how long to wait for each reply
 * @param flags those of the {@link MigrationProvider#flags provider's flags} that are given
 */
public record MigrationSource(
        String address,
        Optional<KvTls> tls,
        Optional<String> user,
        Optional<String> password,
        Duration timeout,
        Set<String> flags) {

    /** Whether the options give a password or a certificate. */
    public boolean hasCredentials() {
        return password.isPresent() || tls.flatMap(KvTls::certificate).isPresent();
    }

    /** Omits the password, and also the address, which may contain a password. */
    @Override
    public String toString() {
        return "MigrationSource";
    }
}
