package io.quorate.runtime.session;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.poll.Polls;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Checks that all members have a version, before a command puts it into use. The check precedes the command's first
 * attempt, so a refusal proves that the command has no effect. Thread-safe.
 */
final class VersionCheck {

    /** How long a silent member is waited for, since it may be starting. */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A check that is under way, and the number of commands that wait for it. */
    private record Shared(CompletableFuture<Boolean> result, AtomicInteger commands) {}

    private final Map<Integer, Shared> byVersion = new ConcurrentHashMap<>();
    private final ConsensusEngine engine;
    private final ReplicatedContext context;
    private final PeerClocks clocks;
    private final ReadRetries reads;
    private final Polls polls;
    private final Duration timeout;
    private final LongSupplier nanoTime;

    /**
     * The version that was last refused. Later commands wait behind a check, so the next one waits for no member that
     * is down.
     */
    private volatile int refusedVersion;

    VersionCheck(
            ConsensusEngine engine,
            ReplicatedContext context,
            PeerClocks clocks,
            ReadRetries reads,
            Polls polls,
            Duration timeout,
            LongSupplier nanoTime) {
        this.engine = engine;
        this.context = context;
        this.clocks = clocks;
        this.reads = reads;
        this.polls = polls;
        this.timeout = timeout;
        this.nanoTime = nanoTime;
    }

    /**
     * Whether a version needs no check. A member that lacks a version in use stops anyway, so refusing further commands
     * would help nobody.
     */
    boolean isInUse(int version) {
        return version <= context.versions().inUse();
    }

    /** Completes when a command may require the version, or with a {@link ConsensusException}. */
    CompletionStage<?> await(int version) {
        Shared fresh = new Shared(new CompletableFuture<>(), new AtomicInteger());
        Shared running = byVersion.putIfAbsent(version, fresh);
        if (running != null) {
            return running.commands.incrementAndGet() < polls.countMax()
                    ? running.result
                    : CompletableFuture.failedStage(polls.overloaded());
        }
        reads.read(ReadMode.LINEARIZABLE)
                .thenCompose(read -> afterRead(version, read))
                .whenComplete((allowed, failure) -> {
                    byVersion.remove(version);
                    if (failure == null) {
                        fresh.result.complete(allowed);
                    } else {
                        fresh.result.completeExceptionally(failure);
                    }
                });
        return fresh.result;
    }

    private CompletionStage<Boolean> afterRead(int version, ReadResult read) {
        if (read instanceof ReadResult.Refused refused && !(refused.error() instanceof ConsensusError.Unsupported)) {
            throw reads.isTemporary(refused.error())
                    ? timedOut(refused.error().message())
                    : refused.error().asException();
        }
        return polls.until(waited -> check(version, waited));
    }

    private ConsensusException timedOut(String reason) {
        return new ConsensusException(new ConsensusError.Timeout(timeout), new IllegalStateException(reason));
    }

    /** Asks the members again, since the table does not show a rollback at once. */
    private Optional<Boolean> check(int version, long waitedNanos) {
        if (isInUse(version)) {
            return Optional.of(true);
        }
        Membership membership = engine.status().membership();
        clocks.ask(membership, nanoTime.getAsLong());
        List<NodeId> members = membership.members().stream().map(Member::id).toList();
        VersionTable table = context.versions();
        if (waitedNanos < Math.min(ANSWER_NANOS, timeout.toNanos())
                && members.stream().anyMatch(member -> isAwaited(member, version, waitedNanos))) {
            return Optional.empty();
        }
        List<NodeId> lacking = members.stream()
                .filter(id -> answerOf(id, waitedNanos).orElse(table.versionOf(id)) < version)
                .toList();
        if (!lacking.isEmpty()) {
            refusedVersion = version;
            throw new ConsensusError.VersionLacking(version, lacking).asException();
        }
        if (members.stream().allMatch(member -> table.versionOf(member) >= version)) {
            return Optional.of(true);
        }
        if (waitedNanos >= timeout.toNanos()) {
            throw timedOut("the leader has not recorded the members' versions");
        }
        return Optional.empty();
    }

    private boolean isAwaited(NodeId member, int version, long waitedNanos) {
        return answerOf(member, waitedNanos).isEmpty()
                && ((version != refusedVersion && context.versions().versionOf(member) < version)
                        || clocks.connected().contains(member));
    }

    private OptionalInt answerOf(NodeId member, long waitedNanos) {
        return clocks.announcements().versionOf(member, waitedNanos);
    }
}
