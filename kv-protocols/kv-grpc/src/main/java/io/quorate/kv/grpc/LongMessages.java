package io.quorate.kv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Message;
import io.grpc.Attributes;
import io.grpc.ServerCall;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.ReferenceCountUtil;
import io.quorate.kv.protocol.BufferLimit;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages of a call that are larger than the memory. Thread-safe. Internal.
 *
 * <p>gRPC copies a whole message before it sends the first byte. So it gets a small stand-in, which keeps the message's
 * place among the call's frames. On its way to the socket, the stand-in is replaced by a payload that is read only as
 * fast as HTTP/2's flow control lets it pass.
 *
 * @hidden
 */
public final class LongMessages {
    static final Attributes.Key<Replacer> KEY = Attributes.Key.create("long-messages");

    /** The flag of compression and the length, which precede each message. */
    private static final int PREFIX_BYTES = 5;

    /** The size of the largest message. */
    public static final int BYTES_MAX = Integer.MAX_VALUE - PREFIX_BYTES;

    /** So much unsent data makes a call not ready, until the stand-in counts as written. */
    private static final int STAND_IN_BYTES = BufferLimit.CALL_BYTES;

    private static final int ID_BYTES = 2 * Long.BYTES;

    private final Replacer replacer;
    private final int stream;

    private LongMessages(Replacer replacer, int stream) {
        this.replacer = replacer;
        this.stream = stream;
    }

    /**
     * Call this in the handler that starts a call of an API with {@link GrpcApi#http1}. Only then is the call's stream
     * the newest of its connection.
     */
    public static LongMessages of(ServerCall<?, ?> call) {
        Replacer replacer = Objects.requireNonNull(call.getAttributes().get(KEY));
        return new LongMessages(replacer, replacer.grpc.connection().remote().lastStreamCreated());
    }

    /**
     * Returns the stand-in that the call must send next.
     *
     * @param message if reading it fails, the stream is reset
     * @param reader reads the message, which may block
     * @param onEnd runs once the message is no longer read
     */
    public Message standIn(InputStream message, int size, Executor reader, Runnable onEnd) {
        UUID id = UUID.randomUUID();
        replacer.waiting.put(id, new Payload(replacer.grpc, stream, message, size, reader, onEnd));
        ByteBuffer bytes = ByteBuffer.allocate(STAND_IN_BYTES).position(STAND_IN_BYTES - ID_BYTES);
        bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
        return BytesValue.of(ByteString.copyFrom(bytes.array()));
    }

    /** Drops the messages whose stand-ins gRPC has discarded, since the call has ended. */
    public void onCallEnded() {
        replacer.waiting.forEach((id, payload) -> {
            if (payload.stream == stream && replacer.waiting.remove(id, payload)) {
                payload.onEnd.run();
            }
        });
    }

    /** Sees the frames of a connection before gRPC's handler does, and replaces the stand-ins. */
    static final class Replacer extends ChannelOutboundHandlerAdapter {
        private final GrpcHttp2ConnectionHandler grpc;
        private final Map<UUID, Payload> waiting = new ConcurrentHashMap<>();

        Replacer(GrpcHttp2ConnectionHandler grpc) {
            this.grpc = grpc;
        }

        @Override
        public void write(ChannelHandlerContext context, Object command, ChannelPromise promise) {
            Payload payload =
                    !waiting.isEmpty() && command instanceof ByteBufHolder frame ? take(frame.content()) : null;
            if (payload == null) {
                context.write(command, promise);
            } else {
                ReferenceCountUtil.release(command);
                payload.enqueue(promise);
            }
        }

        private @Nullable Payload take(ByteBuf frame) {
            if (frame.readableBytes() < STAND_IN_BYTES) {
                return null;
            }
            int id = frame.writerIndex() - ID_BYTES;
            return waiting.remove(new UUID(frame.getLong(id), frame.getLong(id + Long.BYTES)));
        }
    }

    /** A message in the queue of its stream. The stream's later frames wait behind it. */
    private static final class Payload implements Http2RemoteFlowController.FlowControlled {
        private static final int PIECE_BYTES = 64 << 10;

        private final GrpcHttp2ConnectionHandler grpc;
        private final int stream;
        private final InputStream bytes;
        private final Runnable onEnd;
        private final Executor reader;
        private int bytesLeft;

        /** What was read and is not written yet. */
        private ByteBuf piece = Unpooled.EMPTY_BUFFER;

        private boolean isReading;

        /** What is taken from the stream's window until the next piece is read. */
        private long withheld;

        private @Nullable ChannelPromise written;

        Payload(
                GrpcHttp2ConnectionHandler grpc,
                int stream,
                InputStream message,
                int size,
                Executor reader,
                Runnable onEnd) {
            this.reader = reader;
            byte[] prefix = ByteBuffer.allocate(PREFIX_BYTES).putInt(1, size).array();
            this.grpc = grpc;
            this.stream = stream;
            this.bytes = new SequenceInputStream(new ByteArrayInputStream(prefix), message);
            this.bytesLeft = PREFIX_BYTES + size;
            this.onEnd = onEnd;
        }

        void enqueue(ChannelPromise promise) {
            written = promise.addListener(done -> onEnd.run());
            Http2Stream open = grpc.connection().stream(stream);
            if (open == null || !open.state().localSideOpen()) {
                promise.tryFailure(new IOException("the call has ended"));
            } else {
                grpc.encoder().flowController().addFlowControlled(open, this);
            }
        }

        @Override
        public int size() {
            return bytesLeft;
        }

        @Override
        public void write(ChannelHandlerContext context, int allowedBytes) {
            if (!piece.isReadable()) {
                readNextPiece(context);
                return;
            }
            ByteBuf data = piece.readRetainedSlice(Math.min(piece.readableBytes(), allowedBytes));
            bytesLeft -= data.readableBytes();
            ChannelPromise promise = bytesLeft == 0 ? Objects.requireNonNull(written) : context.newPromise();
            grpc.encoder().frameWriter().writeData(context, stream, data, 0, false, promise);
        }

        /** Netty asks for data as long as the stream's window is open, so it is closed meanwhile. */
        private void readNextPiece(ChannelHandlerContext context) {
            int window = grpc.encoder().flowController().windowSize(grpc.connection().stream(stream));
            withheld += window;
            changeWindow(-window);
            if (isReading) {
                return;
            }
            isReading = true;
            int size = Math.min(PIECE_BYTES, bytesLeft);
            CompletableFuture.supplyAsync(() -> read(size), reader)
                    .thenAcceptAsync(read -> resume(context, read), context.executor())
                    .exceptionally(failure -> {
                        error(context, failure);
                        return null;
                    });
        }

        private byte[] read(int size) {
            try {
                byte[] read = new byte[size];
                if (bytes.readNBytes(read, 0, size) < size) {
                    throw new EOFException("the message is shorter than announced");
                }
                return read;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void resume(ChannelHandlerContext context, byte[] read) {
            piece = Unpooled.wrappedBuffer(read);
            isReading = false;
            changeWindow(Math.toIntExact(withheld));
            withheld = 0;
            context.channel().flush();
        }

        private void changeWindow(int change) {
            Http2Stream open = grpc.connection().stream(stream);
            try {
                if (open != null) {
                    grpc.encoder().flowController().incrementWindowSize(open, change);
                }
            } catch (Http2Exception e) {
                throw new IllegalStateException(e);
            }
        }

        /** gRPC resets the stream of a write that has failed. */
        @Override
        public void error(ChannelHandlerContext context, Throwable cause) {
            Objects.requireNonNull(written).tryFailure(cause);
        }

        @Override
        public void writeComplete() {}

        @Override
        public boolean merge(ChannelHandlerContext context, Http2RemoteFlowController.FlowControlled next) {
            return false;
        }
    }
}
