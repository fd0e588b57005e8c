package io.quorate.runtime.node;

import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.runtime.group.ContactWatch;
import io.quorate.runtime.group.GroupView;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a group's leader still hears a member, which this node may be unable to reach. One report of a
 * recent contact does not tell, since a contact does not age while the group sleeps. The questions keep the group
 * awake. For one thread.
 */
final class LeaderContact {
    private static final Duration PERIOD = Duration.ofMillis(50);
    private static final long SILENCE_MILLIS = 1_000;

    enum Verdict {
        UNKNOWN,
        HEARD,
        SILENT
    }

    private final NodeId member;
    private final LongSupplier nanoTime;
    private final ContactWatch watch;

    private @Nullable CompletableFuture<GroupView> question;
    private long dueNanos;
    private Verdict verdict = Verdict.UNKNOWN;

    LeaderContact(NodeId member, LongSupplier nanoTime) {
        this.member = member;
        this.nanoTime = nanoTime;
        this.watch = new ContactWatch(nanoTime, PERIOD);
        this.dueNanos = nanoTime.getAsLong();
    }

    /** Takes the leader's answer if it has come, and asks again while that leaves a doubt. */
    Verdict poll(Supplier<CompletableFuture<GroupView>> askLeader) {
        if (question != null && question.isDone()) {
            verdict = question.thenApply(this::judge)
                    .exceptionally(any -> Verdict.UNKNOWN)
                    .join();
            question = null;
        }
        long now = nanoTime.getAsLong();
        if (verdict == Verdict.UNKNOWN && question == null && now - dueNanos >= 0) {
            question = askLeader.get();
            dueNanos = now + PERIOD.toNanos();
        }
        return verdict;
    }

    private Verdict judge(GroupView view) {
        long ageMillis =
                view.peer(member).map(EngineStatus.Peer::sinceContactMillis).orElse(-1L);
        if (view.node().equals(member) || watch.isNew(ageMillis)) {
            return Verdict.HEARD;
        }
        return ageMillis < 0 || ageMillis >= SILENCE_MILLIS ? Verdict.SILENT : Verdict.UNKNOWN;
    }
}
