package io.quorate.bench.frame;

import io.quorate.api.Bytes;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the {@link FrameServer} of a child JVM, over one TCP connection that the first {@link #ask} opens.
 * One thread reads the responses and completes the futures. Requests that are sent from the callbacks of those futures
 * are batched into one socket write.
 */
public final class FrameClient {
    private static final long ASK_TIMEOUT_SECONDS = 60;

    private final String name;
    private final int port;
    private final Map<Long, CompletableFuture<Outcome>> inFlight = new ConcurrentHashMap<>();
    private final AtomicLong lastRequest = new AtomicLong();
    private volatile @Nullable FrameWriter writer;
    private volatile boolean disconnected;

    /** @param name names the child in messages */
    public FrameClient(String name, int port) {
        this.name = name;
        this.port = port;
    }

    /**
     * Sends a request at once, and parses its JSON response (see {@link FrameServer#json}). Fails if the child JVM does
     * not answer.
     */
    public <T> CompletableFuture<T> ask(byte kind, Bytes content, Class<T> type) {
        try {
            connectOnce();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<Outcome> response = send(kind, content);
        flush();
        return response.orTimeout(ASK_TIMEOUT_SECONDS, TimeUnit.SECONDS).thenApply(outcome -> {
            if (!outcome.isDone()) {
                throw new IllegalStateException(outcome.message());
            }
            return FrameServer.GSON.fromJson(outcome.message(), type);
        });
    }

    private synchronized void connectOnce() throws IOException {
        if (writer == null) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            FrameWriter connected = new FrameWriter(socket.getOutputStream());
            writer = connected;
            Threads.start("bench-responses of " + name, () -> readResponses(socket, connected));
        }
    }

    private void readResponses(Socket socket, FrameWriter connected) {
        try (socket) {
            BenchFrame.readAll(socket.getInputStream(), this::receive, connected::flush);
        } catch (IOException e) {
            // The child has exited.
        }
        failAll();
    }

    private void receive(long request, byte kind, ByteBuffer content) {
        CompletableFuture<Outcome> outcome = inFlight.remove(request);
        if (outcome != null) {
            outcome.complete(FrameServer.decode(kind, content));
        }
    }

    /** Buffers a request until the next {@link #flush}. The connection must have been opened. */
    public CompletableFuture<Outcome> send(byte kind, Bytes content) {
        long request = lastRequest.incrementAndGet();
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        inFlight.put(request, outcome);
        try {
            Objects.requireNonNull(writer).write(request, kind, content.asByteBuffer());
        } catch (IOException e) {
            disconnected = true;
        }
        if (disconnected) {
            failAll();
        }
        return outcome;
    }

    public void flush() {
        try {
            Objects.requireNonNull(writer).flush();
        } catch (IOException e) {
            failAll();
        }
    }

    private void failAll() {
        disconnected = true;
        for (Long request : List.copyOf(inFlight.keySet())) {
            CompletableFuture<Outcome> outcome = inFlight.remove(request);
            if (outcome != null) {
                outcome.complete(Outcome.unknown(name + " has disconnected"));
            }
        }
    }
}
