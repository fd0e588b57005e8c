package io.quorate.runtime.host.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus.Health;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.ProposalResult;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore.Draft;
import io.quorate.api.TransportLimits;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.Refusals;
import io.quorate.runtime.host.Rig;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.transfer.ChunkRange;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots: taken, offered, fetched, installed. */
class SnapshotTransferTest {

    private static final int LARGE = 5 << 20;
    private static final long SECOND = 1_000_000_000L;

    @Test
    void aSnapshotHoldsWhatIsAppliedAndTheCoresHeader() {
        try (Rig rig = Rig.started()) {
            decide(rig, "a");
            CompletableFuture<Long> taken = rig.engine.snapshot().toCompletableFuture();
            CompletableFuture<Long> joined = rig.engine.snapshot().toCompletableFuture();
            rig.lanes.runAll();
            assertThat(taken).isCompletedWithValue(1L);
            assertThat(joined).isCompletedWithValue(1L);
            SnapshotInfo info = rig.snapshots.current().orElseThrow();
            assertThat(info.header()).isEqualTo(Bytes.utf8("header of 1"));
            assertThat(rig.core().inputs).contains(new Input.SnapshotTaken<>(info));
            assertThat(rig.journal.openSnapshots).isZero();
            assertThat(rig.engine.status().snapshotPosition()).isEqualTo(1);
        }
    }

    @Test
    void aSnapshotIsTakenWheneverTheLogHasGrownByManyBytes() {
        try (Rig rig = Rig.started()) {
            List<Long> taken = new ArrayList<>();
            for (long i = 1; i <= 200; i++) {
                growLog(rig, 1);
                long newest = rig.engine.status().snapshotPosition();
                if (newest > 0 && !taken.contains(newest)) {
                    taken.add(newest);
                }
            }
            // The command that fills the log is applied behind the snapshot.
            assertThat(taken).containsExactly(64L, 129L, 194L);
        }
    }

    @Test
    void aDueSnapshotWaitsForTheCaptureOfALowerId() {
        try (Rig first = Rig.started();
                Rig second = Rig.started(Rig.TWO)) {
            growLog(first, 2);
            growLog(second, 2);
            first.lanes.isApplyHeld = true;
            decideAndWantSnapshot(second, 3);
            first.engine.snapshot();
            first.lanes.runAll();
            deliver(take(first), second);
            second.lanes.pass(10 * SECOND);
            assertThat(second.snapshots.current()).isEmpty();

            first.lanes.isApplyHeld = false;
            first.lanes.runAll();
            deliver(take(first), second);
            second.lanes.pass(2 * SnapshotTurns.GAP_NANOS);

            assertThat(first.snapshots.current()).isPresent();
            assertThat(second.snapshots.current()).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPeersEndlessCaptureDelaysNoRequestAndOtherSnapshotsOnlyForAWhile(boolean isRequested) {
        try (Rig rig = Rig.started()) {
            growLog(rig, 2);
            rig.arrives(Rig.TWO, HostMessages.CAPTURE_BEGUN, HostMessages.position(SnapshotTurns.NO_POSITION));
            decideAndWantSnapshot(rig, 3);
            assertThat(rig.snapshots.current()).isEmpty();

            if (isRequested) {
                rig.engine.snapshot();
                rig.lanes.runAll();
            } else {
                rig.lanes.pass(SnapshotTurns.WAIT_NANOS_MAX + SECOND);
            }

            assertThat(rig.snapshots.current()).isPresent();
        }
    }

    @Test
    void aFetchedSnapshotIsNotReplacedBecauseTheLogGrows() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            beginTransfer(sender, receiver);
            sender.core().decided = 1;
            growLog(sender, 100);
            assertThat(sender.engine.status().snapshotPosition()).isEqualTo(1);

            exchange(sender, receiver, envelope -> true);
            assertInstalled(sender, receiver);
            growLog(sender, 64);
            assertThat(sender.engine.status().snapshotPosition()).isEqualTo(1);
            growLog(sender, 2);
            assertThat(sender.engine.status().snapshotPosition()).isGreaterThan(1);
        }
    }

    @Test
    void aSnapshotThatTheCoreWantsWaitsForTheEndOfATransfer() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            beginTransfer(sender, receiver);
            decideAndWantSnapshot(sender, 2);
            assertThat(sender.engine.status().snapshotPosition()).isEqualTo(1);

            exchange(sender, receiver, envelope -> true);
            assertThat(sent(sender)).containsExactly(true);
            assertThat(sender.engine.status().snapshotPosition()).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransferOutlivesTheReplacementOfItsSnapshot(boolean isFetched) {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            if (isFetched) {
                deliver(take(sender), receiver);
                deliver(take(receiver), sender);
            }
            decideAndWantSnapshot(sender, 2);
            sender.engine.snapshot();
            sender.lanes.runAll();
            assertThat(sender.engine.status().snapshotPosition()).isEqualTo(2);

            exchange(sender, receiver, envelope -> true);

            assertThat(receiver.journal.content).isEqualTo("a;");
            assertThat(sent(sender)).containsExactly(true);
        }
    }

    @Test
    void aSlowTransferPostponesSnapshotsOnlyUntilTheLogIsLarge() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            beginTransfer(sender, receiver);
            sender.core().decided = 1;

            growLog(sender, (int) (Snapshots.POSTPONED_BYTES_MAX >> 20) + 66);
            assertThat(sender.engine.status().snapshotPosition()).isGreaterThan(1);

            exchange(sender, receiver, envelope -> true);
            assertThat(sent(sender)).containsExactly(true);
        }
    }

    @Test
    void aTransferLastsAsLongAsItsReceiverReportsThatItInstalls() {
        try (Rig sender = withSnapshot(0);
                Rig receiver = Rig.started(Rig.TWO)) {
            beginTransfer(sender, receiver);
            arriveWithoutDisk(take(sender), receiver);

            for (long waited = 0; waited < 1_200 * SECOND; waited += 5 * SECOND) {
                receiver.lanes.skip(5 * SECOND);
                sender.lanes.pass(5 * SECOND);
                arriveWithoutDisk(take(sender).subList(0, 1), receiver);
                deliver(take(receiver), sender);
            }
            assertThat(sent(sender)).isEmpty();

            receiver.lanes.runAll();
            exchange(sender, receiver, envelope -> true);
            assertInstalled(sender, receiver);
        }
    }

    @Test
    void aReceiverLearnsAtOnceThatItsTransferHasEnded() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            beginTransfer(sender, receiver);
            sender.lanes.pass(TransferTimer.TIMEOUT_NANOS + SECOND);
            take(sender);

            receiver.lanes.pass(SECOND);
            exchange(sender, receiver, envelope -> true);
            receiver.lanes.pass(5 * SECOND);

            assertThat(receiver.sent).isEmpty();
        }
    }

    @Test
    void aTransferThatMakesProgressDoesNotGiveWayToAnotherSender() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            beginTransfer(sender, receiver);
            SnapshotInfo other = new SnapshotInfo(9, Bytes.EMPTY, 100, 0);

            receiver.arrives(
                    NodeId.of(3),
                    HostMessages.OFFER,
                    HostMessages.offer(new HostMessages.Offer(other, Bytes.utf8("or this"))));
            receiver.lanes.runAll();
            exchange(sender, receiver, envelope -> true);

            assertInstalled(sender, receiver);
        }
    }

    @Test
    void anOfferThatWasDeclinedIsNotRepeatedAtOnce() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            offer(sender);
            exchange(sender, receiver, envelope -> true);

            offer(sender);
            assertThat(sender.sent).isEmpty();
            sender.lanes.pass(SECOND);
            assertThat(sender.sent).extracting(Envelope::kind).containsExactly(HostMessages.OFFER);
        }
    }

    private static void arriveWithoutDisk(List<Envelope> envelopes, Rig to) {
        for (Envelope envelope : envelopes) {
            to.arrives(envelope.from(), envelope.kind(), envelope.payload());
            to.lanes.runAllButBackground();
        }
    }

    @Test
    void aReceiverFetchesNoMoreWhileMuchWaitsForItsDisk() {
        long bound =
                TransferBudget.of(0, TransportLimits.DEFAULT.queueBytesMax()).windowBytesMax();
        try (Rig sender = withSnapshot((int) bound + LARGE);
                Rig receiver = Rig.started(Rig.TWO)) {
            beginTransfer(sender, receiver);
            long arrived = 0;
            while (!sender.sent.isEmpty()) {
                for (Envelope chunk : take(sender)) {
                    arrived += HostMessages.readChunk(chunk.payload()).bytes().size();
                    receiver.arrives(Rig.ONE, chunk.kind(), chunk.payload());
                    receiver.lanes.runAllButBackground();
                }
                deliver(take(receiver), sender);
            }
            assertThat(arrived).isBetween(bound, bound + ChunkRange.BYTES_MAX);

            receiver.lanes.pass(600_000_000L);
            exchange(sender, receiver, envelope -> true);
            assertInstalled(sender, receiver);
        }
    }

    /** Leaves the first window among the messages that the sender has sent. */
    private static void beginTransfer(Rig sender, Rig receiver) {
        acceptOffers(receiver);
        offer(sender);
        deliver(take(sender), receiver);
        deliver(take(receiver), sender);
    }

    private static void decideAndWantSnapshot(Rig rig, long position) {
        rig.script((input, effects) -> {
            if (input instanceof Input.Received) {
                effects.decide(position, 1, Bytes.utf8("b"));
            } else if (input instanceof Input.Applied) {
                effects.takeSnapshot();
            }
        });
        rig.arrives(rig.peer(), HostMessages.MESSAGE, Bytes.utf8("decide"));
        rig.lanes.runAll();
    }

    /** Appends and decides commands of 1 MiB. */
    private static void growLog(Rig rig, int commands) {
        Bytes large = Bytes.wrap(new byte[1 << 20]);
        rig.script((input, effects) -> {
            if (input instanceof Input.Received) {
                effects.append(large);
                effects.decide(++rig.core().decided, 1, Bytes.utf8("a"));
            }
        });
        for (int i = 0; i < commands; i++) {
            rig.arrives(rig.peer(), HostMessages.MESSAGE, Bytes.utf8("decide"));
            rig.lanes.runAll();
        }
    }

    @Test
    void closingTheEngineAbortsASnapshotThatIsBeingWritten() {
        Rig rig = Rig.started();
        decide(rig, "a");
        CompletableFuture<Long> taken = rig.engine.snapshot().toCompletableFuture();
        rig.lanes.runLoop();
        rig.lanes.runApply();
        rig.close();
        assertThat(taken).isCompletedExceptionally();
        assertThat(rig.journal.openSnapshots).isZero();
        assertThat(rig.snapshots.current()).isEmpty();
    }

    @Test
    void aSnapshotThatIsOvertakenByANewerOneDoesNotTakeItsPlace() throws IOException {
        try (Rig rig = Rig.started()) {
            decide(rig, "a");
            CompletableFuture<Long> taken = rig.engine.snapshot().toCompletableFuture();
            rig.lanes.runLoop();
            rig.lanes.runApply();
            rig.lanes.runLoop();
            try (Draft newer = rig.snapshots.create(7, Bytes.utf8("from a peer"))) {
                newer.publish();
            }
            rig.lanes.runAll();
            assertThat(rig.snapshots.current().orElseThrow().position()).isEqualTo(7);
            assertThat(taken).isDone();
            assertThat(rig.journal.openSnapshots).isZero();
        }
    }

    @Test
    void aSnapshotThatIsOvertakenWhileItIsWrittenIsDropped() {
        try (Rig rig = Rig.started()) {
            decide(rig, "a");
            rig.journal.beforeWrite = () -> {
                try (Draft newer = rig.snapshots.create(7, Bytes.utf8("from a peer"))) {
                    newer.publish();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };

            CompletableFuture<Long> taken = rig.engine.snapshot().toCompletableFuture();
            rig.lanes.runAll();

            assertThat(taken).isCompleted();
            assertThat(rig.snapshots.current().orElseThrow().position()).isEqualTo(7);
            assertThat(rig.engine.status().failure()).isEmpty();
        }
    }

    @Test
    void aChunkThatCannotBeSentEndsOnlyItsTransfer() {
        try (Rig sender = withSnapshot(0);
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            deliver(take(sender), receiver);
            sender.onSend = () -> {
                sender.onSend = () -> {};
                throw new IllegalStateException("injected");
            };

            deliver(take(receiver), sender);

            assertThat(sent(sender)).containsExactly(false);
            assertThat(sender.sent).extracting(Envelope::kind).contains(HostMessages.DECLINED);
            assertThat(sender.engine.status().failure()).isEmpty();
        }
    }

    @Test
    void aClosedEngineRefusesASnapshot() {
        Rig rig = Rig.started();
        rig.close();

        assertThat(rig.engine.snapshot().toCompletableFuture()).isCompletedExceptionally();
    }

    @Test
    void aRequestBeyondTheEndOfASnapshotIsIgnored() {
        try (Rig sender = withSnapshot(0)) {
            offer(sender);
            sender.lanes.pass(TransferTimer.TIMEOUT_NANOS / 2);
            take(sender);
            long beyond = sender.snapshots.current().orElseThrow().size() + 1;

            sender.arrives(Rig.TWO, HostMessages.FETCH, HostMessages.fetch(new HostMessages.Fetch(1, beyond)));
            sender.lanes.runAll();

            assertThat(sender.sent).isEmpty();
            sender.lanes.pass(TransferTimer.TIMEOUT_NANOS / 2 + SECOND);
            assertThat(sent(sender)).as("it has not prolonged the transfer").containsExactly(false);
        }
    }

    @Test
    void aPeersSnapshotIsFetchedInstalledAndAcknowledged() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            exchange(sender, receiver, envelope -> true);
            assertInstalled(sender, receiver);
        }
    }

    /** A receiver of 0.6.0 falls back to those when its first requests are lost. */
    @Test
    void aPlainRangeIsServed() {
        try (Rig sender = withSnapshot()) {
            offer(sender);
            take(sender);
            SnapshotInfo snapshot = sender.snapshots.current().orElseThrow();

            sender.arrives(
                    Rig.TWO, HostMessages.FETCH, HostMessages.fetch(new HostMessages.Fetch(snapshot.position(), 0)));
            sender.lanes.runAll();

            assertThat(take(sender).stream()
                            .filter(envelope -> envelope.kind() == HostMessages.CHUNK)
                            .map(envelope -> HostMessages.readChunk(envelope.payload()))
                            .mapToLong(chunk -> chunk.bytes().size())
                            .sum())
                    .isEqualTo(HostMessages.PLAIN_FETCH_BYTES);
        }
    }

    @Test
    void lostChunksAreRequestedAgain() {
        try (Rig sender = withSnapshot(100_000);
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            int[] count = {0};
            // The period is longer than a window, so a retry does not lose the same chunk again.
            Predicate<Envelope> moreThanAThirdIsLost = envelope -> ++count[0] % 11 < 7;
            for (int i = 0; i < 200 && receiver.journal.position == 0; i++) {
                exchange(sender, receiver, moreThanAThirdIsLost);
                sender.lanes.pass(600_000_000L);
                receiver.lanes.pass(600_000_000L);
            }
            exchange(sender, receiver, envelope -> true);
            assertThat(receiver.journal.content).isEqualTo("a;");
        }
    }

    @Test
    void anOfferThatIsNotAcceptedEndsAtOnce() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            offer(sender);
            exchange(sender, receiver, envelope -> true);
            assertThat(sent(sender)).containsExactly(false);
            assertThat(receiver.journal.position).isZero();
        }
    }

    @Test
    void aTransferToAnUnresponsiveReceiverTimesOut() {
        try (Rig sender = withSnapshot()) {
            offer(sender);
            sender.lanes.pass(TransferTimer.TIMEOUT_NANOS - 1_000_000_000L);
            assertThat(sent(sender)).isEmpty();
            sender.lanes.pass(2_000_000_000L);
            assertThat(sent(sender)).containsExactly(false);
        }
    }

    @Test
    void whatIsDecidedInTheSameBatchComesBeforeTheSnapshot() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            receiver.script((input, effects) -> {
                if (input instanceof Input.SnapshotOffered) {
                    effects.acceptSnapshot();
                } else if (input instanceof Input.Received) {
                    effects.decide(1, 1, Bytes.utf8("a"));
                }
            });
            receiver.journal.beforeRestore =
                    () -> receiver.arrives(Rig.ONE, HostMessages.MESSAGE, Bytes.utf8("decide"));
            offer(sender);
            exchange(sender, receiver, envelope -> true);
            assertInstalled(sender, receiver);
            assertThat(receiver.engine.status().failure()).isEmpty();
        }
    }

    @Test
    void anInstallThatLacksSpaceIsReportedAndRepeated() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            receiver.journal.lacksSpace = true;
            acceptOffers(receiver);
            offer(sender);
            exchange(sender, receiver, envelope -> true);
            assertThat(receiver.engine.status().failure()).isEmpty();
            assertThat(receiver.events).anyMatch(event -> event.kind() == EngineEvent.Kind.SNAPSHOT_LACKS_SPACE);

            receiver.journal.lacksSpace = false;
            receiver.lanes.pass(11 * SECOND);
            receiver.lanes.runAll();
            assertThat(receiver.journal.content).isEqualTo(sender.journal.content);
        }
    }

    @Test
    void aFailedDiskUnderASnapshotIsReportedAsOne() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            receiver.journal.restoreFails = true;
            acceptOffers(receiver);
            offer(sender);
            exchange(sender, receiver, envelope -> true);
            assertThat(receiver.engine.status().failure().orElseThrow())
                    .isInstanceOf(ConsensusError.StorageFailed.class);
        }
    }

    @Test
    void damagedChunksAreDropped() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            boolean[] garbled = {false};
            List<Envelope> first = take(sender);
            deliver(first, receiver);
            deliver(take(receiver), sender);
            for (Envelope chunk : take(sender)) {
                byte[] bytes = chunk.payload().toByteArray();
                bytes[bytes.length - 1] ^= 1;
                garbled[0] = true;
                receiver.arrives(Rig.ONE, chunk.kind(), Bytes.wrap(bytes));
            }
            receiver.lanes.runAll();
            assertThat(garbled[0]).isTrue();
            for (int i = 0; i < 20; i++) {
                sender.lanes.pass(600_000_000L);
                receiver.lanes.pass(600_000_000L);
                exchange(sender, receiver, envelope -> true);
            }
            assertInstalled(sender, receiver);
        }
    }

    @Test
    void whatASnapshotContainsIsNotAppliedOnceMore() {
        try (Rig sender = withSnapshot(0);
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            deliver(take(sender), receiver);
            deliver(take(receiver), sender);
            for (Envelope chunk : take(sender)) {
                receiver.arrives(Rig.ONE, chunk.kind(), chunk.payload());
            }
            receiver.lanes.runLoop();
            receiver.lanes.runBackground();
            receiver.script((input, effects) -> {
                if (input instanceof Input.Received) {
                    effects.decide(1, 1, Bytes.utf8("a"));
                }
            });
            receiver.arrives(Rig.ONE, HostMessages.MESSAGE, Bytes.utf8("the same, by the log"));
            receiver.lanes.runLoop();
            assertThat(receiver.journal.content).isEmpty();
            receiver.lanes.runAll();
            assertThat(receiver.journal.content).isEqualTo("a;");
            assertThat(receiver.engine.status().health()).isEqualTo(Health.RUNNING);
            assertThat(receiver.engine.status().applied()).isEqualTo(1);
        }
    }

    @Test
    void aProposalThatASnapshotOvertakesEndsAsUnknownAndTheNextIsApplied() {
        try (Rig sender = withSnapshot(0);
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            deliver(take(sender), receiver);
            deliver(take(receiver), sender);
            for (Envelope chunk : take(sender)) {
                receiver.arrives(Rig.ONE, chunk.kind(), chunk.payload());
            }
            receiver.lanes.runLoop();
            receiver.lanes.runBackground();
            long[] position = {0};
            receiver.script((input, effects) -> {
                if (input instanceof Input.Proposed<String> proposed) {
                    position[0]++;
                    effects.assign(proposed.id(), position[0], 1);
                    effects.decide(position[0], 1, proposed.command());
                }
            });
            CompletableFuture<ProposalResult> overtaken =
                    receiver.engine.propose(Bytes.utf8("a")).toCompletableFuture();
            CompletableFuture<ProposalResult> next =
                    receiver.engine.propose(Bytes.utf8("b")).toCompletableFuture();
            receiver.lanes.runLoop();
            receiver.lanes.runApply();
            receiver.lanes.runAll();
            assertThat(receiver.journal.content).isEqualTo("a;b;");
            assertThat(overtaken).isCompletedWithValueMatching(Refusals::isUnknown);
            assertThat(next).isCompletedWithValue(new ProposalResult.Decided(2, 1, Bytes.utf8("done b")));
        }
    }

    /** The log may have been released up to the newer one. */
    @Test
    void aReceivedSnapshotNeverReplacesANewerOne() {
        try (Rig sender = withSnapshot();
                Rig receiver = Rig.started(Rig.TWO)) {
            acceptOffers(receiver);
            offer(sender);
            deliver(take(sender), receiver);
            long[] position = {0};
            receiver.script((input, effects) -> {
                if (input instanceof Input.Proposed<String> proposed) {
                    position[0]++;
                    effects.decide(position[0], 1, proposed.command());
                }
            });
            receiver.engine.propose(Bytes.utf8("a"));
            receiver.engine.propose(Bytes.utf8("b"));
            receiver.lanes.runAll();
            receiver.engine.snapshot();
            receiver.lanes.runAll();
            exchange(sender, receiver, envelope -> true);
            assertThat(receiver.snapshots.current().orElseThrow().position()).isEqualTo(2);
            assertThat(receiver.core().inputs)
                    .as("the core must not wait for it any longer")
                    .anyMatch(input -> input instanceof Input.SnapshotInstalled);
            assertThat(sent(sender)).containsExactly(true);
            assertThat(receiver.journal.content).isEqualTo("a;b;");
            assertThat(receiver.engine.status().health()).isEqualTo(Health.RUNNING);
        }
    }

    private static Rig withSnapshot() {
        return withSnapshot(LARGE);
    }

    private static Rig withSnapshot(int padding) {
        Rig rig = Rig.started();
        rig.journal.padding = padding;
        decide(rig, "a");
        rig.engine.snapshot();
        rig.lanes.runAll();
        return rig;
    }

    private static void decide(Rig rig, String command) {
        rig.script((input, effects) -> {
            if (input instanceof Input.Proposed<String> proposed) {
                effects.decide(1, 1, proposed.command());
            }
        });
        rig.engine.propose(Bytes.utf8(command));
        rig.lanes.runAll();
    }

    private static void acceptOffers(Rig rig) {
        rig.script((input, effects) -> {
            if (input instanceof Input.SnapshotOffered) {
                effects.acceptSnapshot();
            }
        });
    }

    private static void offer(Rig sender) {
        sender.script((input, effects) -> {
            if (input instanceof Input.Received) {
                effects.sendSnapshot(Rig.TWO, "take this");
            }
        });
        sender.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("I am behind"));
        sender.lanes.runAll();
    }

    private static void exchange(Rig one, Rig two, Predicate<Envelope> arrives) {
        boolean moved = true;
        while (moved) {
            List<Envelope> right = take(one);
            List<Envelope> left = take(two);
            moved = !right.isEmpty() || !left.isEmpty();
            right.removeIf(arrives.negate());
            left.removeIf(arrives.negate());
            deliver(right, two);
            deliver(left, one);
        }
    }

    private static List<Envelope> take(Rig rig) {
        List<Envelope> taken = new ArrayList<>(rig.sent);
        rig.sent.clear();
        return taken;
    }

    /** One at a time: the rig's mailbox is small. */
    private static void deliver(List<Envelope> envelopes, Rig to) {
        for (Envelope envelope : envelopes) {
            to.arrives(envelope.from(), envelope.kind(), envelope.payload());
            to.lanes.runAll();
        }
    }

    private static void assertInstalled(Rig sender, Rig receiver) {
        SnapshotInfo info = sender.snapshots.current().orElseThrow();
        assertThat(receiver.journal.content).isEqualTo("a;");
        assertThat(receiver.snapshots.current()).contains(info);
        assertThat(receiver.core().inputs).contains(new Input.SnapshotInstalled<>(Rig.ONE, info));
        assertThat(sent(sender)).containsExactly(true);
        assertThat(receiver.engine.status().applied()).isEqualTo(info.position());
    }

    private static List<Boolean> sent(Rig sender) {
        List<Boolean> ends = new ArrayList<>();
        for (Input<String> input : sender.core().inputs) {
            if (input instanceof Input.SnapshotSent<String> end) {
                ends.add(end.complete());
            }
        }
        return ends;
    }
}
