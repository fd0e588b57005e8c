package io.quorate.kv.grpc;

import io.grpc.stub.StreamObserver;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.PacedWatchRequest;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The node's end of a {@link PacedWatch}. It has room for replies while their credit lasts. */
final class ServedWatch implements StreamObserver<PacedWatchRequest>, KvSink<WatchReply> {

    private final GrpcSink<WatchReply> replies;
    private final BiFunction<WatchRequest, KvSink<WatchReply>, KvStream> open;
    private final AtomicLong cost = new AtomicLong();
    private volatile long credit;

    /** Only for the event loop; null until the first request. */
    private @Nullable KvStream stream;

    ServedWatch(GrpcSink<WatchReply> replies, BiFunction<WatchRequest, KvSink<WatchReply>, KvStream> open) {
        this.replies = replies;
        this.open = open;
    }

    @Override
    public void onNext(PacedWatchRequest request) {
        credit = request.getCredit();
        if (stream == null) {
            stream = open.apply(request.getWatch(), this);
            replies.attach(stream);
        } else {
            stream.wake();
        }
    }

    /** The sink hears of a cancellation by itself. */
    @Override
    public void onError(Throwable cancellation) {}

    @Override
    public void onCompleted() {
        if (stream == null) {
            replies.end();
        }
    }

    @Override
    public boolean hasRoom() {
        return Long.compareUnsigned(cost.get(), credit) < 0 && replies.hasRoom();
    }

    @Override
    public void send(WatchReply reply) {
        cost.addAndGet(GroupMessages.costOfReply(reply.getSerializedSize()));
        replies.send(reply);
    }

    @Override
    public void end() {
        replies.end();
    }

    @Override
    public void fail(KvFailure failure) {
        replies.fail(failure);
    }
}
