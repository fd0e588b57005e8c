package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.cluster.NodeStatus;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Threads;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A replica in a child JVM, reached over one TCP connection that the first status request opens.
 * One thread delivers the outcomes; the operations that it begins meanwhile are sent in one write.
 */
final class RemoteReplica implements Replica {

    /** Several replicas share the memory of the machine. */
    private static final List<String> JVM_OPTIONS = List.of("-Xms256m", "-XX:MaxRAMPercentage=15");

    private static final long STATUS_TIMEOUT_SECONDS = 30;

    private final NodeId id;
    private final int port;
    private final ChildJvm jvm;
    private final Map<Long, CompletableFuture<Outcome>> inFlight = new ConcurrentHashMap<>();
    private final AtomicLong lastRequest = new AtomicLong();
    private volatile @Nullable FrameWriter writer;
    private volatile boolean disconnected;

    RemoteReplica(ReplicaConfig config, NodeId id, Closer closer) throws IOException {
        this.id = id;
        this.port = UnusedPorts.find(1).get(0);
        List<String> arguments = new ArrayList<>(List.of(id.toString(), Integer.toString(port)));
        arguments.addAll(config.arguments());
        Path log = config.directory().resolve("node-" + id + ".log");
        this.jvm =
                new ChildJvm("node " + id, ReplicaMain.class, JVM_OPTIONS, arguments, log, closer);
    }

    @Override
    public NodeId id() {
        return id;
    }

    @Override
    public Optional<ChildJvm> process() {
        return Optional.of(jvm);
    }

    @Override
    public CompletableFuture<NodeStatus> status() {
        try {
            connectOnce();
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<Outcome> response = send(Frame.STATUS, Bytes.EMPTY);
        flush();
        return response.orTimeout(STATUS_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenApply(RemoteReplica::parseStatus);
    }

    private static NodeStatus parseStatus(Outcome response) {
        if (!response.isDone()) {
            throw new IllegalStateException(response.message());
        }
        return ReplicaMain.GSON.fromJson(response.message(), NodeStatus.class);
    }

    private synchronized void connectOnce() throws IOException {
        if (writer == null) {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            socket.setTcpNoDelay(true);
            FrameWriter connected = new FrameWriter(socket.getOutputStream());
            writer = connected;
            Threads.start("bench-replica-" + id, () -> readResponses(socket, connected));
        }
    }

    private void readResponses(Socket socket, FrameWriter connected) {
        try (socket) {
            Frame.readAll(socket.getInputStream(), this::receive, connected::flush);
        } catch (IOException e) {
            // The child has exited.
        }
        failAll();
    }

    private void receive(long request, byte kind, ByteBuffer content) {
        CompletableFuture<Outcome> outcome = inFlight.remove(request);
        if (outcome != null) {
            outcome.complete(ReplicaMain.decode(kind, content));
        }
    }

    @Override
    public CompletableFuture<Outcome> propose(Bytes command) {
        return send(Frame.PROPOSE, command);
    }

    @Override
    public CompletableFuture<Outcome> submit(Bytes command) {
        return send(Frame.SUBMIT, command);
    }

    @Override
    public CompletableFuture<Outcome> read() {
        return send(Frame.READ, Bytes.EMPTY);
    }

    private CompletableFuture<Outcome> send(byte kind, Bytes content) {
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

    @Override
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
                outcome.complete(Outcome.unknown("node " + id + " has disconnected"));
            }
        }
    }
}
