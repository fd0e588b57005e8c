package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WakeUpTest {

    private final KvStore store = MemoryStores.open();
    private final ProgramRig rig = new ProgramRig(store);
    private final List<Long> woken = new ArrayList<>();

    @Test
    void programIsWokenOnceAtTheEarliestTimeThatItAskedFor() {
        rig.onWake = context -> woken.add(context.timeMillis());
        rig.change(context -> context.wakeAt(2_000));
        rig.change(context -> context.wakeAt(3_000));

        LongStream.of(1_999, 2_000, 2_001, 3_000).forEach(rig::wakeUpAt);

        assertThat(woken).containsExactly(2_000L);
        assertThat(new ProgramRig(store).versions.programs().wakeTimes()).isEmpty();
    }

    @Test
    void wakeTimeIsStoredAndMayBeRenewedByTheWakeUp() {
        rig.onWake = context -> context.wakeAt(5_000);
        rig.change(context -> context.wakeAt(2_000));
        rig.wakeUpAt(2_500);

        assertThat(new ProgramRig(store).versions.programs().wakeTimes()).isEqualTo(Map.of("test", 5_000L));
    }

    @Test
    void failedWakeUpChangesNothingAndRunsAgainASecondLater() {
        rig.onWake = context -> {
            context.table("t").put(Bytes.EMPTY, Bytes.EMPTY);
            throw new KvException(new KvError.Invalid("no"));
        };
        rig.change(context -> context.wakeAt(2_000));

        assertThat(rig.wakeUpAt(2_000)).isInstanceOf(KvOutcome.Rejected.class);
        assertThat(rig.query(0, context -> context.table("t").size())).isEqualTo("0");
        assertThat(rig.versions.programs().wakeTimes()).isEqualTo(Map.of("test", 3_000L));
    }

    @Test
    void discardedCallsAndQueriesSetNoWakeTime() {
        rig.change(context -> {
            context.wakeAt(2_000);
            context.discardChanges();
        });

        assertThatThrownBy(() -> rig.query(0, context -> {
                    context.wakeAt(1);
                    return "";
                }))
                .hasMessageContaining("cannot run as a query");
        assertThat(rig.versions.programs().wakeTimes()).isEmpty();
    }

    @Test
    void earliestWakeTimeOfACallCountsAndOtherCallsKeepIt() {
        rig.change(context -> LongStream.of(3_000, 2_000, 4_000).forEach(context::wakeAt));
        rig.change(context -> {});

        assertThat(rig.versions.programs().wakeTimes()).isEqualTo(Map.of("test", 2_000L));
    }
}
