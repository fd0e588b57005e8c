package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.StateMachine;
import io.quorate.runtime.session.ContextCommand.Announce;
import io.quorate.runtime.session.ContextCommand.Fire;
import io.quorate.runtime.session.ContextCommand.Requiring;
import io.quorate.runtime.session.ContextCommand.Stamp;
import io.quorate.runtime.session.ContextCommand.Stamped;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Timers and versions as the log drives them, for raw state machines in memory and on disk. */
class ReplicatedContextTest {

    private static final long DAY = 86_400_000;
    private static final Announce ANNOUNCE = new Announce(1_000, new TreeMap<>(Map.of(NodeId.of(1), 1)));

    private Alarms state = new Alarms(1, 0);
    private StateMachine machine = ReplicaSessions.withSessions(state);

    private void use(Alarms other) {
        state = other;
        machine = ReplicaSessions.withSessions(other);
    }

    private static Alarms alarms(boolean isDurable, int version, int oldestReader) {
        return isDurable ? new Alarms.Durable(version, oldestReader) : new Alarms(version, oldestReader);
    }

    private String apply(Bytes command) {
        Decision decision = new Decision(machine.lastApplied() + 1, 1, command);
        return machine.apply(List.of(decision)).get(0).toUtf8();
    }

    private String at(long millis, long latestMillis, String command) {
        return apply(new Stamped(new Stamp(millis, latestMillis), Bytes.utf8(command)).encode());
    }

    /** Fires at most three timers, and returns their names and positions. */
    private List<String> fire(long millis) {
        state.fired.clear();
        apply(new Fire(new Stamp(millis, millis), 3).encode());
        return state.fired;
    }

    private byte[] snapshot() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        machine.prepareSnapshot().writeTo(out);
        return out.toByteArray();
    }

    private void restore(Alarms into, byte[] snapshot) throws IOException {
        use(into);
        machine.restore(100, new ByteArrayInputStream(snapshot));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void timersFireOnceInOrderAndInBoundedBatchesAfterARestore(boolean isDurable) throws IOException {
        use(alarms(isDurable, 1, 0));
        apply(ANNOUNCE.encode());
        for (String command : List.of("z 20", "y 20", "x 10", "w 5", "w 30", "v 1", "v", "u 31")) {
            at(1_000, 1_000, command);
        }
        assertThat(fire(1_009)).isEmpty();

        restore(alarms(isDurable, 1, 0), snapshot());
        assertThat(fire(1_030)).containsExactly("x@101", "z@101", "y@101");
        restore(alarms(isDurable, 1, 0), snapshot());
        assertThat(fire(1_030)).containsExactly("w@101");
        assertThat(fire(1_030)).isEmpty();
    }

    @Test
    void aJumpToTheLaterOfTwoClocksDoesNotShortenADelay() throws IOException {
        apply(ANNOUNCE.encode());
        at(1_000, 1_000 + DAY, "short 500");
        at(1_000, 1_200, "long 500");
        byte[] snapshot = snapshot();

        assertThat(fire(1_500)).as("the earlier clock is right").containsExactly("short@4");
        assertThat(fire(1_700)).containsExactly("long@5");

        restore(new Alarms(1, 0), snapshot);
        assertThat(fire(1_499 + DAY)).as("the later clock is right").containsExactly("long@101");
        assertThat(fire(1_500 + DAY)).containsExactly("short@102");
    }

    @Test
    void timersAreSetOnlyWithinTheLogOfAGroupThatHasThem() {
        assertThat(apply(Bytes.utf8("a 1"))).isEqualTo("false");
        apply(ANNOUNCE.encode());
        assertThat(at(1_000, 1_000, "b " + Long.MAX_VALUE)).isEqualTo("true");
        at(1_000, 1_000, "c -5");
        assertThatThrownBy(() -> state.context.setTimer("d", Duration.ZERO)).isInstanceOf(IllegalStateException.class);

        assertThat(fire(1_000 * DAY)).containsExactly("c@5");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStateMachineWithoutAVersionStopsWhereTimersBegin(boolean isDurable) throws IOException {
        use(alarms(isDurable, 0, 0));
        assertThatThrownBy(() -> apply(ANNOUNCE.encode())).hasMessageContaining("position 1 requires version 1");
    }

    @Test
    void anOlderStateMachineStopsBeforeItSeesTheCommand() {
        apply(ANNOUNCE.encode());

        assertThatThrownBy(() -> apply(new Requiring(2, Bytes.utf8("a")).encode()))
                .hasMessageContaining("position 2 requires version 2");
        assertThat(state.executed).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOlderVersionLoadsASnapshotUntilTheNewerOneIsInUse(boolean isDurable) throws IOException {
        use(alarms(isDurable, 2, 0));
        apply(ANNOUNCE.encode());
        byte[] unused = snapshot();
        apply(new Requiring(2, Bytes.utf8("a")).encode());
        byte[] used = snapshot();

        restore(alarms(isDurable, 1, 0), unused);
        assertThat(state.loaded).isEqualTo("written by 2, in use 1");
        restore(alarms(isDurable, 3, 0), snapshot());
        assertThat(state.loaded).isEqualTo("written by 1, in use 1");
        restore(alarms(isDurable, 3, 0), used);
        assertThat(state.loaded).isEqualTo("written by 2, in use 2");
        assertThatThrownBy(() -> restore(alarms(isDurable, 1, 0), used))
                .hasMessageContaining("that version 2 has written requires version 2");
    }

    @Test
    void aStateOnDiskThatIsTooNewIsRefusedAtEachStart() throws IOException {
        use(new Alarms.Durable(2, 2));
        apply(Bytes.utf8("a"));
        byte[] snapshot = snapshot();

        assertThatThrownBy(() -> restore(new Alarms.Durable(1, 0), snapshot))
                .hasMessageContaining("requires version 2");
        assertThatThrownBy(() -> use(state)).hasMessageContaining("requires version 2");
    }

    /** Release 0.3.0 ignores the writer's row, and refuses only a time row of format 2. */
    @Test
    void aStateOnDiskThatNeedsAVersionHasAFormatThatOlderBuildsRefuse() {
        Alarms.Durable durable = new Alarms.Durable(2, 2);
        use(durable);
        apply(Bytes.utf8("a"));
        assertThat(durable.rows.get(SessionRows.TIME_KEY)).isEqualTo(SessionRows.encodeTime(0, true));

        apply(new SessionCommand.Open(1_000, 1_000).encode());
        assertThat(durable.rows.get(SessionRows.TIME_KEY)).isEqualTo(SessionRows.encodeTime(1_000, true));
    }

    /** Release 0.5.0 refuses only a time row of a format above 2. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStateThatHasHadACallerKeepsAFormatThatOlderBuildsRefuse(boolean isDurable) throws IOException {
        use(alarms(isDurable, 1, 0));
        apply(new SessionCommand.Open(1_000, 1_000).encode());
        assertThat(storedFormat()).isEqualTo(1);

        apply(new SessionCommand.OpenForCaller(1_000, 1_000, CallerIds.tag("bob", 1)).encode());
        assertThat(storedFormat()).isEqualTo(3);

        apply(new SessionCommand.Open(DAY, 1_000).encode());
        restore(alarms(isDurable, 2, 0), snapshot());
        apply(new SessionCommand.Open(2 * DAY, 1_000).encode());
        assertThat(storedFormat()).isEqualTo(3);
    }

    private int storedFormat() throws IOException {
        Map<Bytes, Bytes> rows = state instanceof Alarms.Durable durable
                ? durable.rows
                : SnapshotWithRows.open(new ByteArrayInputStream(snapshot())).rows();
        return rows.getOrDefault(SessionRows.TIME_KEY, Bytes.EMPTY).get(0);
    }

    @Test
    void aRestoreOnDiskReadsTheRowsOnceForAllQuestions() throws IOException {
        use(new Alarms.Durable(1, 0));
        Alarms.Durable durable = new Alarms.Durable(1, 0);
        restore(durable, snapshot());

        assertThat(durable.reads)
                .as("at the start, during the restore, and after it")
                .isEqualTo(3);
    }

    @Test
    void theStoredFormatsStayAsTheyAre() throws IOException {
        String mark = "00f55375622dc271";
        String time = "00000000000003e8";
        String due = "00000000000003e9";
        String members = "00000001" + "0001" + "00000001";
        String writer = "0000000177" + "00000008" + "00000001" + "00000000";
        Stamp stamp = new Stamp(1_000, 1_001);

        assertThat(ANNOUNCE.encode().toHex()).isEqualTo(mark + "04" + time + members);
        assertThat(new Fire(stamp, 3).encode().toHex()).isEqualTo(mark + "05" + time + due + "00000003");
        assertThat(new Stamped(stamp, Requiring.wrap(2, Bytes.utf8("a")))
                        .encode()
                        .toHex())
                .isEqualTo(mark + "06" + time + due + mark + "07" + "00000002" + "61");
        assertThat(Bytes.wrap(snapshot()).toHex())
                .as("readable by a build without versions")
                .isEqualTo(mark + "0000000174" + "0000000901" + "0".repeat(16) + writer + "ffffffff");

        apply(ANNOUNCE.encode());
        at(1_000, 1_000, "a 1");
        assertThat(Bytes.wrap(snapshot()).toHex())
                .isEqualTo(mark
                        + ("0000000174" + "0000000902" + time)
                        + writer
                        + ("0000000176" + "0000000e" + "00000001" + members)
                        + ("000000026161" + "00000020" + "0000000000000002")
                        + (due + "7fffffffffffffff" + due)
                        + "ffffffff");
    }

    @Test
    void timerThatThrowsStopsADurableStateBeforeItsCommit() {
        use(new Alarms.Durable(1, 0) {
            @Override
            public void applyGroupTimer(String name) {
                throw new IllegalStateException("on purpose");
            }
        });
        apply(ANNOUNCE.encode());
        at(1_000, 1_000, "a 1");
        assertThatThrownBy(() -> fire(2_000)).hasMessageContaining("on purpose").hasMessageContaining("Delete no file");
        assertThat(state.lastApplied()).isEqualTo(2);
    }

    @Test
    void durableStateFailsWithItsOwnError() {
        RuntimeException own = new ConsensusError.Invalid("on purpose").asException();
        use(new Alarms.Durable(1, 0) {
            @Override
            public Bytes execute(Decision decision) {
                throw own;
            }
        });
        assertThatThrownBy(() -> apply(Bytes.utf8("a"))).isSameAs(own);
    }

    @Test
    void skippedPositionCostsADurableStateNoCommit() {
        use(new Alarms.Durable(1, 0) {
            @Override
            public void skipTo(long skipped) {
                loaded = "skipped to " + skipped;
            }
        });
        machine.skipTo(3);
        assertThat(state.loaded).isEqualTo("skipped to 3");
    }

    @Test
    void closingLeavesTheApplicationsStateOpen() {
        ReplicaSessions.withSessions(state).close();
        assertThat(state.isClosed).isFalse();
        use(new Alarms.Durable(1, 0));
        machine.close();
        assertThat(state.isClosed).isFalse();
    }
}
