package io.quorate.kv.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.resp.command.Arrival;
import io.quorate.kv.resp.command.Transfers;
import io.quorate.kv.resp.command.UnreadInput;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.tunnel.Signal;
import io.quorate.kv.resp.tunnel.TunnelChannel;
import io.quorate.kv.v1.ErrorDetail;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Passes the bytes of a connection to a replica of its namespace at another node, and back. It reads from each side
 * only while the other takes more.
 */
final class ConnectionRelay extends ClientHandler {

    /** What the router tells a stranger, and what it tells an operator. */
    private static final Set<String> OF_UNKNOWN_NAMESPACE =
            Set.of(KvErrorCode.UNAUTHENTICATED, KvErrorCode.INVALID_OPERATION);

    private enum State {
        /** No replica has accepted the connection yet, so nothing of it has run. */
        OPENING,
        OPEN,
        /** The replica is returning the input, for another namespace. */
        RETURNING,
        ENDED
    }

    private final Channel client;
    private final TunnelChannel tunnel;
    private final ClientBudget ofNode;
    private final Transfers transfers;

    /** The input that was not sent. */
    private final List<ByteBuf> held = new ArrayList<>();

    /** The input that came back, and precedes {@link #held}. */
    private final List<ByteBuf> returned = new ArrayList<>();

    private BufferLimit.Share memory;
    private Arrival arrival;
    private State state = State.OPENING;
    private boolean inputEnded;
    private boolean isDraining;
    private int unsentWrites;
    private int stalledSeconds;

    ConnectionRelay(Channel client, Arrival arrival, TunnelChannel tunnel, ClientBudget ofNode, Transfers transfers) {
        this.client = client;
        this.arrival = arrival;
        this.tunnel = tunnel;
        this.ofNode = ofNode;
        this.memory = ofNode.buffers().open(client::close);
        this.transfers = transfers;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        tunnel.pipeline().addLast(new FromReplica());
        client.eventLoop().register(tunnel);
        tunnel.writeAndFlush(new Signal.Open(
                arrival, (InetSocketAddress) client.remoteAddress(), (InetSocketAddress) client.localAddress()));
        updateReading();
    }

    private void updateReading() {
        if (state != State.ENDED) {
            client.config().setAutoRead(state == State.OPEN && tunnel.isWritable());
            tunnel.config().setAutoRead(state == State.RETURNING || client.isWritable());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        switch (state) {
            case OPENING, RETURNING -> hold(bytes, held);
            case OPEN -> send(bytes, tunnel);
            case ENDED -> bytes.release();
        }
    }

    private void hold(ByteBuf bytes, List<ByteBuf> list) {
        list.add(bytes);
        count(bytes.readableBytes());
    }

    private ChannelFuture send(ByteBuf bytes, Channel to) {
        int size = bytes.readableBytes();
        count(size);
        return to.writeAndFlush(bytes).addListener(written -> memory.add(-size));
    }

    private void count(int bytes) {
        memory.add(bytes);
        if (memory.isFarOverLimit()) {
            client.close();
        }
    }

    private void reply(ByteBuf bytes) {
        unsentWrites++;
        send(bytes, client).addListener(written -> {
            unsentWrites--;
            stalledSeconds = 0;
        });
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        updateReading();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !inputEnded) {
            inputEnded = true;
            if (state == State.OPEN) {
                tunnel.writeAndFlush(Signal.Plain.END_OF_INPUT);
            } else if (state == State.ENDED) {
                closeAfterReplies(client, false);
            }
        } else if (event == Event.DRAIN) {
            isDraining = true;
            if (state == State.OPEN) {
                tunnel.writeAndFlush(Signal.Plain.DRAIN);
            } else {
                end();
            }
        } else if (event == Event.CHECK_IDLE) {
            stalledSeconds = state == State.OPEN && unsentWrites == 0 ? 0 : stalledSeconds + 1;
            if (stalledSeconds > STALL_SECONDS) {
                client.close();
            }
        }
    }

    /** The namespace is now known to exist, so the connection counts for it. */
    private void onAccepted() {
        ClientBudget budget = ofNode.ofNamespace(arrival.namespace());
        if (!AcceptedConnections.countFor(budget, client)) {
            reply(Unpooled.wrappedBuffer(TOO_MANY_CLIENTS.toByteArray()));
            end();
            return;
        }
        List<ByteBuf> input = take(held);
        memory.close();
        memory = budget.buffers().open(client::close);
        state = State.OPEN;
        for (ByteBuf bytes : input) {
            send(bytes, tunnel);
        }
        if (inputEnded) {
            tunnel.writeAndFlush(Signal.Plain.END_OF_INPUT);
        }
        updateReading();
    }

    private List<ByteBuf> take(List<ByteBuf> list) {
        List<ByteBuf> taken = List.copyOf(list);
        list.clear();
        taken.forEach(bytes -> memory.add(-bytes.readableBytes()));
        return taken;
    }

    private void onReturn(Arrival next) {
        state = State.RETURNING;
        arrival = next;
        if (isDraining) {
            end();
        } else if (!inputEnded) {
            tunnel.writeAndFlush(Signal.Plain.END_OF_INPUT);
        }
        updateReading();
    }

    /** No replica has accepted the connection. */
    private void onUnserved() {
        ErrorDetail why = tunnel.failure().map(KvFailure::detail).orElse(null);
        if (why != null && OF_UNKNOWN_NAMESPACE.contains(why.getCode()) && arrival.reason() == Arrival.Reason.LOGIN) {
            leave(arrival.asUnknown());
            return;
        }
        // Closing keeps the rest of a pipeline from failing with NOAUTH, which clients do not
        // retry.
        String reason = why == null ? "the replica is stopping" : Text.of(Bytes.utf8(why.getMessage()));
        reply(Unpooled.wrappedBuffer(Reply.of(RespError.outage("no replica of the namespace serves clients: " + reason))
                .toByteArray()));
        end();
    }

    private void leave(Arrival next) {
        List<ByteBuf> input = new ArrayList<>(take(returned));
        input.addAll(take(held));
        stop();
        memory.close();
        client.pipeline().remove(this);
        transfers.transfer(client, next, new UnreadInput(input, inputEnded));
    }

    private void end() {
        if (state != State.ENDED) {
            stop();
            closeAfterReplies(client, !inputEnded);
        }
    }

    private void stop() {
        state = State.ENDED;
        take(returned).forEach(ByteBuf::release);
        take(held).forEach(ByteBuf::release);
        tunnel.close();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        stop();
        memory.close();
    }

    /** The handler of the tunnel, on the client's event loop. */
    private final class FromReplica extends ClientHandler {

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            if (state == State.RETURNING) {
                hold((ByteBuf) bytes, returned);
            } else {
                reply((ByteBuf) bytes);
            }
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            updateReading();
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object signal) {
            if (signal == Signal.Plain.ACCEPTED) {
                onAccepted();
            } else if (signal instanceof Signal.Return back) {
                onReturn(back.arrival());
            } else if (signal == Signal.Plain.END_OF_INPUT) {
                leave(arrival);
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (state == State.OPENING) {
                onUnserved();
            } else {
                end();
            }
        }
    }
}
