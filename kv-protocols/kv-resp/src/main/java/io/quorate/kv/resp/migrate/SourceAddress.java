package io.quorate.kv.resp.migrate;

import io.quorate.api.HostPort;
import io.quorate.kv.migration.MigrationSource;
import io.quorate.kv.protocol.KvTls;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the source is, and how to connect to it.
 *
 * @param credentials the arguments of AUTH; empty if there is no password
 * @param database the only database to copy; empty for all
 */
record SourceAddress(
        HostPort server, Optional<KvTls> tls, List<String> credentials, OptionalInt database, Duration timeout) {

    private static final int PORT_DEFAULT = 6379;
    private static final Pattern URL = Pattern.compile("(redis(?<tls>s)?://)?(((?<user>[^:@]*):)?(?<password>.*)@)?"
            + "(?<host>\\[[^]]+]|[^:/@]+)(:(?<port>\\d+))?(/(?<database>\\d{1,9})?)?");

    /** Parses {@code --from}. Separate options override the corresponding parts of a URL. */
    static SourceAddress of(MigrationSource source) {
        Matcher url = URL.matcher(source.address());
        String server = url.matches()
                ? url.group("host") + ":" + Objects.requireNonNullElse(url.group("port"), "" + PORT_DEFAULT)
                : "";
        if (HostPort.problem(server).isPresent()) {
            throw new IllegalArgumentException(
                    "--from must be HOST:PORT, or redis://[USER:PASSWORD@]HOST[:PORT][/DATABASE] with rediss:// for TLS");
        }
        Optional<String> user = source.user().or(() -> decoded(url.group("user")));
        Optional<String> password = source.password().or(() -> decoded(url.group("password")));
        KvTls usualTrust = new KvTls(Optional.empty(), Optional.empty(), Optional.empty());
        String database = url.group("database");
        return new SourceAddress(
                HostPort.parse(server),
                url.group("tls") == null ? source.tls() : source.tls().or(() -> Optional.of(usualTrust)),
                password.isEmpty()
                        ? List.of()
                        : Stream.concat(user.stream(), password.stream()).toList(),
                database == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(database)),
                source.timeout());
    }

    private static Optional<String> decoded(@Nullable String part) {
        return Optional.ofNullable(part)
                .filter(text -> !text.isEmpty())
                .map(text -> URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    boolean hasCredentials() {
        return !credentials.isEmpty() || tls.flatMap(KvTls::certificate).isPresent();
    }

    /** Describes the address, without the password. */
    @Override
    public String toString() {
        return server.toString();
    }
}
