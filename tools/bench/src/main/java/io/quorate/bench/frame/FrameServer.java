package io.quorate.bench.frame;

import com.google.common.io.Closer;
import com.google.gson.Gson;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.load.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;

/** Serves the one TCP connection of a {@link FrameClient}, on which any number of requests may be in flight. */
public final class FrameServer {
    static final Gson GSON = new Gson();

    private static final List<Outcome.Status> STATUSES = List.of(Outcome.Status.values());

    /** Starts to execute a request, without blocking. The content is valid only during the call. */
    public interface Handler {
        CompletableFuture<Outcome> handle(byte kind, ByteBuffer content);
    }

    private record Response(long request, Outcome outcome) {}

    private final Handler handler;
    private final BlockingQueue<Response> responses = new LinkedBlockingQueue<>();

    private FrameServer(Handler handler) {
        this.handler = handler;
    }

    /** Listens on a port of the loopback address, until the closer is closed. */
    public static void start(int port, Handler handler, Closer closer) throws IOException {
        ServerSocket server = closer.register(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        Threads.start("bench-requests", () -> new FrameServer(handler).readRequests(server));
    }

    /** Encodes a value as JSON, as the response to a {@link FrameClient#ask}. */
    public static Outcome json(Object value) {
        return new Outcome(Outcome.Status.DONE, GSON.toJson(value));
    }

    private void readRequests(ServerSocket server) {
        try (Socket socket = server.accept()) {
            socket.setTcpNoDelay(true);
            FrameWriter writer = new FrameWriter(socket.getOutputStream());
            Threads.start("bench-responses", () -> writeResponses(writer));
            BenchFrame.readAll(socket.getInputStream(), this::receive, () -> {});
        } catch (IOException e) {
            // The parent process has disconnected.
        }
    }

    private void receive(long request, byte kind, ByteBuffer content) {
        handler.handle(kind, content).thenAccept(result -> responses.add(new Response(request, result)));
    }

    /**
     * Sends the queued responses, all that are ready in one write. This runs on its own thread, so that the engine's
     * threads never block on the socket.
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
                            response.request(), (byte) STATUSES.indexOf(outcome.status()), encode(outcome.message()));
                }
                writer.flush();
                ready.clear();
            }
        } catch (IOException | InterruptedException e) {
            // The parent process has disconnected.
        }
    }

    private static ByteBuffer encode(String message) {
        return message.isEmpty() ? BenchFrame.EMPTY : StandardCharsets.UTF_8.encode(message);
    }

    /** Decodes a response: the frame's kind is the outcome's status, and its content the message. */
    static Outcome decode(byte kind, ByteBuffer content) {
        return STATUSES.get(kind) == Outcome.Status.DONE && !content.hasRemaining()
                ? Outcome.DONE
                : new Outcome(
                        STATUSES.get(kind),
                        StandardCharsets.UTF_8.decode(content).toString());
    }
}
