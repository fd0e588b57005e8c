package io.quorate.kv.resp.migrate;

import io.quorate.api.HostPort;
import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.wire.Text;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** A server on a socket that answers from the program of a node, unless a test gives the reply. */
final class FakeSource implements AutoCloseable {

    /** As a reply, closes the connection. */
    static final String HANG_UP = "";

    final ProgramClient data = new ProgramClient(new FakeNode());

    /** Encoded replies, by the text of their request or by its command. */
    final Map<String, String> replies = new ConcurrentHashMap<>();

    /** The lines of INFO before those of the databases. */
    volatile String info = "run_id:first\r\n";

    /** Sees each request, and says whether to close the connection instead of answering. */
    volatile Predicate<String> hangsUp = request -> false;

    private final ServerSocket server;
    private final Thread thread = new Thread(this::serve, "fake-source");

    FakeSource() {
        try {
            server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Begins to serve, and returns the address. The test must leave {@link #data} alone meanwhile. */
    String start() {
        thread.start();
        return new HostPort(server.getInetAddress().getHostAddress(), server.getLocalPort()).toString();
    }

    static String bulk(String text) {
        return "$" + text.length() + "\r\n" + text + "\r\n";
    }

    private void serve() {
        while (!server.isClosed()) {
            serveOne();
        }
    }

    private void serveOne() {
        try (Socket socket = server.accept()) {
            socket.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(socket.getInputStream());
            data.database = 0;
            for (String reply = answer(in); !reply.equals(HANG_UP); reply = answer(in)) {
                Text.bytes(reply).writeTo(socket.getOutputStream());
            }
        } catch (IOException e) {
            // The client or the test has ended.
        }
    }

    private String answer(InputStream in) throws IOException {
        List<String> parts =
                SourceReply.read(in).elements().stream().map(SourceReply::text).toList();
        if (hangsUp.test(String.join(" ", parts))) {
            return HANG_UP;
        }
        String given = replies.getOrDefault(String.join(" ", parts), replies.get(parts.get(0)));
        if (given != null) {
            return given;
        }
        return switch (parts.get(0)) {
            case "INFO" -> bulk(info + keyspace());
            case "SELECT" -> {
                data.database = Integer.parseInt(parts.get(1));
                yield "+OK\r\n";
            }
            default -> Text.of(data.call(parts.stream()));
        };
    }

    private String keyspace() {
        ProgramClient counter = new ProgramClient(data.node);
        StringBuilder lines = new StringBuilder();
        for (; counter.database < Databases.COUNT; counter.database++) {
            lines.append(
                    "db" + counter.database + ":keys=" + counter.ask("dbsize").substring(1) + ",expires=0\r\n");
        }
        return lines.toString();
    }

    @Override
    public void close() throws IOException {
        server.close();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
