package io.quorate.client.grpc;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.client.channel.StreamCredit;
import io.quorate.client.group.Connection;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import org.jspecify.annotations.Nullable;

/**
 * The stream of one feed, which gives its replica credit as its replies are read. At a replica that lacks that method,
 * it becomes a plain stream. Confined to the loop.
 */
final class FeedCall extends ClientCall.Listener<FeedReply> implements Connection.FeedStream {

    /** Starts a call. If it cannot, it returns null, and closes the listener later. */
    interface Starter {
        @Nullable
        ClientCall<FeedRequest, FeedReply> start(
                MethodDescriptor<FeedRequest, FeedReply> method, ClientCall.Listener<FeedReply> replies);
    }

    private final String endpoint;
    private final FeedRequest request;
    private final Connection.FeedListener listener;
    private final Starter starter;
    private final StreamCredit credit = new StreamCredit(System::nanoTime);

    /** Null unless it is open. */
    private @Nullable ClientCall<FeedRequest, FeedReply> call;

    /** The replies that were asked for, and have not come. */
    private int requested;

    private boolean isPaced = true;
    private boolean isCancelled;

    FeedCall(String endpoint, FeedRequest request, Connection.FeedListener listener, Starter starter) {
        this.endpoint = endpoint;
        this.request = request;
        this.listener = listener;
        this.starter = starter;
    }

    void open() {
        call = starter.start(isPaced ? PortWire.PACED_FEED : PortWire.FEED, this);
        if (call == null) {
            return;
        }
        if (isPaced) {
            call.sendMessage(request.toBuilder().setCredit(credit.granted()).build());
        } else {
            call.sendMessage(request);
            call.halfClose();
            // gRPC ends a call that is asked for no reply.
            if (requested > 0) {
                call.request(requested);
            }
        }
    }

    @Override
    public void request() {
        requested++;
        if (call != null) {
            call.request(1);
        }
    }

    @Override
    public void cancel() {
        isCancelled = true;
        if (call != null) {
            call.cancel("cancelled by the client", null);
            call = null;
        }
    }

    @Override
    public void onHeaders(Metadata headers) {
        credit.onOpened();
    }

    @Override
    public void onMessage(FeedReply reply) {
        if (call == null) {
            return;
        }
        requested--;
        if (isPaced && credit.onRead(GroupMessages.costOfReply(reply.getSerializedSize()))) {
            call.sendMessage(
                    FeedRequest.newBuilder().setCredit(credit.granted()).build());
        }
        listener.onReply(reply);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        call = null;
        if (isCancelled) {
            return;
        }
        if (isPaced && status.getCode() == Status.Code.UNIMPLEMENTED) {
            isPaced = false;
            open();
        } else {
            listener.onFailure(PortWire.failureOf(endpoint, status, trailers));
        }
    }
}
