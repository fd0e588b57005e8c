package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.CertificateValidity;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The parsed settings that all transports between processes share.
 *
 * @param bind the host on which to listen; empty for the one in the node's address
 * @param insecure whether to listen beyond this machine without TLS
 * @param tls the TLS files, if TLS is on
 * @param tlsHostName whether a peer's certificate must also name the host in its address
 * @param tlsReloadNanos how often to check for changed TLS files
 * @param compression the name of the codec; {@code none} for none
 * @param connectTimeoutNanos the longest time for a connection attempt with its handshake
 * @param keepaliveNanos the interval between keep-alives
 * @param keepaliveTimeoutNanos the longest silence before a connection is closed
 * @param reconnectMinNanos the first wait before connecting again
 * @param reconnectMaxNanos the longest such wait
 * @param batchBytesMax the size limit of a batch; a single envelope may exceed it
 */
public record NetSettings(
        String bind,
        boolean insecure,
        Optional<TlsFiles> tls,
        boolean tlsHostName,
        long tlsReloadNanos,
        String compression,
        long connectTimeoutNanos,
        long keepaliveNanos,
        long keepaliveTimeoutNanos,
        long reconnectMinNanos,
        long reconnectMaxNanos,
        int batchBytesMax) {

    /** The largest value of {@code batch_bytes_max}. */
    public static final int BATCH_BYTES_MAX = 4 << 20;

    static final String BIND = "bind";
    static final String INSECURE = "insecure";
    static final String TLS_CERTIFICATE = "tls_certificate";
    static final String TLS_KEY = "tls_key";
    static final String TLS_TRUST = "tls_trust";
    static final String TLS_HOST_NAME = "tls_host_name";
    static final String TLS_RELOAD = "tls_reload";
    static final String COMPRESSION = "compression";
    static final String CONNECT_TIMEOUT = "connect_timeout";
    static final String KEEPALIVE = "keepalive";
    static final String KEEPALIVE_TIMEOUT = "keepalive_timeout";
    static final String RECONNECT_MIN = "reconnect_min";
    static final String RECONNECT_MAX = "reconnect_max";
    static final String BATCH_BYTES = "batch_bytes_max";
    static final String TRANSFER_RATE = "transfer_bytes_per_second";

    /** Below this rate, a transfer would time out between two chunks. */
    private static final long TRANSFER_RATE_MIN = 64 << 10;

    /** The name for no compression. */
    private static final String NONE = "none";

    /**
     * The shared settings, for a provider to declare.
     *
     * @param codecs the supported compression codecs, the best first; the default is {@code none}
     */
    public static List<Setting> settings(String... codecs) {
        String[] choices = new String[codecs.length + 1];
        choices[0] = NONE;
        System.arraycopy(codecs, 0, choices, 1, codecs.length);
        return List.of(
                Setting.text(
                        BIND,
                        "",
                        "The host on which to listen, such as 0.0.0.0; if empty, the one in the" + " node's address."),
                Setting.bool(
                        INSECURE,
                        false,
                        "Allows listening beyond this machine without TLS: everybody who"
                                + " reaches the port can then act as a node."),
                Setting.path(
                        TLS_CERTIFICATE,
                        "",
                        "The PEM or DER file with this node's certificate chain; {node} stands for its"
                                + " number. The certificate names the node by the URI"
                                + " quorate://CLUSTER/node/ID. With tls_key and tls_trust, it"
                                + " turns TLS on in both directions."),
                Setting.path(TLS_KEY, "", "The PEM or DER file with its private key, without a password."),
                Setting.path(
                        TLS_TRUST,
                        "",
                        "The PEM or DER file with the authorities that sign the" + " certificates of nodes."),
                Setting.bool(
                        TLS_HOST_NAME, true, "Whether a peer's certificate must also name the host in its address."),
                millis(TLS_RELOAD, 10_000, 100, 3_600_000, "How often to check for new TLS files."),
                Setting.choice(COMPRESSION, "How to compress batches of envelopes.", choices),
                millis(CONNECT_TIMEOUT, 3_000, 100, 60_000, "How long a connection and its handshake may take."),
                millis(
                        KEEPALIVE,
                        1_000,
                        20,
                        Greeting.KEEPALIVE_MILLIS_MAX,
                        "How often to send a keep-alive to a peer."),
                millis(
                        KEEPALIVE_TIMEOUT,
                        5_000,
                        100,
                        600_000,
                        "How long a peer may be silent before the connection is closed."),
                millis(
                        RECONNECT_MIN,
                        50,
                        1,
                        60_000,
                        "The first wait before reconnecting. It doubles with each"
                                + " failure, and is randomly shortened by up to half."),
                millis(RECONNECT_MAX, 2_000, 10, 600_000, "The longest wait before connecting again."),
                Setting.size(
                        BATCH_BYTES,
                        32 << 10,
                        1 << 10,
                        BATCH_BYTES_MAX,
                        "How many bytes of envelopes one write has, unless one envelope is" + " larger."),
                Setting.size(
                        TRANSFER_RATE,
                        0,
                        0,
                        1L << 40,
                        "The most that a node sends of snapshots in a second, and the most that it receives, for all its groups together; at least 64 KiB. With 0, transfers take what the link has left."));
    }

    private static Setting millis(String key, long value, long min, long max, String description) {
        return Setting.duration(
                key, Duration.ofMillis(value), Duration.ofMillis(min), Duration.ofMillis(max), description);
    }

    /**
     * Reads the settings of the node {@code self}.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if they contradict each other
     */
    public static NetSettings of(Settings settings, NodeId self) {
        SettingProblem.refuse(problems(settings));
        return new NetSettings(
                settings.text(BIND),
                settings.bool(INSECURE),
                tls(settings, self),
                settings.bool(TLS_HOST_NAME),
                nanos(settings, TLS_RELOAD),
                settings.text(COMPRESSION),
                nanos(settings, CONNECT_TIMEOUT),
                nanos(settings, KEEPALIVE),
                nanos(settings, KEEPALIVE_TIMEOUT),
                nanos(settings, RECONNECT_MIN),
                nanos(settings, RECONNECT_MAX),
                Math.toIntExact(settings.size(BATCH_BYTES)));
    }

    /** Finds settings that contradict each other. */
    public static List<SettingProblem> problems(Settings settings) {
        List<SettingProblem> problems = new ArrayList<>();
        List<String> files = List.of(TLS_CERTIFICATE, TLS_KEY, TLS_TRUST);
        if (usesTls(settings)) {
            for (String key : files) {
                if (settings.text(key).isEmpty()) {
                    problems.add(
                            new SettingProblem(key, "is missing: TLS takes all three of " + String.join(", ", files)));
                }
            }
        }
        ordered(settings, KEEPALIVE, 2, KEEPALIVE_TIMEOUT, "at least twice").ifPresent(problems::add);
        ordered(settings, RECONNECT_MIN, 1, RECONNECT_MAX, "at least").ifPresent(problems::add);
        long rate = transferRate(settings);
        if (rate > 0 && rate < TRANSFER_RATE_MIN) {
            problems.add(new SettingProblem(TRANSFER_RATE, "must be at least 64KiB, or 0 for no limit"));
        }
        return problems;
    }

    /** Finds TLS files that the node {@code self} cannot read or use. */
    public static List<SettingProblem> fileProblems(Settings settings, ClusterId cluster, NodeId self) {
        if (!problems(settings).isEmpty()) {
            return List.of();
        }
        return tls(settings, self)
                .map(files -> files.problems(new CertificateIdentity(cluster, self)))
                .orElse(List.of());
    }

    /** The certificates and authorities of the node {@code self}; empty if it cannot use its files. */
    public static List<CertificateValidity> certificates(Settings settings, ClusterId cluster, NodeId self) {
        if (!problems(settings).isEmpty()
                || !fileProblems(settings, cluster, self).isEmpty()) {
            return List.of();
        }
        return tls(settings, self)
                .map(files -> files.validity(files.read(new CertificateIdentity(cluster, self))))
                .orElse(List.of());
    }

    static long transferRate(Settings settings) {
        return settings.size(TRANSFER_RATE);
    }

    /** Whether to compress batches. */
    public boolean compresses() {
        return !compression.equals(NONE);
    }

    /** Whether the settings ask for batches that are compressed with Zstandard. */
    public static boolean usesZstd(Settings settings) {
        return settings.text(COMPRESSION).equals("zstd");
    }

    /** Whether the settings name any file for TLS. */
    public static boolean usesTls(Settings settings) {
        return !settings.text(TLS_CERTIFICATE).isEmpty()
                || !settings.text(TLS_KEY).isEmpty()
                || !settings.text(TLS_TRUST).isEmpty();
    }

    private static Optional<TlsFiles> tls(Settings settings, NodeId self) {
        return usesTls(settings)
                ? Optional.of(new TlsFiles(
                        path(settings, TLS_CERTIFICATE, self),
                        path(settings, TLS_KEY, self),
                        path(settings, TLS_TRUST, self)))
                : Optional.empty();
    }

    private static Path path(Settings settings, String key, NodeId self) {
        return Path.of(settings.text(key).replace("{node}", self.toString()));
    }

    private static long nanos(Settings settings, String key) {
        return settings.duration(key).toNanos();
    }

    private static Optional<SettingProblem> ordered(
            Settings settings, String low, int times, String high, String relation) {
        Duration actual = settings.duration(high);
        return actual.compareTo(settings.duration(low).multipliedBy(times)) >= 0
                ? Optional.empty()
                : Optional.of(SettingProblem.ofDuration(settings, high, relation + " " + low));
    }
}
