package io.quorate.server.namespace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramId;
import io.quorate.kv.state.BoundedCall;
import io.quorate.kv.state.LimitedCall;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScriptQuotaTest {
    private static final long MIB = 1 << 20;
    private static final KvCommand.Run CALL =
            LimitedCall.of(new KvCommand.Run(new ProgramId("p", 1), List.of(), KvLimits.DEFAULT, List.of()));

    private final Queue<Runnable> log = new ArrayDeque<>();
    private final ScriptQuota quota = new ScriptQuota(new FakeRoom(), 64 * MIB);
    private long room = 10 * MIB;
    private boolean isFull;
    private boolean canBound = true;
    private int boundedCalls;

    private final class FakeRoom implements ScriptQuota.Room {
        @Override
        public boolean mustBound(KvCommand.Run call) {
            return true;
        }

        @Override
        public boolean canBound(KvCommand.Run call) {
            return canBound;
        }

        @Override
        public boolean isOverrun() {
            return room < -Quota.OVERRUN_BYTES;
        }

        @Override
        public long bytes() {
            return room;
        }

        @Override
        public boolean takesOnlyDeletions() {
            return isFull;
        }

        @Override
        public String subject() {
            return "no room";
        }
    }

    /** Proposes a script that adds so many bytes. The result says whether it has run. */
    private CompletableFuture<Boolean> propose(long growth) {
        return quota.pass(CALL, call -> {
                    CompletableFuture<KvOutcome.Replied> outcome = new CompletableFuture<>();
                    log.add(() -> apply(call, growth, outcome));
                    return outcome;
                })
                .handle((reply, failure) -> {
                    if (failure != null) {
                        assertThat(failure)
                                .hasMessageContaining(canBound ? "no room for the " + growth : "runs no scripts");
                    }
                    return failure == null;
                })
                .toCompletableFuture();
    }

    private void apply(KvCommand.Run call, long growth, CompletableFuture<KvOutcome.Replied> outcome) {
        long bound = BoundedCall.decode(call).map(BoundedCall::growthBytesMax).orElse(Long.MAX_VALUE);
        boundedCalls += bound == Long.MAX_VALUE ? 0 : 1;
        if (growth > bound) {
            outcome.completeExceptionally(
                    new KvException(new KvError.TooLarge("the growth of a bounded call", growth, bound)));
        } else {
            room -= growth;
            outcome.complete(new KvOutcome.Replied(1, Bytes.EMPTY));
        }
    }

    /** Proposes such scripts together, and returns how many have run. */
    private long run(int count, long growth) {
        List<CompletableFuture<Boolean>> all =
                Stream.generate(() -> propose(growth)).limit(count).toList();
        while (!log.isEmpty()) {
            log.remove().run();
        }
        return all.stream().filter(CompletableFuture::join).count();
    }

    @Test
    void aScriptGetsAllTheRoomAndNoMore() {
        assertThat(run(1, 11 * MIB)).isZero();
        assertThat(run(1, 10 * MIB)).isOne();
        assertThat(run(1, ScriptQuota.SLACK_BYTES)).isOne();
        assertThat(run(1, 1)).isZero();
        assertThat(run(1, 0)).isOne();
    }

    @Test
    void scriptsThatAreUnderWayTogetherShareTheRoom() {
        assertThat(run(50, 1_000)).isEqualTo(50);
        assertThat(run(50, MIB)).isPositive();
        assertThat(room).isGreaterThanOrEqualTo(-ScriptQuota.SLACK_BYTES);
    }

    @Test
    void farFromTheQuotaCallsKeepTheirForm() {
        room = 1_024 * MIB;
        assertThat(run(3, MIB)).isEqualTo(3);
        assertThat(boundedCalls).isZero();

        run(50, 64 * MIB);
        assertThat(room).isGreaterThanOrEqualTo(-ScriptQuota.SLACK_BYTES);
    }

    @Test
    void cleaningUpAboveTheQuotaMayAddALittleBeyondWhatItFrees() {
        room = -10 * MIB;
        isFull = true;
        assertThat(run(100, 10_000)).isPositive();
        assertThat(room).isGreaterThanOrEqualTo(-10 * MIB - ScriptQuota.CLEAN_UP_BYTES);

        room -= MIB;
        assertThat(run(1, 10_000)).isZero();
        room += MIB;
        assertThat(run(1, 10_000)).as("after other writes have come and gone").isZero();

        assertThat(run(1, -MIB)).isOne();
        assertThat(run(1, 10_000)).isOne();
    }

    @Test
    void whileCallsCannotBeBoundedAnOverrunStopsScripts() {
        canBound = false;
        assertThat(run(1, 10 * MIB + Quota.OVERRUN_BYTES)).isOne();
        assertThat(run(1, 1)).isOne();
        assertThat(run(1, 1)).isZero();
        assertThat(boundedCalls).isZero();

        canBound = true;
        assertThat(run(1, -MIB)).isOne();
    }
}
