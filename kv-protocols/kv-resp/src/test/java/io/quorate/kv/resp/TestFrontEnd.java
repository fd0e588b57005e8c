package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.concurrent.Future;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.resp.command.Transfers;
import io.quorate.kv.v1.MemberStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Connections of one event loop, without sockets and in virtual time. */
public final class TestFrontEnd {

    private static final int BUFFER_BYTES = 6 << 20;

    public final FakeNode node;
    private final EmbeddedChannel loop = new EmbeddedChannel();
    final BufferLimit buffers;
    private final Connections connections;
    private final boolean isFurther;

    public TestFrontEnd() {
        this(CallLimits.DEFAULT.bytesMax());
    }

    /** A front end of a node with this memory for one call. */
    public TestFrontEnd(int callBytesMax) {
        this(callBytesMax, BUFFER_BYTES);
    }

    TestFrontEnd(int callBytesMax, int bufferBytes) {
        this(new FakeNode(), callBytesMax, bufferBytes);
    }

    TestFrontEnd(FakeNode node) {
        this(node, CallLimits.DEFAULT.bytesMax(), BUFFER_BYTES);
    }

    private TestFrontEnd(FakeNode node, int callBytesMax, int bufferBytes) {
        this(node, callBytesMax, bufferBytes, false);
    }

    /** The front end of a further namespace. */
    static TestFrontEnd inNamespace(FakeNode node) {
        return new TestFrontEnd(node, CallLimits.DEFAULT.bytesMax(), BUFFER_BYTES, true);
    }

    private TestFrontEnd(FakeNode node, int callBytesMax, int bufferBytes, boolean isFurther) {
        this.buffers = new BufferLimit(bufferBytes, loop.eventLoop().ticker()::nanoTime);
        ClientBudget budget = new ClientBudget(
                new FrontEndLimits(2_000, 100, 2 << 20, bufferBytes, Duration.ZERO, Duration.ZERO),
                new ConnectionLimit(2_000),
                buffers);
        this.node = node;
        node.limitMemory(callBytesMax);
        loop.freezeTime();
        this.isFurther = isFurther;
        this.connections = new Connections(
                node,
                budget,
                loop.eventLoop(),
                Memory.of(buffers, node.callLimits(), loop.eventLoop().ticker()::nanoTime),
                Transfers.NONE,
                isFurther ? Optional.of(budget.addPort()) : Optional.empty());
    }

    /** Starts the front end of another member, which stands still unless a test lets it run. */
    TestFrontEnd addNode(int number) {
        node.status.addMembers(MemberStatus.newBuilder()
                .setNode(number)
                .setClientAddress("host:" + number)
                .setSinceContactMillis(0));
        return new TestFrontEnd(new FakeNode(node, number), CallLimits.DEFAULT.bytesMax(), BUFFER_BYTES, isFurther);
    }

    /** Lets this leader hear of no other member, until their enrolments are dropped and swept. */
    void loseOtherNodes() {
        node.status.getMembersBuilderList().forEach(MemberStatus.Builder::clearSinceContactMillis);
        passSeconds(3);
        node.tick(0);
    }

    public Peer connect() {
        Peer peer = new Peer();
        peer.channel.freezeTime();
        // Replies that a test leaves unread are no leak.
        peer.channel.config().setAllocator(new UnpooledByteBufAllocator(false, true));
        peer.channel.pipeline().addLast(peer);
        connections.serve(peer.channel, loop.eventLoop());
        return peer;
    }

    /** What a shutdown waits for once the connections are closed. */
    Future<?> whenWaitersAreIdle() {
        return connections.server().waiters().whenIdle();
    }

    void stop() {
        connections.stop();
    }

    boolean hasTimer() {
        loop.runPendingTasks();
        return loop.runScheduledPendingTasks() >= 0;
    }

    void evictStalled() {
        connections.evictStalled();
    }

    public void passSeconds(int seconds) {
        passMillis(1_000 * seconds);
    }

    public void passMillis(int millis) {
        for (int i = 0; i < millis; i++) {
            loop.runPendingTasks();
            loop.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        }
    }

    /** A client. */
    public final class Peer extends ChannelOutboundHandlerAdapter {
        final EmbeddedChannel channel = new EmbeddedChannel();
        boolean reads = true;

        public Peer send(String... lines) {
            return sendPart(String.join("\r\n", lines) + "\r\n");
        }

        public Peer sendPart(String bytes) {
            channel.writeInbound(Unpooled.buffer(bytes.length()).writeBytes(bytes.getBytes(ISO_8859_1)));
            return this;
        }

        public String ask(String... lines) {
            return send(lines).replies();
        }

        /** The replies since the last call, with spaces for line ends. */
        public String replies() {
            return bytes().replace("\r\n", " ").strip();
        }

        /** What has arrived since the last call, one character for each byte. */
        String bytes() {
            channel.flush();
            // A blocking command passes between both event loops, also for each pipelined one.
            do {
                channel.runPendingTasks();
                loop.runPendingTasks();
            } while (channel.hasPendingTasks());
            StringBuilder text = new StringBuilder();
            for (ByteBuf sent = channel.readOutbound(); sent != null; sent = channel.readOutbound()) {
                text.append(sent.toString(ISO_8859_1));
                sent.release();
            }
            return text.toString();
        }

        public void close() {
            channel.close();
            replies();
        }

        void idle(int seconds) {
            channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
            channel.pipeline().fireUserEventTriggered(Connection.Event.CHECK_IDLE);
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            if (reads) {
                context.flush();
            }
        }
    }
}
