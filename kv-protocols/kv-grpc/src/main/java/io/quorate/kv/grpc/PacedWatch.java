package io.quorate.kv.grpc;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.client.channel.StreamCredit;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.PacedWatchRequest;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's stream of a watch, which gives its node credit as its replies are read. At a node that lacks the method,
 * it becomes a plain stream. Thread-safe.
 */
final class PacedWatch extends ClientCall.Listener<WatchReply> implements KvStream {

    private final ClientCall<PacedWatchRequest, WatchReply> call;
    private final KvSink<WatchReply> sink;
    private final Supplier<KvStream> plainStream;

    // The following fields, and the sending side of the call, are guarded by this.
    private final StreamCredit credit = new StreamCredit(System::nanoTime);
    private @Nullable KvStream plain;
    private boolean hasReply;
    private boolean isCancelled;

    PacedWatch(
            ClientCall<PacedWatchRequest, WatchReply> call, KvSink<WatchReply> sink, Supplier<KvStream> plainStream) {
        this.call = call;
        this.sink = sink;
        this.plainStream = plainStream;
    }

    /** Starts the call, and asks for the first replies. */
    synchronized void start(WatchRequest request, int replies) {
        call.start(this, new Metadata());
        call.request(replies);
        call.sendMessage(PacedWatchRequest.newBuilder()
                .setWatch(request)
                .setCredit(credit.granted())
                .build());
    }

    @Override
    public void onMessage(WatchReply reply) {
        grant(reply);
        sink.send(reply);
    }

    private synchronized void grant(WatchReply read) {
        if (!hasReply) {
            hasReply = true;
            credit.onOpened();
        }
        if (credit.onRead(GroupMessages.costOfReply(read.getSerializedSize())) && !isCancelled) {
            call.sendMessage(
                    PacedWatchRequest.newBuilder().setCredit(credit.granted()).build());
        }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        if (status.isOk()) {
            sink.end();
        } else if (status.getCode() != Status.Code.UNIMPLEMENTED || !fallBack()) {
            sink.fail(GrpcErrors.failure(status.asRuntimeException(trailers), true));
        }
    }

    private synchronized boolean fallBack() {
        if (!hasReply && !isCancelled) {
            plain = plainStream.get();
        }
        return plain != null;
    }

    @Override
    public synchronized void wake() {
        if (plain == null) {
            call.request(1);
        } else {
            plain.wake();
        }
    }

    @Override
    public synchronized void cancel() {
        isCancelled = true;
        if (plain == null) {
            call.cancel("cancelled by the client", null);
        } else {
            plain.cancel();
        }
    }
}
