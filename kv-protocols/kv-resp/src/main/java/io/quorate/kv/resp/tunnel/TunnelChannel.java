package io.quorate.kv.resp.tunnel;

import io.netty.buffer.ByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One end of a {@link Tunnel} as a Netty channel. It reads and writes {@link ByteBuf}s. It also writes {@link Signal}s,
 * and passes on those of the other end as user events.
 */
public final class TunnelChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final int PIECE_BYTES_MAX = 64 << 10;

    /** The tunnel is paused while more than this waits for the event loop. */
    private static final int QUEUED_BYTES_MAX = 128 << 10;

    private final Tunnel tunnel;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final ChannelConfig config = new DefaultChannelConfig(this) {
        @Override
        protected void autoReadCleared() {
            updateReading();
        }
    };
    private volatile boolean isOpen = true;
    private volatile Signal.@Nullable Open opened;
    private @Nullable KvFailure failure;
    private boolean isStarted;

    public TunnelChannel(Tunnel tunnel) {
        super(null);
        this.tunnel = tunnel;
    }

    /** Why the tunnel has ended; empty if it is open, or one end has closed it. */
    public Optional<KvFailure> failure() {
        return Optional.ofNullable(failure);
    }

    /** Moves the tunnel's calls to the event loop. */
    private final class Receiver implements Tunnel.Listener {

        @Override
        public void onMessage(Bytes message) {
            // The task decides again after each pause, so none can last by mistake.
            if (queuedBytes.addAndGet(message.size()) > QUEUED_BYTES_MAX) {
                tunnel.setReading(false);
            }
            onLoop(() -> {
                queuedBytes.addAndGet(-message.size());
                receive(message);
                updateReading();
            });
        }

        @Override
        public void onReady() {
            onLoop(((Flusher) unsafe())::resume);
        }

        @Override
        public void onClose() {
            onLoop(TunnelChannel.this::close);
        }

        @Override
        public void onFailure(KvFailure why) {
            onLoop(() -> {
                failure = why;
                close();
            });
        }

        private void onLoop(Runnable task) {
            try {
                eventLoop().execute(task);
            } catch (RejectedExecutionException stopped) {
                tunnel.close();
            }
        }
    }

    private void receive(Bytes message) {
        if (!isOpen) {
            return;
        }
        if (message.get(0) == SignalCodec.BYTES) {
            pipeline()
                    .fireChannelRead(alloc().heapBuffer(message.size() - 1)
                            .writeBytes(message.slice(1, message.size()).asByteBuffer()));
            return;
        }
        try {
            Signal signal = SignalCodec.decode(message);
            if (signal instanceof Signal.Open open) {
                opened = open;
            }
            pipeline().fireUserEventTriggered(signal);
        } catch (IOException | IllegalArgumentException e) {
            pipeline().fireExceptionCaught(e);
        }
    }

    private void updateReading() {
        if (isStarted && isOpen) {
            tunnel.setReading(config.isAutoRead() && queuedBytes.get() <= QUEUED_BYTES_MAX);
        }
    }

    @Override
    protected void doRegister(ChannelPromise promise) {
        start();
        promise.setSuccess();
    }

    private void start() {
        if (!isStarted) {
            isStarted = true;
            tunnel.start(new Receiver());
        }
    }

    @Override
    protected void doBeginRead() {
        updateReading();
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer pending) throws IOException {
        for (Object next = pending.current(); next != null; next = pending.current()) {
            if (next instanceof ByteBuf sent && !sent.isReadable()) {
                pending.remove();
            } else if (!tunnel.isReady()) {
                return;
            } else if (next instanceof ByteBuf bytes) {
                byte[] message = new byte[1 + Math.min(PIECE_BYTES_MAX, bytes.readableBytes())];
                message[0] = SignalCodec.BYTES;
                bytes.readBytes(message, 1, message.length - 1);
                tunnel.send(Bytes.wrap(message));
            } else {
                tunnel.send(SignalCodec.encode((Signal) next));
                pending.remove();
            }
        }
    }

    @Override
    protected void doClose() {
        isOpen = false;
        start();
        tunnel.close();
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress address) {
        throw new UnsupportedOperationException();
    }

    private final class Flusher extends AbstractUnsafe {

        void resume() {
            flush0();
        }

        @Override
        public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            promise.setFailure(new UnsupportedOperationException());
        }
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new Flusher();
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    /** At the replica, the addresses are those of the client's own connection. */
    @Override
    protected @Nullable SocketAddress localAddress0() {
        Signal.Open known = opened;
        return known == null ? null : known.port();
    }

    @Override
    protected @Nullable SocketAddress remoteAddress0() {
        Signal.Open known = opened;
        return known == null ? null : known.client();
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }
}
