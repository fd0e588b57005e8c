package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.quorate.api.HostPort;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvToken;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.apache.thrift.TException;
import org.jspecify.annotations.Nullable;

/** A client's connection to one node. All calls share one {@link ThriftLink}, which is replaced when it closes. */
final class ThriftConnection implements KvConnection {

    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private final HostPort node;
    private final @Nullable Supplier<SSLEngine> tls;
    private final Optional<KvToken> token;
    private final Optional<String> namespace;
    private final Supplier<String> cluster;
    private final ClientThreads threads;
    private final ClientThreads.Running running;
    private @Nullable ThriftLink link;
    private boolean closed;

    ThriftConnection(String endpoint, KvSecurity security, ClientThreads threads) {
        HostPort address = KvProtocol.endpoint(endpoint);
        this.node = address;
        this.tls = security.tls().map(files -> files.clientEngines(address)).orElse(null);
        this.token = security.tokenAt(endpoint);
        this.namespace = security.namespace();
        this.cluster = security.cluster();
        this.threads = threads;
        this.running = threads.acquire();
    }

    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        ThriftLink current = link();
        if (current == null) {
            return CompletableFuture.failedFuture(
                    KvFailure.silence(KvErrorCode.UNAVAILABLE, "the connection is closed", false));
        }
        try {
            return current.call(method, request, timeoutNanos);
        } catch (TException e) {
            return CompletableFuture.failedFuture(
                    KvFailure.silence(KvErrorCode.INTERNAL, String.valueOf(e.getMessage()), false));
        }
    }

    private synchronized @Nullable ThriftLink link() {
        if (closed) {
            return null;
        }
        if (link == null || link.isClosed()) {
            link = ThriftLink.to(node, tls, token, namespace, cluster, running);
        }
        return link;
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        PagedStream<Q, A> stream = new PagedStream<>(this, method, request, replies, sink);
        stream.begin();
        return stream;
    }

    /** Does nothing: there is no backoff to reset, since the next call replaces a failed link. */
    @Override
    public void reconnect() {}

    @Override
    public void close() {
        ThriftLink last;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            last = link;
        }
        if (last != null) {
            last.close();
        }
        threads.release();
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        ThriftLink last;
        synchronized (this) {
            last = link;
        }
        if (last == null) {
            return;
        }
        try {
            last.closeFuture().get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            // Stop waiting: the client's threads stop by themselves.
            return;
        }
    }
}
