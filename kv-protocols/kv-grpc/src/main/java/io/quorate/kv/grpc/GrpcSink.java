package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.stub.ServerCallStreamObserver;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.Overload;
import java.util.Optional;

/**
 * Sends the replies of a server-streaming call. It follows gRPC's flow control, and fails the stream if the connection
 * exceeds its limit of unread bytes.
 */
final class GrpcSink<A extends Message> implements KvSink<A> {

    private final ServerCallStreamObserver<A> call;
    private final ServedConnection.UnreadBytes unread;
    private volatile KvStream stream = KvStream.NOTHING;
    private volatile boolean ended;

    GrpcSink(ServerCallStreamObserver<A> call, ServedConnection.UnreadBytes unread) {
        this.call = call;
        this.unread = unread;
        call.setOnCloseHandler(unread::close);
        call.setOnCancelHandler(() -> {
            unread.close();
            stream.cancel();
        });
        call.setOnReadyHandler(() -> {
            releaseIfRead();
            stream.wake();
        });
    }

    /**
     * Wakes the stream when the client reads, and cancels it when the client disconnects. Must be called before the
     * event that has opened the stream returns.
     */
    void attach(KvStream opened) {
        stream = opened;
        if (ended) {
            opened.cancel();
        }
    }

    @Override
    public boolean hasRoom() {
        return !ended && call.isReady();
    }

    @Override
    public void send(A reply) {
        if (ended) {
            return;
        }
        releaseIfRead();
        Optional<Overload> overload = unread.reserve(reply.getSerializedSize());
        if (overload.isEmpty()) {
            call.onNext(reply);
            releaseIfRead();
        } else {
            ended = true;
            call.onError(GrpcErrors.status(overload.get().detail()));
            stream.cancel();
        }
    }

    private void releaseIfRead() {
        if (call.isReady()) {
            unread.releaseAll();
        }
    }

    @Override
    public void end() {
        if (!ended) {
            call.onCompleted();
        }
    }

    @Override
    public void fail(KvFailure failure) {
        if (!ended) {
            call.onError(GrpcErrors.status(failure.detail()));
        }
    }
}
