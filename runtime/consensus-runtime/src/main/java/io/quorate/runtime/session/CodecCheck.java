package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Alarm;
import io.quorate.runtime.support.OpenResults;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Has one member of each {@linkplain OtherVersions other version} decode a command, before the command's first attempt.
 * In the log it would stop the members that cannot decode it, since this replica applies it. Thread-safe.
 *
 * <p>Invariants: one batch is checked at a time, so commands pass in the order of their arrival. Members that are down
 * are left out only if the group can work without them: the others are a majority, or a read has succeeded.
 */
final class CodecCheck {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /** After this time, all members of a version are asked, instead of one. */
    private static final long ASK_ALL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Lets the {@link Submitter} time a command out first: it knows more about a group's trouble. */
    private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Entry(Bytes command, long arrivedNanos, CompletableFuture<Boolean> result) {}

    /** The commands that are being checked. Loop lane only. */
    private static final class Batch {
        final List<Entry> entries;
        final long sinceNanos;
        final Set<Integer> checkedVersions = new HashSet<>();
        final Map<NodeId, CompletableFuture<Bytes>> calls = new TreeMap<>();

        /** Null while this replica reaches a majority. */
        @Nullable
        CompletableFuture<ReadResult> read;

        Batch(List<Entry> entries, long sinceNanos) {
            this.entries = entries;
            this.sinceNanos = sinceNanos;
        }
    }

    private final ConsensusEngine engine;
    private final CodecCalls calls;
    private final OtherVersions others;
    private final ReadRetries reads;
    private final Lanes lanes;
    private final Duration timeout;
    private final Alarm alarm;
    private final OpenResults results = new OpenResults();

    /** Guarded by this. */
    private final Queue<Entry> waiting = new ArrayDeque<>();

    /** Whether a command is here, which later ones must not overtake. Written under the lock. */
    private volatile boolean isBusy;

    /** Loop lane only. */
    private @Nullable Batch current;

    CodecCheck(
            ConsensusEngine engine,
            CodecCalls calls,
            OtherVersions others,
            ReadRetries reads,
            Lanes lanes,
            Duration timeout) {
        this.engine = engine;
        this.calls = calls;
        this.others = others;
        this.reads = reads;
        this.lanes = lanes;
        this.timeout = timeout;
        this.alarm = new Alarm(lanes, () -> Burst.run(this::advance));
    }

    /** Whether a command must be {@linkplain #check checked} now. */
    boolean isNeeded() {
        return others.mayExist() || isBusy;
    }

    /** Completes when the command may be sent, or with a {@link ConsensusException}. */
    CompletionStage<?> check(Bytes command) {
        CompletableFuture<Boolean> result = results.add(new CompletableFuture<>());
        if (!result.isDone() && add(new Entry(command, lanes.nanoTime(), result))) {
            alarm.ringWithin(0);
        }
        return result;
    }

    /** Returns whether the loop lane must be woken. */
    private synchronized boolean add(Entry entry) {
        waiting.add(entry);
        boolean wasIdle = !isBusy;
        isBusy = true;
        return wasIdle;
    }

    private synchronized @Nullable Batch takeBatch(long nowNanos) {
        List<Entry> entries = new ArrayList<>();
        long room = calls.requestBytesMax();
        while (!waiting.isEmpty()) {
            room -= waiting.element().command.size() + CodecCalls.COMMAND_OVERHEAD_BYTES;
            if (room < 0 && !entries.isEmpty()) {
                break;
            }
            entries.add(waiting.remove());
        }
        isBusy = !entries.isEmpty();
        return isBusy ? new Batch(entries, nowNanos) : null;
    }

    private void advance() {
        long now = lanes.nanoTime();
        EngineStatus status = engine.status();
        if (others.ask(status.membership(), now)) {
            alarm.ringWithin(OtherVersions.ASK_NANOS_MAX);
        }
        Batch batch = current == null ? takeBatch(now) : current;
        current = batch;
        if (batch == null) {
            return;
        }
        if (mayPass(batch, status, now)) {
            others.onPassed(status.membership(), now);
            batch.entries.forEach(entry -> entry.result.complete(true));
        } else {
            timeOut(batch, now);
        }
        if (batch.entries.stream().allMatch(entry -> entry.result.isDone())) {
            batch.calls.values().forEach(call -> call.cancel(false));
            current = null;
        }
        alarm.ringWithin(current == null ? 0 : POLL_NANOS);
    }

    /** Asks the members that must still check a batch, and returns whether none is waited for. */
    private boolean mayPass(Batch batch, EngineStatus status, long nowNanos) {
        OtherVersions.Needs needs = others.needs(status, batch.checkedVersions, nowNanos);
        for (List<NodeId> members : needs.reachable().values()) {
            int count = nowNanos - batch.sinceNanos < ASK_ALL_NANOS ? 1 : members.size();
            members.subList(0, count).forEach(member -> ask(member, batch));
        }
        return !needs.isWaiting() && (!needs.lacksMajority() || hasRead(batch));
    }

    /** A call that fails is made again, unless an announcement shows that it is in vain. */
    private void ask(NodeId member, Batch batch) {
        if (batch.calls.containsKey(member)) {
            return;
        }
        CompletableFuture<Bytes> call =
                calls.ask(member, batch.entries.stream().map(Entry::command).toList(), timeout);
        batch.calls.put(member, call);
        call.thenApply(CodecCalls.Answer::decode)
                .whenCompleteAsync(
                        (answer, failure) -> {
                            batch.calls.remove(member);
                            if (failure == null) {
                                onAnswer(member, answer, batch);
                            }
                        },
                        lanes::loop);
    }

    /** The answer names the version, since the member may have restarted with another. */
    private void onAnswer(NodeId member, CodecCalls.Answer answer, Batch batch) {
        for (int i = 0; i < batch.entries.size(); i++) {
            String problem = answer.problems().get(i);
            if (problem != null) {
                batch.entries.get(i).result.completeExceptionally(refusal(member, answer.version(), problem));
            }
        }
        batch.checkedVersions.add(answer.version());
        alarm.ringWithin(0);
    }

    private static ConsensusException refusal(NodeId member, int version, String problem) {
        return new ConsensusError.Invalid(
                        "node "
                                + member
                                + ", with version "
                                + version
                                + " of the state machine, cannot decode the command: "
                                + problem
                                + "; submit it once all members have the same version, or encode it so that both versions read it")
                .asException();
    }

    /** Whether a read, which this starts, has shown that the group works. */
    private boolean hasRead(Batch batch) {
        if (batch.read == null) {
            batch.read = reads.read(ReadMode.LINEARIZABLE).toCompletableFuture();
        }
        if (!batch.read.isDone()) {
            return false;
        }
        if (!(batch.read.join() instanceof ReadResult.Refused refused)
                || refused.error() instanceof ConsensusError.Unsupported) {
            return true;
        }
        batch.read = null;
        if (!reads.isTemporary(refused.error())) {
            ConsensusException failure = refused.error().asException();
            batch.entries.forEach(entry -> entry.result.completeExceptionally(failure));
        }
        return false;
    }

    private void timeOut(Batch batch, long nowNanos) {
        boolean isAsking = !batch.calls.isEmpty();
        long limitNanos = timeout.toNanos() + (isAsking ? 0 : LATE_NANOS);
        for (Entry entry : batch.entries) {
            if (nowNanos - entry.arrivedNanos >= limitNanos && !entry.result.isDone()) {
                String reason = isAsking
                        ? "the nodes "
                                + batch.calls.keySet()
                                + ", with another version of the state machine, have not decoded the command"
                        : engine.explain();
                entry.result.completeExceptionally(
                        new ConsensusException(new ConsensusError.Timeout(timeout), new IllegalStateException(reason)));
            }
        }
    }

    /** Fails the commands that wait here, and all later ones. */
    void fail(ConsensusError error) {
        results.failAll(error);
    }
}
