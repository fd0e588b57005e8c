package io.quorate.server.node;

import io.quorate.api.HostPort;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.MemberStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * A client protocol without a client: it answers a line of text with the addresses at which members serve clients. The
 * server does not name it anywhere.
 */
public final class LineProtocol implements KvFrontEndProvider {

    public LineProtocol() {}

    @Override
    public String name() {
        return "line";
    }

    @Override
    public String title() {
        return "lines of text";
    }

    @Override
    public String description() {
        return "one line for one call";
    }

    @Override
    public List<Setting> settings() {
        return List.of(Setting.number("width", 80, 1, 999, "The longest line."));
    }

    @Override
    public List<SettingProblem> problems(Settings settings) {
        return settings.number("width") % 2 == 0 ? List.of() : List.of(new SettingProblem("width", "must be even"));
    }

    @Override
    public int defaultPort() {
        return 7_007;
    }

    @Override
    public KvFrontEnd serve(FrontEndContext context) {
        try {
            return new Lines(context);
        } catch (IOException e) {
            throw new IllegalStateException("cannot serve clients at " + context.address() + ": " + e.getMessage(), e);
        }
    }

    private static final class Lines implements KvFrontEnd {
        private final FrontEndContext context;
        private final ServerSocket server;
        private volatile boolean serving;

        Lines(FrontEndContext context) throws IOException {
            this.context = context;
            this.server = new ServerSocket(context.port(), 10, InetAddress.getByName(context.host()));
            Thread thread = new Thread(this::accept, "lines");
            thread.setDaemon(true);
            thread.start();
        }

        private void accept() {
            while (!server.isClosed()) {
                try (Socket caller = server.accept();
                        BufferedReader in = new BufferedReader(
                                new InputStreamReader(caller.getInputStream(), StandardCharsets.UTF_8));
                        PrintWriter out = new PrintWriter(caller.getOutputStream(), true, StandardCharsets.UTF_8)) {
                    out.println(answer(String.valueOf(in.readLine()), caller.getInetAddress()));
                } catch (IOException e) {
                    if (!server.isClosed()) {
                        throw new UncheckedIOException(e);
                    }
                }
            }
        }

        private String answer(String question, InetAddress from) {
            return switch (question) {
                case "serving" -> Boolean.toString(serving);
                case "width" ->
                    context.node().orElseThrow().settings(new LineProtocol()).text("width");
                default -> status(from);
            };
        }

        private String status(InetAddress from) {
            KvCaller caller = new KvCaller(Optional.of(from), Optional.empty(), Optional.empty(), false);
            StatusReply status = context.admission()
                    .servedTo(caller, KvMethod.STATUS)
                    .call(KvMethod.STATUS, StatusRequest.getDefaultInstance())
                    .toCompletableFuture()
                    .join();
            StringBuilder line = new StringBuilder("node " + status.getNode());
            for (MemberStatus member : status.getMembersList()) {
                line.append(", ").append(member.getNode()).append(" at ");
                line.append(member.getClientAddress());
            }
            return line.toString();
        }

        @Override
        public String address() {
            return new HostPort(context.host(), server.getLocalPort()).toString();
        }

        @Override
        public void setServing(boolean now) {
            serving = now;
        }

        @Override
        public void kill() {
            close();
        }

        @Override
        public void close() {
            try {
                server.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
