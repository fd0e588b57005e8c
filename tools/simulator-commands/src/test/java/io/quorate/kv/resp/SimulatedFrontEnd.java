package io.quorate.kv.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.batch.CallLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The Redis front end of a simulated server: all of it but its sockets and threads. */
public final class SimulatedFrontEnd {
    /** How long the connections' own tasks, and what they have written, wait for their turn. */
    private static final long DELAY_MICROS = 200;

    private final CallLoop calls;
    private final SimulatedEventLoop loop;
    private final Connections connections;
    private final List<Socket> sockets = new ArrayList<>();
    private boolean isDeliveryDue;

    public SimulatedFrontEnd(KvNode node, CallLoop calls) {
        FrontEndLimits limits = FrontEndLimits.DEFAULT;
        this.calls = calls;
        this.loop = new SimulatedEventLoop(calls, this::deliverSoon);
        this.connections = new Connections(
                node,
                new ClientBudget(
                        limits,
                        new ConnectionLimit(limits.connectionsMax()),
                        new BufferLimit(limits.bufferedBytesMax(), calls::nanoTime)),
                loop);
    }

    /**
     * Opens a connection.
     *
     * @param receiver gets one or more whole replies at a time
     */
    public Socket connect(Consumer<Bytes> receiver) {
        Socket socket = new Socket(receiver);
        sockets.add(socket);
        connections.serve(socket.channel, loop);
        return socket;
    }

    private void deliverSoon() {
        if (!isDeliveryDue) {
            isDeliveryDue = true;
            calls.schedule(this::deliver, DELAY_MICROS, TimeUnit.MICROSECONDS);
        }
    }

    private void deliver() {
        isDeliveryDue = false;
        List.copyOf(sockets).forEach(Socket::deliver);
    }

    /** A client's end of a connection. */
    public final class Socket {
        private final EmbeddedChannel channel = new EmbeddedChannel();
        private final Consumer<Bytes> receiver;

        private Socket(Consumer<Bytes> receiver) {
            this.receiver = receiver;
            channel.freezeTime();
            // The buffers of a process that crashes are no leak.
            channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        }

        public void send(Bytes requests) {
            channel.writeInbound(Unpooled.wrappedBuffer(requests.toByteArray()));
            deliverSoon();
        }

        /** Closes the connection. The client still gets all that was written to it. */
        public void close() {
            channel.pipeline().close();
            deliver();
        }

        /** False once either side has closed the connection, and the client has got all replies. */
        public boolean isOpen() {
            return sockets.contains(this);
        }

        private void deliver() {
            channel.runPendingTasks();
            Bytes written = Bytes.EMPTY;
            for (ByteBuf sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
                written = written.concat(Bytes.wrap(ByteBufUtil.getBytes(sent)));
                sent.release();
            }
            if (!channel.isOpen()) {
                sockets.remove(this);
            }
            if (written.size() > 0) {
                receiver.accept(written);
            }
        }
    }
}
