package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.meter.MeteredRequest;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.wire.Reply;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Sends one administrator a line for each request that this node has answered. */
final class Monitor {

    private static final int ARGUMENTS_MAX = 256;
    private static final int ARGUMENT_BYTES_MAX = 1 << 10;

    /** The most bytes that may wait for the monitor's event loop. */
    private static final long PENDING_BYTES_MAX = 8 << 20;

    private final Client client;
    private final AtomicLong pendingBytes = new AtomicLong();
    private volatile @Nullable Runnable stop;

    Monitor(Client client) {
        this.client = client;
    }

    static ClientCommand command() {
        return new ClientCommand.Control(
                "monitor",
                1,
                ClientCommand.ADMIN,
                (client, request) -> client.monitor().begin());
    }

    private Job begin() {
        client.transaction().requireClosed();
        client.audit().onAdministration("monitor", "");
        return Job.polling(() -> {
                    if (stop == null) {
                        stop = client.server().meter().monitor(this::onRequest);
                    }
                    return Reply.OK;
                })
                .asBarrier();
    }

    /** Safe to call from any thread. */
    boolean isOn() {
        return stop != null;
    }

    void end() {
        Runnable running = stop;
        stop = null;
        if (running != null) {
            running.run();
        }
    }

    private void onRequest(MeteredRequest request) {
        if (pendingBytes.get() > PENDING_BYTES_MAX
                || !(request instanceof ServedRequest served)
                || !served.isMonitored()) {
            return;
        }
        Bytes line = new Reply(false).simple(describe(served)).bytes();
        boolean isBehind = pendingBytes.addAndGet(line.size()) > PENDING_BYTES_MAX;
        client.execute(() -> send(line, isBehind));
    }

    private void send(Bytes line, boolean isBehind) {
        pendingBytes.addAndGet(-line.size());
        if (isBehind) {
            client.link().disconnect("it is behind with the lines of MONITOR");
        } else if (isOn() && client.identity().current().isAdmin()) {
            client.subscriber().send(line);
        }
    }

    private static String describe(ServedRequest request) {
        Instant now = Instant.now();
        StringBuilder line = new StringBuilder(String.format(
                Locale.ROOT,
                "%d.%06d [%d %s]",
                now.getEpochSecond(),
                now.getNano() / 1_000,
                request.database(),
                request.requester().address()));
        List<Bytes> arguments = request.arguments();
        arguments.stream().limit(ARGUMENTS_MAX).forEach(argument -> quote(argument, line));
        if (arguments.size() > ARGUMENTS_MAX) {
            line.append(" \"... (").append(arguments.size() - ARGUMENTS_MAX).append(" more arguments)\"");
        }
        return line.toString();
    }

    private static void quote(Bytes argument, StringBuilder line) {
        line.append(" \"");
        for (int i = 0; i < Math.min(argument.size(), ARGUMENT_BYTES_MAX); i++) {
            byte letter = argument.get(i);
            int escape = "\"\\\n\r\t".indexOf(letter);
            if (escape >= 0) {
                line.append('\\').append("\"\\nrt".charAt(escape));
            } else if (letter >= ' ' && letter <= '~') {
                line.append((char) letter);
            } else {
                line.append("\\x").append(HexFormat.of().toHexDigits(letter));
            }
        }
        if (argument.size() > ARGUMENT_BYTES_MAX) {
            line.append("... (").append(argument.size() - ARGUMENT_BYTES_MAX).append(" more bytes)");
        }
        line.append('"');
    }
}
