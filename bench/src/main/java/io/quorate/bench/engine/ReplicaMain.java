package io.quorate.bench.engine;

import com.google.common.io.Closer;
import com.google.gson.Gson;
import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The child JVM of a {@link RemoteReplica}. It runs one replica, and serves one TCP connection on
 * which any number of requests may be in flight.
 */
public final class ReplicaMain {

    static final Gson GSON = new Gson();

    private static final List<Outcome.Status> STATUSES = List.of(Outcome.Status.values());

    private record Response(long request, Outcome outcome) {}

    private final LocalReplica replica;
    private final BlockingQueue<Response> responses = new LinkedBlockingQueue<>();

    private ReplicaMain(LocalReplica replica) {
        this.replica = replica;
    }

    /**
     * Serves until the parent exits. The arguments are the node's ID, a port and a {@link
     * ReplicaConfig}.
     */
    public static void main(String[] args) throws IOException {
        ReplicaConfig config = ReplicaConfig.parse(Arrays.asList(args).subList(2, args.length));
        try (Closer closer = Closer.create()) {
            ReplicaMain main =
                    new ReplicaMain(LocalReplica.start(config, NodeId.parse(args[0]), closer));
            ServerSocket server =
                    closer.register(
                            new ServerSocket(
                                    Integer.parseInt(args[1]),
                                    1,
                                    InetAddress.getLoopbackAddress()));
            Threads.start("bench-requests", () -> main.readRequests(server));
            ChildJvm.awaitParentExit();
        }
    }

    private void readRequests(ServerSocket server) {
        try (Socket socket = server.accept()) {
            socket.setTcpNoDelay(true);
            FrameWriter writer = new FrameWriter(socket.getOutputStream());
            Threads.start("bench-responses", () -> writeResponses(writer));
            Frame.readAll(socket.getInputStream(), this::receive, () -> {});
        } catch (IOException e) {
            // The parent has disconnected.
        }
    }

    private void receive(long request, byte kind, ByteBuffer content) {
        CompletableFuture<Outcome> outcome =
                switch (kind) {
                    case Frame.PROPOSE -> replica.propose(Bytes.copyOf(content));
                    case Frame.SUBMIT -> replica.submit(Bytes.copyOf(content));
                    case Frame.READ -> replica.read();
                    default ->
                            replica.status()
                                    .thenApply(
                                            status ->
                                                    new Outcome(
                                                            Outcome.Status.DONE,
                                                            GSON.toJson(status)));
                };
        outcome.thenAccept(result -> responses.add(new Response(request, result)));
    }

    /**
     * Sends all responses that are ready in one write, so that the engine's threads never block.
     */
    private void writeResponses(FrameWriter writer) {
        List<Response> ready = new ArrayList<>();
        try {
            while (true) {
                ready.add(responses.take());
                responses.drainTo(ready);
                for (Response response : ready) {
                    Outcome outcome = response.outcome();
                    writer.write(
                            response.request(),
                            (byte) STATUSES.indexOf(outcome.status()),
                            encode(outcome.message()));
                }
                writer.flush();
                ready.clear();
            }
        } catch (IOException | InterruptedException e) {
            // The parent has disconnected.
        }
    }

    private static ByteBuffer encode(String message) {
        return message.isEmpty() ? Frame.EMPTY : StandardCharsets.UTF_8.encode(message);
    }

    /**
     * Decodes a response: the frame's kind is the outcome's status, and its content the message.
     */
    static Outcome decode(byte kind, ByteBuffer content) {
        return STATUSES.get(kind) == Outcome.Status.DONE && !content.hasRemaining()
                ? Outcome.DONE
                : new Outcome(
                        STATUSES.get(kind), StandardCharsets.UTF_8.decode(content).toString());
    }
}
