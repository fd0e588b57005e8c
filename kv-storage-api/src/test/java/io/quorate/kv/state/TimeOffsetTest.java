package io.quorate.kv.state;

import static io.quorate.kv.state.ProgramRig.MAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.program.ProgramContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeOffsetTest {
    private static final long HOUR = 3_600_000;
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final TimeOffset OFFSET = new TimeOffset(600, List.of(0L));

    private final KvStore store = MemoryStores.open();
    private final ProgramRig rig = new ProgramRig(store);

    private void setOffset() {
        rig.apply(OFFSET.command(KvLimits.DEFAULT, List.of()));
    }

    @Test
    void offsetBringsNoKeyBackAndMovesNoDeadline() {
        rig.putFor(MAIN, A, 100);
        rig.putFor(MAIN, B, 300);
        rig.tickAt(1_200);

        setOffset();
        rig.tickAt(600);

        assertThat(rig.versions.get(MAIN, A)).isEmpty();
        assertThat(rig.deadlines()).isEqualTo(new Deadlines(1_200, 1_300, 1_300));
        assertThat(rig.call(ProgramContext::timeMillis)).isEqualTo("1200");
        assertThat(rig.call(ProgramContext::timeOffsetMillis)).isEqualTo("600");
        assertThat(rig.query(0, ProgramContext::timeOffsetMillis)).isEqualTo("600");
        assertThat(rig.versions.stats().timeMillis()).isEqualTo(600);
    }

    @Test
    void offsetSurvivesARestartAndARestore() throws IOException {
        setOffset();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot snapshot = rig.versions.snapshot()) {
            snapshot.writeTo(out);
        }
        ProgramRig restored = new ProgramRig(MemoryStores.open());
        restored.versions.restore(1, new ByteArrayInputStream(out.toByteArray()));

        for (ProgramRig other : List.of(new ProgramRig(store), restored)) {
            assertThat(other.versions.timeOffset()).isEqualTo(OFFSET);
            assertThat(other.versions.isUpgraded()).as("older builds refuse it").isTrue();
            assertThat(other.call(ProgramContext::timeOffsetMillis)).isEqualTo("600");
        }
    }

    @Test
    void keepsItsStoredFormat() {
        assertThat(OFFSET.encode().toHex()).isEqualTo("00000000000002580000000000000000");
    }

    @Test
    void malformedOffsetChangesNothing() {
        assertThat(rig.apply(ProgramRig.command(VersionedStore.UPGRADE, List.of(A))))
                .isInstanceOf(KvOutcome.Rejected.class);
        assertThat(rig.versions.timeOffset()).isEqualTo(TimeOffset.NONE);
        assertThat(rig.versions.isUpgraded()).isFalse();
    }

    @Test
    void clocksThatComeBackUndoTheChangesThatTheyCover() {
        TimeOffset offset = TimeOffset.NONE.changedTo(8 * HOUR, 0).changedTo(10 * HOUR, 0);

        assertThat(offset.inEffect(10 * HOUR)).isEqualTo(10 * HOUR);
        assertThat(offset.inEffect(9 * HOUR)).as("an hour of downtime").isEqualTo(10 * HOUR);
        assertThat(offset.inEffect(8 * HOUR + 3_000)).isEqualTo(8 * HOUR);
        assertThat(offset.inEffect(0)).isZero();
        assertThat(offset.changedTo(8 * HOUR + 5, 10).earlier()).containsExactly(0L);
    }

    @Test
    void fewEarlierOffsetsAreKeptAndAlwaysTheSmallest() {
        TimeOffset offset = TimeOffset.NONE;
        for (long millis = 1; millis <= 20; millis++) {
            offset = offset.changedTo(millis, 0);
        }
        assertThat(offset.earlier()).containsExactly(0L, 13L, 14L, 15L, 16L, 17L, 18L, 19L);
    }
}
