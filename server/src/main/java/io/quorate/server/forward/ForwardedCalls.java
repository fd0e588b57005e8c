package io.quorate.server.forward;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.support.session.SequenceWindow;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls over a {@link ForwardLink} for a group whose commands need not belong to a session, so that the receiver cannot
 * detect a second copy in its state. A call is sent once, and is not retried. While its answer is late, small probes
 * ask after it, so that it fails soon if it or its answer was lost. Thread-safe.
 *
 * <p>Invariant: a handler runs at most once for a call, although the transport may duplicate it. A call names the boot
 * of its receiver, and that boot remembers which calls it has served.
 */
public final class ForwardedCalls implements AutoCloseable {
    /** How often the open calls are checked for timeouts and lost connections. */
    public static final long POLL_MILLIS = 50;

    /** How long a connection counts as working after it was checked. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** A call begins with the receiver's boot, and the number up to which calls have ended. */
    private static final int HEADER_BYTES = 2 * Long.BYTES;

    /** How far the number of a call may be above that of the oldest open one. */
    private static final int WINDOW = 1 << 20;

    /** The wait for the first probe, beyond two round trips. It doubles with each probe. */
    private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Serves calls on a thread of the transport, and must not block. */
    public interface Handler {
        /** The answer, of 1 to {@link #bytesMax} bytes. */
        CompletionStage<Bytes> answer(NodeId from, Bytes request);
    }

    /** What the calls need from their node. */
    public interface Host {
        /** A number that differs between the starts of this node. */
        long boot();

        /** Empty while there is none, or its boot is unknown. */
        Optional<Connection> connectionTo(NodeId peer);

        long nanoTime();

        /** Runs a task after {@link #POLL_MILLIS}. */
        void poll(Runnable task);
    }

    /**
     * A connection to a peer.
     *
     * @param boot the boot at its other end; any other ignores the calls
     * @param number differs between the connections to that peer
     */
    public record Connection(long boot, long number) {}

    private record Boot(NodeId node, long number) {}

    private static final class Call {
        final CompletableFuture<Bytes> answer = new CompletableFuture<>();
        final int bytes;
        final long sentNanos;
        final long timeoutNanos;
        final BooleanSupplier isObsolete;
        int probes;

        Call(int bytes, long sentNanos, long timeoutNanos, BooleanSupplier isObsolete) {
            this.bytes = bytes;
            this.sentNanos = sentNanos;
            this.timeoutNanos = timeoutNanos;
            this.isObsolete = isObsolete;
        }
    }

    /** The state of a call at its receiver. */
    private enum Served {
        RUNNING,
        ANSWERED,
        ANSWERED_IN_BULK
    }

    /** The calls over one connection. */
    private static final class Outgoing {
        final NodeId to;
        final Connection connection;
        final Map<Long, Call> open = new LinkedHashMap<>();
        long checkedNanos;

        Outgoing(NodeId to, Connection connection) {
            this.to = to;
            this.connection = connection;
        }
    }

    private final ForwardLink link;
    private final Host host;
    private final Handler handler;
    private final long openBytesMax;
    private final Map<NodeId, Outgoing> outgoing = new TreeMap<>();

    /** The numbers of the calls that each boot of a peer has made here. Guarded by itself. */
    private final Map<Boot, SequenceWindow<Served>> served = new HashMap<>();

    private long lastNumber;
    private long openBytes;
    private boolean isPolling;
    private boolean isClosed;

    /** @param openBytesMax the total size of the open requests above which calls are refused */
    public ForwardedCalls(ForwardLink link, Host host, long openBytesMax, Handler handler) {
        this.link = link;
        this.host = host;
        this.openBytesMax = openBytesMax;
        this.handler = handler;
    }

    /** Starts to receive calls and answers. */
    public void start() {
        link.onUnsent(this::onUnsent);
        link.listen(this::onRun);
    }

    /** The size of the largest request or answer. */
    public int bytesMax() {
        return link.bodyBytesMax() - HEADER_BYTES;
    }

    /**
     * Calls the handler of a peer.
     *
     * @return fails with {@link NoAnswer}, or with a {@link ConsensusException} if the call exceeds a limit and was not
     *     sent
     */
    public CompletableFuture<Bytes> call(NodeId to, Bytes request, long timeoutNanos) {
        return call(to, request, timeoutNanos, () -> false);
    }

    /** As {@link #call(NodeId, Bytes, long)}, but also stops waiting once {@code isObsolete}, which must not block. */
    public CompletableFuture<Bytes> call(NodeId to, Bytes request, long timeoutNanos, BooleanSupplier isObsolete) {
        long now = host.nanoTime();
        Call call = new Call(request.size(), now, timeoutNanos, isObsolete);
        List<Runnable> actions = new ArrayList<>(1);
        synchronized (this) {
            Outgoing peer = isClosed ? null : connected(to, now, actions);
            if (peer == null) {
                fail(call, new NoAnswer("no connection to its peer port", false), actions);
            } else {
                problem(peer, call)
                        .ifPresentOrElse(
                                error -> fail(call, error.asException(), actions),
                                () -> open(peer, call, request, actions));
            }
        }
        actions.forEach(Runnable::run);
        return call.answer;
    }

    /** The calls over the present connection. Fails those that a lost one has carried. */
    private @Nullable Outgoing connected(NodeId to, long now, List<Runnable> actions) {
        Outgoing peer = outgoing.get(to);
        if (peer != null && now - peer.checkedNanos < CHECK_NANOS) {
            return peer;
        }
        Optional<Connection> present = host.connectionTo(to);
        if (peer != null && !present.equals(Optional.of(peer.connection))) {
            failAll(peer, "the connection to its peer port was lost", actions);
            outgoing.remove(to);
        }
        if (present.isEmpty()) {
            return null;
        }
        peer = outgoing.computeIfAbsent(to, node -> new Outgoing(node, present.get()));
        peer.checkedNanos = now;
        return peer;
    }

    private Optional<ConsensusError> problem(Outgoing peer, Call call) {
        if (call.bytes > bytesMax()) {
            return Optional.of(new ConsensusError.TooLarge("a forwarded call", call.bytes, bytesMax()));
        }
        if (openBytes > 0 && openBytes + call.bytes > openBytesMax) {
            return Optional.of(new ConsensusError.Overloaded("the size of forwarded calls", openBytesMax));
        }
        return lastNumber - ended(peer) < WINDOW
                ? Optional.empty()
                : Optional.of(new ConsensusError.Overloaded("the number of forwarded calls", WINDOW));
    }

    /** The number up to which no call to this peer is open. */
    private long ended(Outgoing peer) {
        return peer.open.isEmpty() ? lastNumber : peer.open.keySet().iterator().next() - 1;
    }

    private void open(Outgoing peer, Call call, Bytes request, List<Runnable> actions) {
        long ended = ended(peer);
        long number = ++lastNumber;
        peer.open.put(number, call);
        openBytes += call.bytes;
        actions.add(() -> send(peer, number, ended, request));
        if (!isPolling) {
            isPolling = true;
            host.poll(this::poll);
        }
    }

    private void send(Outgoing peer, long number, long ended, Bytes request) {
        ByteBuffer body = ByteBuffer.allocate(HEADER_BYTES + request.size());
        request.copyTo(body.putLong(peer.connection.boot()).putLong(ended));
        link.send(peer.to, ForwardLink.Kind.COMMAND, Run.of(host.boot(), number, Bytes.wrap(body.array())));
    }

    private void poll() {
        long now = host.nanoTime();
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            for (NodeId node : List.copyOf(outgoing.keySet())) {
                Outgoing peer = connected(node, now, actions);
                if (peer != null) {
                    peer.open.values().removeIf(call -> giveUp(call, now, actions));
                    probeLate(peer, now, actions);
                }
            }
            isPolling = outgoing.values().stream().anyMatch(peer -> !peer.open.isEmpty());
            if (isPolling) {
                host.poll(this::poll);
            }
        }
        actions.forEach(Runnable::run);
    }

    private boolean giveUp(Call call, long now, List<Runnable> actions) {
        boolean isLate = now - call.sentNanos >= call.timeoutNanos;
        if (!isLate && !call.isObsolete.getAsBoolean()) {
            return false;
        }
        openBytes -= call.bytes;
        fail(call, new NoAnswer(isLate ? "timed out" : "it is no longer known to lead", true), actions);
        return true;
    }

    private void probeLate(Outgoing peer, long now, List<Runnable> actions) {
        long waitNanos = PROBE_NANOS + 2 * link.roundTripNanos(peer.to);
        peer.open.forEach((number, call) -> {
            if (now - call.sentNanos >= waitNanos << call.probes) {
                call.probes++;
                Run probe = Run.of(host.boot(), number, Bytes.EMPTY);
                Channel channel = link.channelOf(HEADER_BYTES + call.bytes);
                actions.add(() -> link.send(channel, peer.to, ForwardLink.Kind.PROBE, probe));
            }
        });
    }

    private void failAll(Outgoing peer, String reason, List<Runnable> actions) {
        for (Call call : peer.open.values()) {
            openBytes -= call.bytes;
            fail(call, new NoAnswer(reason, true), actions);
        }
        peer.open.clear();
    }

    private static void fail(Call call, RuntimeException why, List<Runnable> actions) {
        actions.add(() -> call.answer.completeExceptionally(why));
    }

    private void onRun(NodeId from, ForwardLink.Kind kind, Run run) {
        for (int i = 0; i < run.bodies().size(); i++) {
            Bytes body = run.bodies().get(i);
            if (kind == ForwardLink.Kind.COMMAND) {
                onCall(new Boot(from, run.session()), run.first() + i, body);
            } else if (kind == ForwardLink.Kind.OUTCOME && run.session() == host.boot()) {
                take(from, run.first() + i).ifPresent(call -> complete(call, body));
            } else if (kind == ForwardLink.Kind.PROBE) {
                onProbe(new Boot(from, run.session()), run.first() + i);
            }
        }
    }

    /** A call that may have run gets no refusal, which its caller would take for its outcome. */
    private void onCall(Boot from, long number, Bytes body) {
        if (body.size() >= HEADER_BYTES
                && body.getLong(0) == host.boot()
                && isNew(from, number, body.getLong(Long.BYTES))) {
            handler.answer(from.node(), body.slice(HEADER_BYTES, body.size()))
                    .thenAccept(answer -> answer(from, number, answer));
        }
    }

    private void answer(Boot to, long number, Bytes answer) {
        link.send(to.node(), ForwardLink.Kind.OUTCOME, Run.of(to.number(), number, answer));
        Served state = link.channelOf(answer.size()) == Channel.BULK ? Served.ANSWERED_IN_BULK : Served.ANSWERED;
        synchronized (served) {
            SequenceWindow<Served> known = Objects.requireNonNull(served.get(to));
            if (number > known.floor()) {
                known.put(number, state);
            }
        }
    }

    /** Gives a call that is not running an empty answer, behind the real one if there was one. */
    private void onProbe(Boot from, long number) {
        Served state;
        synchronized (served) {
            SequenceWindow<Served> known = served.get(from);
            state = known == null ? null : known.get(number);
        }
        if (state != Served.RUNNING) {
            link.send(
                    state == Served.ANSWERED_IN_BULK ? Channel.BULK : Channel.MESSAGES,
                    from.node(),
                    ForwardLink.Kind.OUTCOME,
                    Run.of(from.number(), number, Bytes.EMPTY));
        }
    }

    private boolean isNew(Boot from, long number, long ended) {
        synchronized (served) {
            SequenceWindow<Served> known = served.computeIfAbsent(from, boot -> new SequenceWindow<>(ended));
            known.raiseFloor(ended, forgotten -> {});
            boolean isNew = number > known.floor() && number - known.floor() <= WINDOW && known.get(number) == null;
            if (isNew) {
                known.put(number, Served.RUNNING);
            }
            return isNew;
        }
    }

    private static void complete(Call call, Bytes answer) {
        if (answer.isEmpty()) {
            call.answer.completeExceptionally(new NoAnswer("the call or its answer was lost", true));
        } else {
            call.answer.complete(answer);
        }
    }

    /** An empty answer stands for one that the transport has refused. */
    private void onUnsent(NodeId to, ForwardLink.Kind kind, Run run) {
        for (int i = 0; i < run.bodies().size(); i++) {
            long number = run.first() + i;
            if (kind == ForwardLink.Kind.COMMAND) {
                NoAnswer unsent = new NoAnswer("the queue to its peer port takes nothing", false);
                take(to, number).ifPresent(call -> call.answer.completeExceptionally(unsent));
            } else if (!run.bodies().get(i).isEmpty()) {
                link.send(to, kind, Run.of(run.session(), number, Bytes.EMPTY));
            }
        }
    }

    private synchronized Optional<Call> take(NodeId to, long number) {
        Optional<Call> call = Optional.ofNullable(outgoing.get(to)).map(peer -> peer.open.remove(number));
        openBytes -= call.isPresent() ? call.get().bytes : 0;
        return call;
    }

    /** Stops receiving, and fails the open calls. */
    @Override
    public void close() {
        link.close();
        List<Runnable> actions = new ArrayList<>();
        synchronized (this) {
            isClosed = true;
            outgoing.values().forEach(peer -> failAll(peer, "this node stops", actions));
        }
        actions.forEach(Runnable::run);
    }
}
