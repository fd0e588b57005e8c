package io.quorate.cli.command;

import io.quorate.admin.status.CommandOptions;
import io.quorate.api.HostPort;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.protocol.KvTls;
import io.quorate.support.ThreadSet;
import io.quorate.support.net.AddressRace;
import io.quorate.support.net.BlockingSockets;
import io.quorate.support.net.HostLookups;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/** Finds out why no node has answered, by probing each endpoint over TCP and TLS. */
final class ConnectionDiagnosis {

    private static final int CONNECT_MILLIS = 1_000;
    private static final int HANDSHAKE_MILLIS = 500;

    private static final KvTls DEFAULT_TRUST = new KvTls(Optional.empty(), Optional.empty(), Optional.empty());
    private static final Executor PROBES = BackgroundTasks.named("probe");

    private static final HostLookups LOOKUPS = HostLookups.ofClients();

    private final KvClientConfig config;
    private final Map<Cause, List<String>> endpoints = new EnumMap<>(Cause.class);

    /** The reasons why a node does not answer; those that the user can fix at once come first. */
    private enum Cause {
        SPEAKS_TLS,
        SPEAKS_NO_TLS,
        UNTRUSTED,
        REFUSED,
        UNKNOWN_HOST,
        NO_LOOKUP,
        UNREACHABLE,
        SLOW
    }

    /** Probes all endpoints in parallel, and blocks until each has a result. */
    ConnectionDiagnosis(KvClientConfig config) {
        this.config = config;
        Map<String, CompletableFuture<Cause>> causes = new LinkedHashMap<>();
        for (String endpoint : config.endpoints()) {
            causes.put(endpoint, CompletableFuture.supplyAsync(() -> cause(endpoint), PROBES));
        }
        causes.forEach((endpoint, cause) -> endpoints
                .computeIfAbsent(cause.join(), each -> new ArrayList<>())
                .add(endpoint));
    }

    /** The problem, in one line. */
    String reason() {
        List<String> parts = new ArrayList<>();
        endpoints.forEach((cause, nodes) -> parts.add(text(cause, nodes)));
        return String.join("; ", parts);
    }

    private String text(Cause cause, List<String> nodes) {
        String all = String.join(", ", nodes);
        return switch (cause) {
            case SPEAKS_TLS -> all + " takes only TLS";
            case SPEAKS_NO_TLS -> all + " does not speak TLS";
            case UNTRUSTED -> "no trusted connection to " + all;
            case REFUSED -> "no server at " + all + " (connection refused)";
            case UNKNOWN_HOST -> "unknown host: " + all;
            case NO_LOOKUP -> "no answer from the name server for " + all;
            case UNREACHABLE -> "no connection to " + all;
            case SLOW -> "no answer within " + seconds(config) + " s from " + all;
        };
    }

    private static long seconds(KvClientConfig config) {
        return Math.max(1, Math.round(config.timeout().toMillis() / 1e3));
    }

    /**
     * What the user can do about the first {@link Cause} found, in the order of that enum.
     *
     * @param startable whether {@code quorate up} can start the cluster
     */
    String advice(boolean startable, CommandOptions options) {
        return switch (endpoints.keySet().iterator().next()) {
            case SPEAKS_TLS -> "name the cluster's folder with --dir, or its authority with --tls-trust";
            case SPEAKS_NO_TLS -> "leave out the TLS options, or use another port";
            case UNTRUSTED -> "does --tls-trust name its authority? --verbose shows details";
            case REFUSED ->
                startable
                        ? "start the cluster: " + options.complete("quorate up")
                        : "is it started, and the port right?";
            case UNKNOWN_HOST, UNREACHABLE -> "is the address right?";
            case NO_LOOKUP -> "check the name server, or use IP addresses; --timeout gives it more time";
            case SLOW -> "check it: " + options.complete("quorate status") + "; --timeout gives it more time";
        };
    }

    private Cause cause(String endpoint) {
        HostPort node = HostPort.findLenient(endpoint).orElseThrow();
        try (Socket socket = connect(node)) {
            return handshake(socket, node);
        } catch (CompletionException e) {
            if (e.getCause() instanceof UnknownHostException) {
                return LOOKUPS.isUnanswered(node.host()) ? Cause.NO_LOOKUP : Cause.UNKNOWN_HOST;
            }
            return e.getCause() instanceof ConnectException ? Cause.REFUSED : Cause.UNREACHABLE;
        } catch (IOException e) {
            return Cause.UNREACHABLE;
        }
    }

    private static Socket connect(HostPort node) {
        ScheduledExecutorService loop = new ThreadSet().newTimer("probe");
        try {
            return new AddressRace<>(
                            LOOKUPS,
                            node.host(),
                            node.port(),
                            TimeUnit.MILLISECONDS.toNanos(CONNECT_MILLIS),
                            loop,
                            address -> BlockingSockets.connect(address, PROBES),
                            BlockingSockets::close)
                    .start()
                    .join();
        } finally {
            loop.shutdown();
        }
    }

    /** Attempts a TLS handshake, to find out whether the port and the client agree about TLS. */
    private Cause handshake(Socket socket, HostPort node) throws IOException {
        Optional<KvTls> tls = config.security().tls();
        boolean clientUsesTls = tls.isPresent();
        SSLSocketFactory factory = tls.orElse(DEFAULT_TRUST).sslContext().getSocketFactory();
        socket.setSoTimeout(HANDSHAKE_MILLIS);
        try (SSLSocket secured = (SSLSocket) factory.createSocket(socket, node.host(), node.port(), true)) {
            secured.startHandshake();
            return clientUsesTls ? Cause.SLOW : Cause.SPEAKS_TLS;
        } catch (SSLHandshakeException e) {
            // The port has closed the connection, or presented an untrusted certificate.
            if (e.getCause() instanceof EOFException) {
                return Cause.SLOW;
            }
            return clientUsesTls ? Cause.UNTRUSTED : Cause.SPEAKS_TLS;
        } catch (SSLException e) {
            boolean isPlaintextReply = !(e.getCause() instanceof IOException);
            return isPlaintextReply && clientUsesTls ? Cause.SPEAKS_NO_TLS : Cause.SLOW;
        } catch (IOException e) {
            return Cause.SLOW;
        }
    }
}
