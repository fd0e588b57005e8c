package io.quorate.runtime.repair;

import static io.quorate.runtime.repair.RepairRig.PEER;
import static io.quorate.runtime.repair.RepairRig.SELF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Storage;
import io.quorate.runtime.InvariantViolation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged node and its peers. */
class PeerRepairTest {

    private static final RepairMessage THE_COMMAND = found(Map.of(new CommandId(1, 1), RepairRig.COMMAND));

    private final RepairRig rig = new RepairRig();

    @Test
    void membersThatOnlyTheLogNamesAreAskedAtTheirNewestAddress() throws IOException {
        rig.logged = List.of(
                new Membership(4, List.of(SELF, Member.voter(PEER.id(), "old"))),
                new Membership(9, List.of(SELF, PEER)));
        Member replaced = Member.voter(NodeId.of(3), PEER.address());
        Member configured = Member.voter(NodeId.of(4), "four");

        CompletableFuture<Optional<String>> outcome = rig.repair(SELF, replaced, configured);
        rig.deliver(THE_COMMAND);

        assertThat(rig.peers).containsExactly(SELF, PEER, configured);
        assertThat(outcome).isCompletedWithValue(Optional.of("1 command from peers"));
        assertThat(rig.open().record(0, 1)).contains(Bytes.utf8(":command"));
    }

    @Test
    void aStuckRepairRarelyHasALogSearchedButKeepsAskingForASnapshot() throws IOException {
        rig.repair(SELF, PEER);
        respondWithNothing(300);

        List<RepairMessage.Search> searches = respondWithNothing(600);

        assertThat(searches).hasSize(200).allMatch(search -> search.snapshotMin() == 1);
        assertThat(searches).filteredOn(search -> !search.runs().isEmpty()).hasSize(5);
    }

    @Test
    void onlyASnapshotThatCoversTheMissingCommandIsFetched() throws IOException {
        rig.commandPosition = 5;
        rig.repair(SELF, PEER);

        rig.deliver(offer(4, 1));
        assertThat(rig.sent).noneMatch(RepairMessage.Fetch.class::isInstance);

        rig.deliver(offer(5, 1));
        assertThat(rig.sent).contains(new RepairMessage.Fetch(0, 5, 1L << 44));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSnapshotIsServedUnlessItsStateIsBeingReplaced(boolean isReplaced) throws IOException {
        try (Storage storage = rig.open().storage();
                SnapshotStore.Draft draft = storage.snapshots(0).create(1, Bytes.EMPTY)) {
            draft.out().write('s');
            draft.publish();
        }
        rig.applied = isReplaced ? OptionalLong.empty() : OptionalLong.of(1);
        rig.repair(SELF, PEER);

        rig.deliver(new RepairMessage.Fetch(0, 1, 0));

        assertThat(rig.sent).endsWith(new RepairMessage.Chunk(0, 1, 0, Bytes.utf8(isReplaced ? "" : "s")));
    }

    @Test
    void aFailedWriteOrSyncEndsTheRepairAndIsNotRepeated() throws IOException {
        rig.repair(SELF, PEER);
        rig.disk.failAt(-1);
        rig.deliver(THE_COMMAND);
        assertThat(rig.disk.operations()).isGreaterThan(20);

        for (int step = 0; step < rig.disk.operations(); step++) {
            RepairRig failing = new RepairRig();
            CompletableFuture<Optional<String>> outcome = failing.repair(SELF, PEER);
            failing.disk.failAt(step);
            failing.deliver(THE_COMMAND);
            failing.lanes.pass(10_000_000_000L);
            failing.deliver(THE_COMMAND);

            assertThatThrownBy(() -> outcome.getNow(Optional.empty()))
                    .cause()
                    .isInstanceOfSatisfying(
                            ConsensusException.class,
                            e -> assertThat(e.error()).isInstanceOf(ConsensusError.StorageFailed.class));
            assertThat(failing.disk.attemptsAfterFailure).as("step %d", step).isZero();
        }
    }

    @Test
    void aFormatThatDropsCommandsStopsTheRepairBeforeTheLogIsReplaced() throws IOException {
        rig.dropsCommands = true;
        CompletableFuture<Optional<String>> outcome = rig.repair(SELF, PEER);

        rig.deliver(THE_COMMAND);

        assertBroken(outcome, "does not contain the 1 commands");
        assertThatThrownBy(rig::open).isInstanceOf(ConsensusException.class);
    }

    @Test
    void aFormatThatIgnoresTheSnapshotStopsTheRepairInsteadOfFetchingForever() throws IOException {
        CompletableFuture<Optional<String>> outcome = rig.repair(SELF, PEER);

        rig.deliver(offer(1, 0));

        assertBroken(outcome, "its new snapshot at position 1 covers");
    }

    private static void assertBroken(CompletableFuture<Optional<String>> outcome, String rule) {
        assertThatThrownBy(() -> outcome.getNow(Optional.empty()))
                .cause()
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(rule);
    }

    private List<RepairMessage.Search> respondWithNothing(int seconds) {
        List<RepairMessage.Search> searches = new ArrayList<>();
        for (int tick = 0; tick < 10 * seconds; tick++) {
            rig.lanes.pass(100_000_000);
            if (!rig.sent.isEmpty()) {
                searches.add((RepairMessage.Search) rig.sent.remove(0));
                rig.deliver(found(Map.of()));
            }
        }
        return searches;
    }

    private static RepairMessage offer(long position, long size) {
        SnapshotInfo snapshot = new SnapshotInfo(position, Bytes.EMPTY, size, 0);
        return new RepairMessage.Found(0, 0, 0, Optional.of(snapshot), new TreeMap<>());
    }

    private static RepairMessage found(Map<CommandId, Bytes> commands) {
        return new RepairMessage.Found(0, 0, 0, Optional.empty(), new TreeMap<>(commands));
    }
}
