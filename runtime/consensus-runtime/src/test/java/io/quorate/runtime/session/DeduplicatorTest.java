package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.admission.SendWindow;
import io.quorate.runtime.session.Outcome.Kind;
import io.quorate.support.Recipient;
import io.quorate.support.session.SessionTable;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeduplicatorTest {

    /** Counts its commands, and returns each as its result. */
    private static class Count implements StateMachine {
        final List<Decision> executed = new ArrayList<>();
        int batches;
        long count;
        long position;

        @Override
        public long lastApplied() {
            return position;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            executed.addAll(decisions);
            batches++;
            count += decisions.size();
            position = decisions.get(decisions.size() - 1).position();
            return decisions.stream().map(Decision::command).toList();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return new Saved(position, count);
        }

        @Override
        public void restore(long restored, InputStream in) throws IOException {
            count = in.read();
            position = restored;
        }

        @Override
        public void close() {}
    }

    private static final class DurableCount extends Count implements DurableStateMachine {
        final Map<Bytes, Bytes> rows = new HashMap<>();

        @Override
        public Bytes execute(Decision decision) {
            executed.add(decision);
            count++;
            return decision.command();
        }

        @Override
        public void commit(long committed, Map<Bytes, Optional<Bytes>> changes) {
            changes.forEach((key, value) -> rows.compute(key, (same, old) -> value.orElse(null)));
            position = committed;
        }

        @Override
        public Map<Bytes, Bytes> sessionRows() {
            return rows;
        }
    }

    private record Saved(long position, long count) implements StateSnapshot {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            out.write((int) count);
        }

        @Override
        public void close() {}
    }

    private static final Bytes PAY = Bytes.utf8("pay");
    private static final SessionCommand.Key KEY = new SessionCommand.Key(100, 10, Bytes.utf8("k"));

    private Count state = new Count();
    private StateMachine machine = ReplicaSessions.withSessions(state);

    private void use(Count other) {
        state = other;
        machine = ReplicaSessions.withSessions(other);
    }

    private Outcome apply(Bytes command) {
        return Outcome.decode(machine.apply(List.of(new Decision(machine.lastApplied() + 1, 1, command)))
                .get(0));
    }

    private void open() {
        assertThat(apply(new SessionCommand.Open(1_000, 500).encode()).kind()).isEqualTo(Kind.OPENED);
    }

    private Outcome call(long time, long sequence, SessionCommand.Key key, Bytes command) {
        return apply(new SessionCommand.Call(time, 1, sequence, sequence - 1, key, command, false).encode());
    }

    private byte[] snapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        machine.prepareSnapshot().writeTo(out);
        return out.toByteArray();
    }

    @Test
    void withoutASessionSnapshotsAreThoseOfTheApplication() throws IOException {
        apply(PAY);
        apply(new SessionCommand.Blank().encode());
        assertThat(snapshot()).containsExactly(1);

        machine.restore(9, new ByteArrayInputStream(new byte[] {7}));
        assertThat(state.count).isEqualTo(7);
    }

    private Kind ordered(long sequence, long acknowledged) {
        return apply(new SessionCommand.Call(1_000, 1, sequence, acknowledged, null, PAY, true).encode())
                .kind();
    }

    @Test
    void anOrderedCallWaitsForItsPredecessorOrExcludesIt() {
        open();

        assertThat(ordered(2, 0)).isEqualTo(Kind.OUT_OF_ORDER);
        assertThat(ordered(1, 0)).isEqualTo(Kind.APPLIED);
        assertThat(ordered(2, 0)).isEqualTo(Kind.APPLIED);
        assertThat(ordered(4, 3)).isEqualTo(Kind.APPLIED);
        assertThat(ordered(3, 2)).isEqualTo(Kind.RETRY);
        assertThat(state.count).isEqualTo(3);
    }

    @Test
    void aLateCopyOfItsOpeningBringsNoCallersSessionBack() {
        long tag = CallerIds.tag("alice", 7);
        long session = CallerIds.session(tag, 1);
        Bytes open = new SessionCommand.OpenForCaller(1_000, 500, tag).encode();
        Bytes call = new SessionCommand.Call(1_000, session, 1, 0, null, PAY).encode();
        apply(open);
        assertThat(apply(call).kind()).isEqualTo(Kind.APPLIED);
        apply(new SessionCommand.CloseForCaller(session).encode());

        apply(open);

        assertThat(apply(call).kind()).isEqualTo(Kind.SESSION_EXPIRED);
        assertThat(state.count).isEqualTo(1);
    }

    @Test
    void anIdleSessionLetsTheGroupForgetLargeResults() {
        DurableCount durable = new DurableCount();
        use(durable);
        open();
        call(1_000, 1, null, PAY);
        ClientSession session = new ClientSession(1, 1_000, new SendWindow(null));
        Recipient.<Bytes>stageOf(
                caller -> session.finish(session.add(new Submission(null, PAY, 0, caller)), 1 << 20, 0));
        assertThat(durable.rows).containsKey(SessionRows.outcomeKey(1, 1));

        apply(session.takeAcknowledgement().orElseThrow().bodies().get(0));

        assertThat(durable.rows).doesNotContainKey(SessionRows.outcomeKey(1, 1));
        assertThat(state.count).isEqualTo(1);
    }

    @Test
    void aKeyLastsForItsLifetimeAndThenLeavesTheStore() {
        DurableCount durable = new DurableCount();
        use(durable);
        open();
        call(1_000, 1, KEY, PAY);
        assertThat(call(1_100, 2, KEY, PAY)).isEqualTo(Outcome.applied(PAY));
        assertThat(state.count).isEqualTo(1);

        call(1_101, 3, null, PAY);
        assertThat(durable.rows)
                .doesNotContainKey(SessionRows.keyKey(KEY.name()))
                .hasSize(3);
        call(1_101, 4, KEY, PAY);
        assertThat(state.count).isEqualTo(3);
    }

    @Test
    void consecutiveCallsReachTheStateAsOneBatchWithTheirOwnPositions() {
        open();
        machine.apply(IntStream.rangeClosed(1, 3)
                .mapToObj(
                        i -> new Decision(1 + i, 1, new SessionCommand.Call(1_000, 1, i, 0, null, PAY, false).encode()))
                .toList());

        assertThat(state.batches).isEqualTo(1);
        assertThat(state.executed)
                .containsExactly(new Decision(2, 1, PAY), new Decision(3, 1, PAY), new Decision(4, 1, PAY));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void resultsAndRowsDoNotDependOnTheBatching(boolean isDurable) throws IOException {
        for (int seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            List<Decision> log = RandomLog.of(random);
            use(isDurable ? new DurableCount() : new Count());
            Count alone = state;
            List<Bytes> results = new ArrayList<>();
            List<Object> rows = new ArrayList<>();
            for (Decision decision : log) {
                results.addAll(machine.apply(List.of(decision)));
                rows.add(storedRows());
            }

            use(isDurable ? new DurableCount() : new Count());
            int from = 0;
            while (from < log.size()) {
                int to = Math.min(log.size(), from + 1 + random.nextInt(20));
                assertThat(machine.apply(log.subList(from, to)))
                        .as("results of seed %d", seed)
                        .isEqualTo(results.subList(from, to));
                assertThat(storedRows()).as("rows of seed %d", seed).isEqualTo(rows.get(to - 1));
                from = to;
            }
            assertThat(state.executed).as("commands of seed %d", seed).isEqualTo(alone.executed);
        }
    }

    private Object storedRows() throws IOException {
        return state instanceof DurableCount durable ? new HashMap<>(durable.rows) : Bytes.wrap(snapshot());
    }

    @Test
    void anExpiredSessionExecutesNothing() {
        open();
        assertThat(call(1_501, 1, null, PAY).kind()).isEqualTo(Kind.SESSION_EXPIRED);
        assertThat(state.count).isZero();
    }

    @Test
    void commandsAndResultsMayBeginWithTheMark() {
        open();
        Bytes marked = Outcome.retry("no").encode();
        assertThat(call(1_000, 1, null, marked)).isEqualTo(Outcome.applied(marked));
    }

    @Test
    void aStateThatLostItsRowsAndAnUnknownCommandStopTheReplica() {
        assertThatThrownBy(() -> call(1_000, 1, null, PAY)).hasMessageContaining("lost its session rows");
        assertThatThrownBy(() -> apply(SessionCommand.MARK.concat(Bytes.wrap(new byte[] {99}))))
                .hasMessageContaining("newer version");
    }

    @Test
    void aStateOnDiskContinuesFromTheSnapshotOfOneInMemory() throws IOException {
        open();
        call(1_000, 1, KEY, PAY);
        byte[] snapshot = snapshot();

        use(new DurableCount());
        machine.restore(2, new ByteArrayInputStream(snapshot));
        use(state);

        assertThat(call(1_000, 2, KEY, PAY)).isEqualTo(Outcome.applied(PAY));
        assertThat(state.count).isEqualTo(1);
    }

    @Test
    void theStoredFormatsStayAsTheyAre() throws IOException {
        open();
        call(1_000, 1, KEY, PAY);
        String mark = "00f55375622dc271";
        String time = "00000000000003e8";
        String one = "0000000000000001";
        String pay = "706179";

        assertThat(new SessionCommand.Open(1_000, 1).encode().toHex()).isEqualTo(mark + "01" + time + one);
        assertThat(new SessionCommand.Call(1_000, 1, 1, 0, KEY, PAY, false)
                        .encode()
                        .toHex())
                .isEqualTo(mark + "03" + time + one + one + "0001" + "0000000000000064" + "0000000a" + "016b" + pay);
        assertThat(Bytes.wrap(snapshot()).toHex())
                .isEqualTo(mark
                        + ("0000000174" + "0000000901" + time)
                        + ("0000000973" + one + "00000018" + "00000000000001f4" + time + "0000000000000000")
                        + ("000000116f" + one + one + "00000003" + pay)
                        + ("000000026b6b" + "0000000f" + "000000000000044c" + "acf3978d" + pay)
                        + "ffffffff"
                        + "01");
    }

    @Test
    void sessionBeyondTheLimitMustBeRetried() {
        Bytes open = new SessionCommand.Open(1_000, 500).encode();
        for (int i = 0; i < SessionTable.SESSIONS_MAX; i++) {
            assertThat(apply(open).kind()).isEqualTo(Outcome.Kind.OPENED);
        }
        assertThat(apply(open).kind()).isEqualTo(Outcome.Kind.RETRY);
    }
}
