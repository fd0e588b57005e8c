package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.snapshot.Permits;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/** The snapshots that a node with many groups receives share its memory. */
class HostedTransfersTest {

    @Test
    void aSnapshotKeepsItsPermitUntilItIsOnTheDisk() {
        NodeBudget budget = new NodeBudget(Long.MAX_VALUE);
        for (int i = 1; i < NodeBudget.SNAPSHOTS_MAX; i++) {
            assertThat(budget.forSnapshots().receiving().tryAcquire()).isTrue();
        }
        Permits.Holder otherGroup = budget.forSnapshots().receiving();
        Bytes state = Bytes.utf8("abc");
        CRC32C crc = new CRC32C();
        crc.update(state.toByteArray());
        SnapshotInfo snapshot = new SnapshotInfo(1, Bytes.EMPTY, 3, (int) crc.getValue());
        try (Rig rig = new Rig(Rig.ONE, Optional.of(new AwakeHost(budget)))) {
            rig.engine.start();
            rig.isKnown();
            rig.script((input, effects) -> {
                if (input instanceof Input.SnapshotOffered) {
                    effects.acceptSnapshot();
                }
            });
            rig.arrives(
                    Rig.TWO,
                    HostMessages.OFFER,
                    HostMessages.offer(new HostMessages.Offer(snapshot, Bytes.utf8("take"))));
            rig.lanes.runAll();

            rig.arrives(Rig.TWO, HostMessages.CHUNK, HostMessages.chunk(new HostMessages.Chunk(1, 0, state)));
            rig.lanes.runAllButBackground();
            assertThat(otherGroup.tryAcquire()).isFalse();

            rig.lanes.runBackground();
            rig.lanes.runLoop();
            assertThat(rig.snapshots.current()).contains(snapshot);
            assertThat(otherGroup.tryAcquire()).isTrue();
        }
    }
}
