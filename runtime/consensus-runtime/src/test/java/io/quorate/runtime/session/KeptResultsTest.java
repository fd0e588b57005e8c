package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TypedStateMachine;
import io.quorate.api.internal.SpoolFolder;
import io.quorate.runtime.host.apply.Holding;
import io.quorate.runtime.session.Outcome.Kind;
import io.quorate.runtime.support.ShortBatch;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Results are bounded in a session, among all callers, and in a batch. */
class KeptResultsTest {

    private static final int MIB = 1 << 20;
    private static final Bytes DATA = randomBytes(10 * MIB);
    private static final long START = 1_000;

    /** A command is the size of its result. */
    private final class Typed extends TypedStateMachine<Long, Bytes> {
        Typed() {
            super(Codec.LONG, Codec.of(Bytes::toByteArray, Bytes::wrap));
        }

        @Override
        protected Bytes execute(Long size) {
            executed++;
            if (size < 0) {
                throw new IllegalArgumentException("x".repeat(1_000));
            }
            return DATA.slice(0, size.intValue());
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    /** The same, on plain bytes. */
    private class Plain implements StateMachine {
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
                    .map(each -> DATA.slice(0, Codec.LONG.decode(each.command()).intValue()))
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

    /** The same, with commits. */
    private final class Durable extends Plain implements DurableStateMachine {
        @Override
        public Bytes execute(Decision decision) {
            return apply(List.of(decision)).getFirst();
        }

        @Override
        public void commit(long committed, Map<Bytes, Optional<Bytes>> sessionRows) {}

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return Map.of();
        }
    }

    private int executed;
    private long position;
    private StateMachine machine = ReplicaSessions.withSessions(new Plain());

    private static Bytes randomBytes(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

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
        machine.apply(List.of(next(new SessionCommand.OpenForCaller(START, 300_000, tag).encode())));
        return CallerIds.session(tag, position);
    }

    private Decision call(long time, long session, long sequence, long acknowledged, long size) {
        return next(
                new SessionCommand.Call(time, session, sequence, acknowledged, null, Codec.LONG.encode(size)).encode());
    }

    private Outcome outcomeOf(Decision decision) {
        return Outcome.decode(machine.apply(List.of(decision)).getFirst());
    }

    private void assertResult(Decision decision, int size) {
        assertThat(outcomeOf(decision).detail().equals(DATA.slice(0, size)))
                .as("a result of %d bytes", size)
                .isTrue();
    }

    @Test
    void aBurstRunsWholeAndItsResultsComeAsTheyAreAcknowledged() {
        long session = openForReplica();
        List<Decision> burst = new ArrayList<>();
        for (int sequence = 1; sequence <= 40; sequence++) {
            burst.add(call(START, session, sequence, 0, MIB + sequence));
        }

        List<Outcome> outcomes =
                machine.apply(burst).stream().map(Outcome::decode).toList();

        assertThat(outcomes.subList(0, 16)).allMatch(outcome -> outcome.kind() == Kind.APPLIED);
        assertThat(outcomes.subList(16, 40)).allMatch(KeptResults.WAITING::equals);
        assertThat(outcomeOf(call(START, session, 17, 0, MIB + 17))).isEqualTo(KeptResults.WAITING);
        for (int sequence = 17; sequence <= 40; sequence++) {
            assertResult(call(START, session, sequence, sequence - 10, MIB + sequence), MIB + sequence);
        }
        assertResult(call(START, session, 40, 30, MIB + 40), MIB + 40);
        assertThat(executed).isEqualTo(40);
    }

    @Test
    void theOldestResultComesAlthoughLaterOnesHaveFilledTheSession() {
        long session = openForCaller();
        assertResult(call(START, session, 3, 0, 10 * MIB), 10 * MIB);
        assertResult(call(START, session, 4, 0, 10 * MIB), 10 * MIB);

        assertThat(outcomeOf(call(START, session, 2, 0, MIB))).isEqualTo(KeptResults.WAITING);
        assertResult(call(START, session, 1, 0, MIB), MIB);
    }

    @Test
    void staleResultsMakeWayForOtherCallersAndAreNotLost() {
        long own = openForReplica();
        List<Long> slow = List.of(openForCaller(), openForCaller(), openForCaller(), openForCaller());
        long live = openForCaller();
        slow.forEach(session -> assertResult(call(START, session, 1, 0, 10 * MIB), 10 * MIB));
        long late = START + KeptResults.STALE_MILLIS;

        assertResult(call(START, own, 1, 0, MIB), MIB);
        assertThat(outcomeOf(call(late - 1, live, 1, 0, MIB))).isEqualTo(KeptResults.WAITING);
        assertResult(call(late - 1, live, 2, 0, 100), 100);
        assertResult(call(late, live, 1, 0, MIB), MIB);

        assertResult(call(late, slow.getFirst(), 1, 0, 10 * MIB), 10 * MIB);
        assertThat(executed).isEqualTo(7);
    }

    @Test
    void aSnapshotLacksASpilledResultButItsCommandNeverRunsAgain() throws IOException {
        use(true);
        long session = openForReplica();
        for (int sequence = 1; sequence <= 3; sequence++) {
            outcomeOf(call(START, session, sequence, 0, 10 * MIB));
        }
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        machine.prepareSnapshot().writeTo(saved);
        assertThat(saved.size()).isLessThan(21 * MIB);

        machine.restore(position, new ByteArrayInputStream(saved.toByteArray()));
        assertThat(outcomeOf(call(START, session, 3, 0, 10 * MIB)))
                .as("at the replica that has spilled it")
                .isEqualTo(KeptResults.WAITING);

        machine.apply(List.of(
                next(SessionCommand.Call.acknowledgement(START, session, 3).encode())));
        machine.restore(position, new ByteArrayInputStream(saved.toByteArray()));
        assertThat(outcomeOf(call(START, session, 3, 0, 10 * MIB)).encode())
                .as("once that has freed it")
                .isEqualTo(KeptResults.ABSENT);

        machine = ReplicaSessions.withSessions(new Typed());
        machine.restore(position, new ByteArrayInputStream(saved.toByteArray()));

        assertThat(outcomeOf(call(START, session, 3, 2, 10 * MIB)).encode()).isEqualTo(KeptResults.ABSENT);
        assertThat(executed).isEqualTo(3);
    }

    @Test
    void spilledResultsLieInAFileUntilTheyAreDropped(@TempDir Path folder) {
        SpilledResults spilled = new SpilledResults();
        AtomicInteger blocks = new AtomicInteger();
        spilled.setFolder(new SpoolFolder(folder, () -> MIB + blocks.incrementAndGet()));
        for (int sequence = 1; sequence <= 3; sequence++) {
            spilled.put(1, sequence, DATA.slice(sequence, MIB));
        }

        spilled.dropUpTo(session -> 1);

        assertThat(blocks).hasValue(11);
        assertThat(spilled.contains(1, 1)).isFalse();
        assertThat(spilled.take(1, 3).orElseThrow().equals(DATA.slice(3, MIB))).isTrue();
        assertThat(spilled.take(1, 2).orElseThrow().equals(DATA.slice(2, MIB))).isTrue();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void resultsBeyondTheLastFileAreLostUntilOneIsFree() {
        SpilledResults spilled = new SpilledResults(1);
        for (int sequence = 1; sequence <= 5; sequence++) {
            spilled.put(1, sequence, DATA.slice(sequence, 100));
        }
        assertThat(spilled.contains(1, 5)).isFalse();

        assertThat(spilled.take(1, 4)).contains(DATA.slice(4, 100));
        spilled.put(1, 6, DATA.slice(6, 100));

        assertThat(spilled.take(1, 6)).contains(DATA.slice(6, 100));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplayHoldsFewResultsAtATime(boolean isTyped) {
        use(isTyped);
        long session = openForReplica();
        List<Decision> log = new ArrayList<>();
        for (int sequence = 1; sequence <= 40; sequence++) {
            log.add(call(START, session, sequence, (sequence - 1) / 10 * 10L, MIB));
        }

        Holding.Applied first = Holding.apply(machine, log);
        assertThat(first.results()).hasSize(4);
        assertThat(first.release()).isCompleted();

        ShortBatch.replay(machine, log.subList(4, 40));
        assertThat(executed).isEqualTo(40);
    }

    @Test
    void aCommitOfAStateOnDiskHasFewResults() {
        machine = ReplicaSessions.withSessions(new Durable());
        Bytes large = Codec.LONG.encode(3L * MIB);

        assertThat(Holding.apply(machine, List.of(next(large), next(large), next(large)))
                        .results())
                .hasSize(2);
        assertThat(executed).isEqualTo(2);
    }

    @Test
    void spilledResultsEndTheirBatchToo() {
        long session = openForReplica();
        outcomeOf(call(START, session, 1, 0, 10 * MIB));
        outcomeOf(call(START, session, 2, 0, 10 * MIB));
        List<Decision> burst = new ArrayList<>();
        for (int sequence = 3; sequence <= 20; sequence++) {
            burst.add(call(START, session, sequence, 0, MIB));
        }

        Holding.Applied first = Holding.apply(machine, burst);

        assertThat(first.results()).hasSize(4).containsOnly(KeptResults.WAITING.encode());
        assertThat(first.release()).isCompleted();
    }

    @Test
    void aRunEndsByWhatAnEarlierRunOfItsBatchHasSpilled() {
        long session = openForReplica();
        outcomeOf(call(START, session, 1, 0, 10 * MIB));
        outcomeOf(call(START, session, 2, 0, 10 * MIB));
        List<Decision> runs = new ArrayList<>(List.of(call(START, session, 3, 0, 1_000_000)));
        for (int sequence = 4; sequence <= 13; sequence++) {
            runs.add(call(START + 1, session, sequence, 0, 1_000_000));
        }

        assertThat(Holding.apply(machine, runs).results()).hasSize(5);
    }

    @Test
    void aRejectionIsNeverWithheld() {
        use(true);
        long session = openForReplica();
        outcomeOf(call(START, session, 1, 0, 10 * MIB));
        outcomeOf(call(START, session, 2, 0, 10 * MIB));

        Outcome rejection = outcomeOf(call(START, session, 3, 0, -1));

        assertThat(rejection.kind()).isEqualTo(Kind.APPLIED);
    }

    @Test
    void theProposalsOfATypedStateEndTheirBatchToo() {
        use(true);
        Bytes large = Codec.LONG.encode(3L * MIB);

        assertThat(Holding.apply(machine, List.of(next(large), next(large), next(large)))
                        .results())
                .hasSize(2);
        assertThat(machine.lastApplied()).isEqualTo(2);
    }
}
