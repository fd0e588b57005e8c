package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.EncodedResult;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import io.quorate.runtime.host.apply.Holding;
import io.quorate.runtime.session.Outcome.Kind;
import io.quorate.runtime.support.ShortBatch;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results are bounded in a session, among all callers, and in a batch. */
class KeptResultsTest {

    private static final int MIB = 1 << 20;
    private static final Bytes ZEROS = Bytes.wrap(new byte[33 * MIB]);
    private static final long START = 1_000;

    /** A command is the size of its result. */
    private final class Typed extends TypedStateMachine<Long, Bytes> {
        Typed() {
            super(Codec.LONG, Codec.of(Bytes::toByteArray, Bytes::wrap));
        }

        @Override
        protected Bytes execute(Long size) {
            executed++;
            return ZEROS.slice(0, size.intValue());
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    /** The same, on plain bytes. */
    private final class Plain implements StateMachine {
        private long position;

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            executed += decisions.size();
            position = decisions.getLast().position();
            return decisions.stream()
                    .map(each -> ZEROS.slice(0, Codec.LONG.decode(each.command()).intValue()))
                    .toList();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(long restored, InputStream in) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }

    private int executed;
    private long position;
    private StateMachine machine = ReplicaSessions.withSessions(new Plain());

    private void use(boolean isTyped) {
        machine = ReplicaSessions.withSessions(isTyped ? new Typed() : new Plain());
        position = 0;
    }

    private Decision next(Bytes command) {
        return new Decision(++position, 1, command);
    }

    private long openForReplica() {
        machine.apply(List.of(next(new SessionCommand.Open(START, 3_600_000).encode())));
        return position;
    }

    private long openForCaller() {
        long tag = CallerIds.tag("alice", position);
        machine.apply(
                List.of(next(new SessionCommand.OpenForCaller(START, 300_000, tag).encode())));
        return CallerIds.session(tag, position);
    }

    private Decision call(long time, long session, long sequence, long acknowledged, long size) {
        return next(
                new SessionCommand.Call(
                                time,
                                session,
                                sequence,
                                acknowledged,
                                null,
                                Codec.LONG.encode(size),
                                false,
                                true)
                        .encode());
    }

    private Kind apply(Decision decision) {
        return kindsOf(machine.apply(List.of(decision))).getFirst();
    }

    private static List<Kind> kindsOf(List<Bytes> outcomes) {
        return outcomes.stream().map(outcome -> Outcome.decode(outcome).kind()).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBurstRunsUntilItsSessionIsFullAndGoesOnOnceThatIsAcknowledged(boolean isTyped) {
        use(isTyped);
        long session = openForReplica();
        List<Decision> burst = new ArrayList<>();
        for (int sequence = 1; sequence <= 300; sequence++) {
            burst.add(call(START, session, sequence, 0, MIB));
        }

        List<Kind> kinds = kindsOf(machine.apply(burst));

        assertThat(kinds.subList(0, 16)).containsOnly(Kind.APPLIED);
        assertThat(kinds.subList(16, 300)).containsOnly(Kind.DEFERRED);
        assertThat(apply(call(START, session, 16, 0, MIB))).as("a retry").isEqualTo(Kind.APPLIED);
        assertThat(executed).isEqualTo(16);
        assertThat(apply(call(START, session, 17, 1, MIB))).isEqualTo(Kind.APPLIED);
    }

    @Test
    void theCallsOfRelease060AreNeverDeferred() {
        long session = openForReplica();
        for (int sequence = 1; sequence <= 10; sequence++) {
            Bytes command = Codec.LONG.encode(10L * MIB);
            assertThat(
                            apply(
                                    next(
                                            new SessionCommand.Call(
                                                            START, session, sequence, 0, null,
                                                            command)
                                                    .encode())))
                    .isEqualTo(Kind.APPLIED);
        }
    }

    @Test
    void onlyABoundedCallLosesAResultThatIsTooLarge() {
        use(true);
        long session = openForReplica();
        Decision bounded = call(START, session, 1, 0, ZEROS.size());
        Decision ofRelease060 =
                next(
                        new SessionCommand.Call(
                                        START,
                                        session,
                                        2,
                                        1,
                                        null,
                                        Codec.LONG.encode((long) ZEROS.size()))
                                .encode());

        assertThat(machine.apply(List.of(bounded, ofRelease060)))
                .extracting(result -> EncodedResult.parse(result).kind())
                .containsExactly(EncodedResult.Kind.LOST, EncodedResult.Kind.VALUE);
    }

    @Test
    void theOldestCallRunsAlthoughLaterOnesHaveFilledTheSession() {
        long session = openForCaller();
        apply(call(START, session, 3, 0, 10 * MIB));
        apply(call(START, session, 4, 0, 10 * MIB));

        assertThat(apply(call(START, session, 2, 0, 1))).isEqualTo(Kind.DEFERRED);
        assertThat(apply(call(START, session, 1, 0, 1))).isEqualTo(Kind.APPLIED);
    }

    @Test
    void callersWaitForAbandonedResultsButNoReplicaDoesAndNoSessionEnds() {
        long own = openForReplica();
        List<Long> gone =
                List.of(openForCaller(), openForCaller(), openForCaller(), openForCaller());
        long live = openForCaller();
        gone.forEach(session -> apply(call(START, session, 1, 0, 10 * MIB)));
        long late = START + KeptResults.ABANDONED_MILLIS;

        assertThat(apply(call(START, own, 1, 0, MIB))).isEqualTo(Kind.APPLIED);
        assertThat(apply(call(late - 1, live, 1, 0, 1))).isEqualTo(Kind.DEFERRED);
        for (long session : gone) {
            assertThat(apply(call(late - 1, session, 2, 0, 1)))
                    .as("which keeps nothing alive")
                    .isEqualTo(Kind.DEFERRED);
        }
        apply(
                next(
                        SessionCommand.Call.acknowledgement(late - 1, gone.getFirst(), 0, true)
                                .encode()));
        assertThat(apply(call(late, live, 1, 0, 1))).isEqualTo(Kind.APPLIED);

        assertThat(apply(call(late, gone.getFirst(), 1, 0, 1))).isEqualTo(Kind.RETRY);
        assertThat(apply(call(late, gone.getFirst(), 2, 0, 1))).isEqualTo(Kind.APPLIED);
        assertThat(executed).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplayHoldsFewResultsAtATime(boolean isTyped) {
        use(isTyped);
        long session = openForReplica();
        List<Decision> log = new ArrayList<>();
        for (int sequence = 1; sequence <= 40; sequence++) {
            log.add(call(START, session, sequence, (sequence - 1) / 10 * 10, MIB));
        }

        Holding.Applied first = Holding.apply(machine, log);
        assertThat(first.results()).hasSize(4);
        assertThat(first.release()).isCompleted();

        ShortBatch.replay(machine, log.subList(4, 40));
        assertThat(executed).isEqualTo(40);
    }

    @Test
    void theProposalsOfATypedStateEndTheirBatchToo() {
        use(true);
        Bytes large = Codec.LONG.encode(3L * MIB);

        assertThat(Holding.apply(machine, List.of(next(large), next(large), next(large))).results())
                .hasSize(2);
        assertThat(machine.lastApplied()).isEqualTo(2);
    }

    @Test
    void whatIsDeferredDoesNotDependOnTheBatching() {
        List<Kind> seen = new ArrayList<>();
        for (int seed = 1; seed <= 100; seed++) {
            Random random = new Random(seed);
            List<Decision> log = randomLog(random);
            List<Kind> alone = log.stream().map(this::apply).toList();

            randomLog(new Random(seed));
            List<Kind> together = new ArrayList<>();
            while (together.size() < log.size()) {
                int end = Math.min(log.size(), together.size() + 1 + random.nextInt(40));
                together.addAll(
                        kindsOf(ShortBatch.apply(machine, log.subList(together.size(), end))));
            }
            assertThat(together).as("seed %d", seed).isEqualTo(alone);
            seen.addAll(alone);
        }
        assertThat(seen).contains(Kind.APPLIED, Kind.DEFERRED, Kind.RETRY);
    }

    /** Opens sessions in a new state, and draws runs of their calls, some of them repeated. */
    private List<Decision> randomLog(Random random) {
        use(false);
        long[] sessions = {openForReplica(), openForCaller(), openForCaller(), openForCaller()};
        long[] acknowledged = new long[sessions.length];
        long time = START;
        List<Decision> log = new ArrayList<>();
        for (int run = 0; run < 30; run++) {
            int which = random.nextInt(sessions.length);
            time += random.nextInt(1_500);
            acknowledged[which] += random.nextInt(3) * random.nextInt(6);
            long first = acknowledged[which] + 1 + random.nextInt(8);
            long end = first + random.nextInt(20);
            for (long sequence = first; sequence < end; sequence++) {
                // Many sizes lie just below a power of two, where the overhead decides.
                long size = (MIB << random.nextInt(3)) - random.nextInt(100);
                log.add(call(time, sessions[which], sequence, acknowledged[which], size));
            }
        }
        return log;
    }
}
