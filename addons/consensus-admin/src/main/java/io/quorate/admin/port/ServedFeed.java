package io.quorate.admin.port;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineStatus;
import io.quorate.api.FeedEvent;
import io.quorate.group.v1.FeedEntry;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.runtime.caller.CallerService;
import io.quorate.support.QueuedOnce;
import io.quorate.support.session.CallerFailure;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * Sends a group's feed to a caller. It takes events only as fast as the caller reads, so a slow one holds a single
 * batch, and finds its place gone if it falls too far behind.
 */
final class ServedFeed extends ServedCall {

    static final String METHOD = "Feed";
    static final long HEARTBEAT_SECONDS = 1;

    /**
     * The feeds of one port. Each costs the apply thread a little in every batch.
     *
     * @param open used by the event loop only
     */
    record Feeds(Set<ServedFeed> open, int countMax) {}

    private final Feeds feeds;
    private final QueuedOnce flush;
    private Flow.@Nullable Subscription subscription;
    private FeedReply.Builder batch = FeedReply.newBuilder();
    private long batchBytes;

    /** The size of the batch that gRPC may still hold. */
    private long writtenBytes;

    private @Nullable CallerService followed;

    /** The replica's applied position when the last heartbeat was due. */
    private long applied;

    /** What the replies may cost in all, or 0 for no limit; and what they have cost. */
    private long credit;

    private long cost;

    private boolean hasRequest;
    private boolean awaitsEvent;

    ServedFeed(Port port, ServerCall<byte[], byte[]> call, Metadata headers, Feeds feeds) {
        super(port, call, headers);
        this.feeds = feeds;
        this.flush = new QueuedOnce(port.loop(), this::onReady);
    }

    @Override
    void begin() {
        call.request(Integer.MAX_VALUE);
    }

    @Override
    public void onMessage(byte[] request) {
        if (hasEnded()) {
            return;
        }
        try {
            FeedRequest parsed = GroupCalls.feedRequest(UnsafeByteOperations.unsafeWrap(request));
            credit = parsed.getCredit();
            if (hasRequest) {
                // Each message uses up one of those that were asked for.
                call.request(1);
                onReady();
            } else {
                hasRequest = true;
                String user = user(Role.READ, METHOD);
                follow(port.calls().following(user, parsed), user);
            }
        } catch (RuntimeException e) {
            fail(CallerFailure.of(e));
        }
    }

    private void follow(GroupCalls.Following request, String user) {
        if (feeds.open.size() >= feeds.countMax) {
            throw CallerFailure.of(new ConsensusError.Overloaded(
                    "the number of feeds at the client port (feeds_max)", feeds.countMax));
        }
        feeds.open.add(this);
        followed = request.service();
        applied = followed.status().applied();
        call.sendHeaders(new Metadata());
        String address = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress from
                ? from.getHostString() + ":" + from.getPort()
                : "an unknown address";
        String name = user.isEmpty() ? address : user + " at " + address;
        request.service().follow(request.after(), name, new Reader(request.service()), port.loop());
    }

    @Override
    public void onHalfClose() {
        if (!hasRequest) {
            fail(GroupCalls.invalid("the call has no request"));
        }
    }

    @Override
    public void onReady() {
        if (!hasEnded() && call.isReady()) {
            unread.add(-writtenBytes);
            writtenBytes = 0;
            if (hasCredit()) {
                sendBatch();
            }
            requestEvent();
        }
    }

    private void sendBatch() {
        if (batchBytes == 0 || hasEnded()) {
            return;
        }
        try {
            user(Role.READ, METHOD);
        } catch (CallerFailure refusal) {
            fail(refusal);
            return;
        }
        byte[] message = batch.build().toByteArray();
        batch = FeedReply.newBuilder();
        writtenBytes += batchBytes;
        batchBytes = 0;
        send(message);
    }

    private boolean hasCredit() {
        return credit == 0 || Long.compareUnsigned(cost, credit) < 0;
    }

    private void send(byte[] reply) {
        cost += GroupMessages.costOfReply(reply.length);
        call.sendMessage(reply);
    }

    /**
     * Sends an empty reply while the replica knows a leader and applies what is decided, so that silence means trouble.
     */
    void sendHeartbeat() {
        if (followed == null || hasEnded()) {
            return;
        }
        EngineStatus status = followed.status();
        boolean isStalled = status.applied() == applied && applied < status.decided();
        applied = status.applied();
        if (status.leader().isPresent() && !isStalled && batchBytes == 0 && call.isReady() && hasCredit()) {
            send(new byte[0]);
        }
    }

    private void requestEvent() {
        if (subscription != null && !awaitsEvent && !hasEnded() && batchBytes < BatchCodec.BYTES_MAX) {
            awaitsEvent = true;
            subscription.request(1);
        }
    }

    @Override
    public void onComplete() {
        super.onComplete();
        feeds.open.remove(this);
        if (subscription != null) {
            subscription.cancel();
        }
    }

    private final class Reader implements Flow.Subscriber<FeedEvent<Bytes, Bytes>> {

        private final CallerService service;

        Reader(CallerService service) {
            this.service = service;
        }

        @Override
        public void onSubscribe(Flow.Subscription given) {
            subscription = given;
            if (hasEnded()) {
                given.cancel();
            }
            requestEvent();
        }

        @Override
        public void onNext(FeedEvent<Bytes, Bytes> event) {
            FeedEntry entry = port.calls().entryOf(event, service);
            batch.addEntries(entry);
            batchBytes += entry.getSerializedSize();
            unread.add(entry.getSerializedSize());
            awaitsEvent = false;
            flush.request();
            requestEvent();
        }

        @Override
        public void onError(Throwable failure) {
            sendBatch();
            fail(service.failureOf(failure));
        }

        @Override
        public void onComplete() {
            onError(new ConsensusError.Closed().asException());
        }
    }
}
