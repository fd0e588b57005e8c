package io.quorate.client;

import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.ClusterId;
import io.quorate.api.SubmitLimits;
import io.quorate.api.internal.TypedText;
import io.quorate.calls.Endpoints;
import io.quorate.client.group.ClientHost;
import io.quorate.client.grpc.Credentials;
import io.quorate.client.grpc.GrpcHost;
import io.quorate.client.grpc.Libraries;
import io.quorate.support.Reloadable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Configures a {@link RemoteClient}. Its methods throw {@link IllegalArgumentException} for a value that cannot be
 * used. Not thread-safe.
 */
public final class RemoteClientBuilder {

    /**
     * The default limit of calls in {@link #pendingMax}. Internal.
     *
     * @hidden
     */
    public static final int PENDING_CALLS_DEFAULT = 100_000;

    /**
     * The default limit of bytes in {@link #pendingMax}. Internal.
     *
     * @hidden
     */
    public static final long PENDING_BYTES_DEFAULT = 64 << 20;

    private static final Duration TIMEOUT_MAX = Duration.ofDays(1);

    private final List<String> endpoints;
    private Duration timeout = SubmitLimits.DEFAULT.timeout();
    private String cluster = "";
    private int callsMax = PENDING_CALLS_DEFAULT;
    private long bytesMax = PENDING_BYTES_DEFAULT;
    private Optional<TlsFiles> tls = Optional.empty();
    private Optional<Reloadable<String>> token = Optional.empty();
    private boolean allowsPlainTokens;

    RemoteClientBuilder(List<String> endpoints) {
        this.endpoints = endpoints.stream().map(TypedText::stripped).distinct().toList();
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint is given");
        }
        for (String endpoint : this.endpoints) {
            if (!Endpoints.isOne(endpoint)) {
                throw new IllegalArgumentException(
                        "endpoint '" + endpoint + "' is not host:port, such as localhost:7300");
            }
        }
    }

    /**
     * Calls only a cluster with this name, as its replicas' builders give it. By default, the client chooses the
     * cluster that most of its endpoints belong to. Either way, it stays with the cluster that it has found.
     */
    public RemoteClientBuilder cluster(String name) {
        cluster = new ClusterId(name).name();
        return this;
    }

    /**
     * How long a call may take with all its retries, and a feed may find no replica; 10 s by default. A replica that
     * does not answer within a quarter of it, and at least a second, is left for another.
     */
    public RemoteClientBuilder timeout(Duration newTimeout) {
        if (newTimeout.compareTo(Duration.ofMillis(1)) < 0 || newTimeout.compareTo(TIMEOUT_MAX) > 0) {
            throw new IllegalArgumentException("the timeout must be from 1 ms to a day: " + newTimeout);
        }
        timeout = newTimeout;
        return this;
    }

    /**
     * Limits the calls that have not completed, and the size of their commands and arguments; to 100,000 and 64 MiB by
     * default. Further calls fail with {@link io.quorate.api.ConsensusError.Overloaded}.
     */
    public RemoteClientBuilder pendingMax(int calls, long bytes) {
        if (calls < 1 || bytes < 1) {
            throw new IllegalArgumentException("the limits must be positive: " + calls + " calls, " + bytes + " bytes");
        }
        callsMax = calls;
        bytesMax = bytes;
        return this;
    }

    /** Uses TLS, and trusts the authorities that this Java trusts, unless others are given. */
    public RemoteClientBuilder tls() {
        tls = Optional.of(files());
        return this;
    }

    /** Uses TLS, and trusts only the authorities in this file, in PEM or DER format. */
    public RemoteClientBuilder tls(Path authorities) {
        tls = Optional.of(new TlsFiles(files().certificate(), files().key(), Optional.of(authorities)));
        return this;
    }

    /** Uses TLS, and identifies the client by this certificate and its key, which has no password. */
    public RemoteClientBuilder certificate(Path certificate, Path key) {
        tls = Optional.of(new TlsFiles(Optional.of(certificate), Optional.of(key), files().trust()));
        return this;
    }

    private TlsFiles files() {
        return tls.orElseGet(() -> new TlsFiles(Optional.empty(), Optional.empty(), Optional.empty()));
    }

    /** Identifies the client by a token. It travels to other machines only over TLS. */
    public RemoteClientBuilder token(String secret) {
        token = Optional.of(Credentials.fixedToken(secret));
        return this;
    }

    /** As {@link #token}, from a file. The client notices within seconds if this file, or one of TLS, is replaced. */
    public RemoteClientBuilder tokenFile(Path file) {
        token = Optional.of(Credentials.tokenIn(file));
        return this;
    }

    /** Lets the token travel without TLS, where anyone on the network path can read it. */
    public RemoteClientBuilder allowPlainTokens() {
        allowsPlainTokens = true;
        return this;
    }

    /**
     * Creates the client. It does not wait for a replica, so it also succeeds while all are down.
     *
     * @throws IllegalArgumentException if a file cannot be used, or the token would travel to another machine as plain
     *     text
     * @throws io.quorate.api.ConsensusException if the application's gRPC, Netty or Protobuf is too old
     */
    public RemoteClient connect() {
        Libraries.check(tls.isPresent());
        Credentials credentials = new Credentials(tls.map(TlsFiles::load), token, allowsPlainTokens);
        for (String endpoint : endpoints) {
            credentials.problemAt(endpoint).ifPresent(problem -> {
                throw new IllegalArgumentException(problem);
            });
        }
        return connectOn(new GrpcHost(credentials));
    }

    /**
     * Creates the client on other threads and connections than its own. Internal.
     *
     * @hidden
     */
    public RemoteClient connectOn(ClientHost host) {
        return new RemoteClient(host, endpoints, cluster, timeout, new OpenCalls(callsMax, bytesMax));
    }
}
