package io.quorate.runtime.peer;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests and their answers between the replicas of one group. A request is sent again until it is answered or has
 * timed out. Its handler runs once, unless the peer restarts or has answered {@value #REMEMBERED_MAX} later requests
 * meanwhile. Builds without this class never answer.
 *
 * <p>Thread-safe. Handlers run, and answers arrive, on the loop lane, and must not block.
 */
public final class PeerCalls implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PeerCalls.class);

    private static final int REQUEST = 0;
    private static final int ANSWER = 1;
    private static final int FAILURE = 2;

    /** The pause before a request is sent again doubles: on a slow link, each copy gets an answer. */
    private static final long RESEND_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);

    private static final long RESEND_NANOS_MAX = TimeUnit.SECONDS.toNanos(8);

    /** More incoming messages are dropped, and their requests are sent again. */
    private static final int UNREAD_MAX = 256;

    private static final int REMEMBERED_MAX = 64;

    /** Larger answers go over the channel for bulk data, and are not remembered. */
    private static final int SMALL_BYTES_MAX = 16 << 10;

    /** Peers of all releases tell by these words that a topic is not served, so they are part of the protocol. */
    private static final String UNSERVED = " does not serve '";

    private static final String STARTING = " is starting, and";

    /** Answers the requests of one topic. */
    @FunctionalInterface
    public interface Handler {

        /** The caller gets a {@link ConsensusException} that this throws or fails with. */
        CompletionStage<Bytes> answer(NodeId from, Bytes request);
    }

    /**
     * Where the calls of one group travel.
     *
     * @param number the group number of the envelopes, one of {@link ReservedGroups}
     */
    public record Route(ClusterId cluster, NodeId self, Transport transport, int number) {}

    private record CallId(NodeId peer, long number) {}

    private final Route route;
    private final Lanes lanes;
    private final AtomicLong lastNumber;
    private final AtomicInteger unread = new AtomicInteger();
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private final Set<String> bulkTopics = ConcurrentHashMap.newKeySet();
    private final Map<CallId, CompletableFuture<Bytes>> open = new ConcurrentHashMap<>();

    /** The latest requests of peers, oldest first. Loop lane only. */
    private final Map<CallId, CompletableFuture<Bytes>> served = new LinkedHashMap<>();

    private volatile boolean isListening;
    private volatile boolean isClosed;
    private volatile boolean isStarting;

    /**
     * @param lanes stay the caller's
     * @param seed differs between boots, so that no answer to an earlier boot is taken for a new one
     */
    public PeerCalls(Route route, Lanes lanes, long seed) {
        this.route = route;
        this.lanes = lanes;
        this.lastNumber = new AtomicLong(seed);
    }

    /** Starts to receive requests and answers. */
    public void start() {
        route.transport.listen(route.number, EnvelopeListener.prompt(this::onEnvelope));
        isListening = true;
    }

    /** While this is set, the refusal of an unknown topic says that it may still come; see {@link #isPeerStarting}. */
    public void setStarting(boolean isStarting) {
        this.isStarting = isStarting;
    }

    /** Answers the requests of a topic from now on. Its name is part of the protocol. */
    public void serve(String topic, Handler handler) {
        handlers.put(topic, handler);
    }

    /** As {@link #serve}, but small answers do not overtake large ones. */
    public void serveInOrder(String topic, Handler handler) {
        bulkTopics.add(topic);
        serve(topic, handler);
    }

    /**
     * Asks a peer, or this node. Completing or cancelling the result ends the retries.
     *
     * @return fails with a {@link ConsensusException}: the handler's, or {@link ConsensusError.Timeout}
     */
    public CompletableFuture<Bytes> call(NodeId to, String topic, Bytes request, Duration timeout) {
        return call(to, topic, request, timeout, true);
    }

    /** As {@link #call}, but sends the request only once, since its answer is large. */
    public CompletableFuture<Bytes> callOnce(NodeId to, String topic, Bytes request, Duration timeout) {
        return call(to, topic, request, timeout, false);
    }

    private CompletableFuture<Bytes> call(
            NodeId to, String topic, Bytes request, Duration timeout, boolean isRepeated) {
        CallId id = new CallId(to, lastNumber.incrementAndGet());
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        open.put(id, answer);
        answer.whenComplete((bytes, failure) -> open.remove(id));
        if (isClosed) {
            answer.completeExceptionally(new ConsensusError.Closed().asException());
        }
        Bytes payload = Fields.write(out -> {
            out.writeLong(id.number);
            out.writeUTF(topic);
            Fields.bytes(out, request);
        });
        long startNanos = lanes.nanoTime();
        lanes.loop(
                isRepeated
                        ? () -> sendUntilAnswered(id, payload, startNanos, timeout)
                        : () -> sendOnce(id, payload, timeout));
        return answer;
    }

    private void sendOnce(CallId id, Bytes payload, Duration timeout) {
        // The timer must not keep the answer in memory.
        lanes.loopAfter(timeout.toNanos(), () -> timeOut(id, timeout));
        send(id.peer, REQUEST, payload, false);
    }

    private void timeOut(CallId id, Duration timeout) {
        CompletableFuture<Bytes> answer = open.get(id);
        if (answer != null) {
            answer.completeExceptionally(new ConsensusError.Timeout(timeout).asException());
        }
    }

    private void sendUntilAnswered(CallId id, Bytes payload, long startNanos, Duration timeout) {
        if (!open.containsKey(id)) {
            return;
        }
        long waitedNanos = lanes.nanoTime() - startNanos;
        long leftNanos = timeout.toNanos() - waitedNanos;
        if (leftNanos <= 0) {
            timeOut(id, timeout);
            return;
        }
        lanes.loopAfter(
                Math.min(leftNanos, Math.min(RESEND_NANOS_MAX, Math.max(RESEND_NANOS_MIN, waitedNanos))),
                () -> sendUntilAnswered(id, payload, startNanos, timeout));
        send(id.peer, REQUEST, payload, false);
    }

    private void send(NodeId to, int kind, Bytes payload, boolean isBulk) {
        if (to.equals(route.self)) {
            receive(to, kind, payload);
        } else {
            route.transport.send(
                    isBulk || payload.size() > SMALL_BYTES_MAX ? Channel.BULK : Channel.MESSAGES,
                    new Envelope(route.cluster, route.number, 0, route.self, to, kind, payload));
        }
    }

    private void onEnvelope(Channel channel, Envelope envelope) {
        if (envelope.cluster().equals(route.cluster) && envelope.to().equals(route.self) && unread.get() < UNREAD_MAX) {
            unread.incrementAndGet();
            lanes.loop(() -> {
                unread.decrementAndGet();
                receive(envelope.from(), envelope.kind(), envelope.payload());
            });
        }
    }

    private void receive(NodeId from, int kind, Bytes payload) {
        try {
            Fields.read(payload, in -> decode(new CallId(from, in.readLong()), kind, in))
                    .run();
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", from, e.getMessage());
        }
    }

    /** Reads the rest of a message, and returns what it causes. */
    private Runnable decode(CallId id, int kind, DataInputStream in) throws IOException {
        if (kind == REQUEST) {
            String topic = in.readUTF();
            Bytes request = Fields.bytes(in);
            return () -> onRequest(id, topic, request);
        }
        CompletableFuture<Bytes> answer = open.getOrDefault(id, new CompletableFuture<>());
        if (kind == ANSWER) {
            Bytes bytes = Fields.bytes(in);
            return () -> answer.complete(bytes);
        }
        ConsensusError error = ErrorCodec.read(in);
        return () -> answer.completeExceptionally(error.asException());
    }

    private void onRequest(CallId id, String topic, Bytes request) {
        CompletableFuture<Bytes> known = served.get(id);
        if (known != null && !known.isDone()) {
            return;
        }
        CompletableFuture<Bytes> answer = known == null ? handle(id, topic, request) : known;
        answer.whenComplete((bytes, failure) -> lanes.loop(() -> reply(id, topic, bytes, failure)));
    }

    private CompletableFuture<Bytes> handle(CallId id, String topic, Bytes request) {
        // Read before the handlers, since the last topic is served before the start ends.
        String phase = isStarting ? STARTING : "";
        Handler handler = handlers.getOrDefault(topic, (from, ignored) -> {
            throw new ConsensusError.Invalid("node " + route.self + phase + UNSERVED + topic + "'").asException();
        });
        CompletableFuture<Bytes> answer =
                CompletableFuture.completedFuture(request).thenCompose(bytes -> handler.answer(id.peer, bytes));
        served.put(id, answer);
        if (served.size() > REMEMBERED_MAX) {
            served.entrySet().stream()
                    .filter(each -> each.getValue().isDone())
                    .map(Map.Entry::getKey)
                    .findFirst()
                    .ifPresent(served::remove);
        }
        return answer;
    }

    private void reply(CallId id, String topic, Bytes answer, @Nullable Throwable failure) {
        Bytes payload = Fields.write(out -> {
            out.writeLong(id.number);
            if (failure == null) {
                Fields.bytes(out, answer);
            } else {
                ErrorCodec.write(errorOf(failure), out);
            }
        });
        if (payload.size() > SMALL_BYTES_MAX) {
            served.remove(id);
        }
        send(id.peer, failure == null ? ANSWER : FAILURE, payload, bulkTopics.contains(topic));
    }

    /**
     * Whether a call has failed because the peer has no handler for its topic, and not because a handler has failed.
     * That is final for a topic that replicas serve before {@link #start}.
     */
    public static boolean isUnserved(Throwable failure) {
        return errorOf(failure) instanceof ConsensusError.Invalid refusal
                && refusal.message().contains(UNSERVED);
    }

    /** Whether the topic {@link #isUnserved} at a peer that is starting, and may still come to serve it. */
    public static boolean isPeerStarting(Throwable failure) {
        return errorOf(failure).message().contains(STARTING + UNSERVED);
    }

    /** The error behind the failure of a stage. */
    public static ConsensusError errorOf(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof ConsensusException known) {
            return known.error();
        }
        return new ConsensusError.Invalid(
                cause instanceof IllegalArgumentException ? String.valueOf(cause.getMessage()) : String.valueOf(cause));
    }

    /** Stops receiving, and fails the open calls with {@link ConsensusError.Closed}. */
    @Override
    public void close() {
        isClosed = true;
        if (isListening) {
            isListening = false;
            route.transport.unlisten(route.number);
        }
        open.values().forEach(answer -> answer.completeExceptionally(new ConsensusError.Closed().asException()));
    }
}
