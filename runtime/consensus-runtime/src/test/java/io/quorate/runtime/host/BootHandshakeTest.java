package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus.Health;
import io.quorate.api.Envelope;
import io.quorate.runtime.Input;
import io.quorate.runtime.host.link.Boot;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.HostMessages.Introduction;
import io.quorate.runtime.host.link.HostMessages.IntroductionAck;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A node that has lost its storage is recognized by its peers, and stays silent. */
class BootHandshakeTest {

    private static final UUID NO_BOOT = new UUID(0, 0);
    private static final UUID THEIRS = new UUID(2, 1);
    private static final UUID FIRST = new UUID(2, 2);
    private static final UUID SECOND = new UUID(2, 3);

    private static Rig unknown() {
        Rig rig = new Rig();
        rig.engine.start();
        rig.script((input, effects) -> {
            if (input instanceof Input.Received) {
                effects.send(Rig.TWO, "answer");
            }
        });
        return rig;
    }

    private static void asks(Rig rig) {
        rig.arrives(Rig.TWO, HostMessages.MESSAGE, Bytes.utf8("question"));
        rig.lanes.runAll();
    }

    private static void recalls(Rig rig, Boot boot) {
        rig.arrives(Rig.TWO, HostMessages.INTRODUCTION_ACK, HostMessages.ack(new IntroductionAck(Rig.OPENING, boot)));
        rig.lanes.runAll();
    }

    private static void introduces(Rig rig, Boot boot, UUID continued) {
        rig.arrives(Rig.TWO, HostMessages.INTRODUCTION, HostMessages.introduction(new Introduction(boot, continued)));
    }

    private static Boot theirs(long number, UUID opening, long lsn) {
        return new Boot(THEIRS, number, opening, lsn);
    }

    private static Boot mine(long number, UUID opening, long lsn) {
        return new Boot(Rig.INCARNATION, number, opening, lsn);
    }

    private static List<Introduction> handshake(Rig rig) {
        List<Introduction> found = new ArrayList<>();
        for (Envelope envelope : rig.handshake) {
            if (envelope.kind() == HostMessages.INTRODUCTION) {
                found.add(HostMessages.readIntroduction(envelope.payload()));
            }
        }
        return found;
    }

    private static @Nullable Boot recalled(Rig rig) {
        Boot last = null;
        for (Envelope envelope : rig.handshake) {
            if (envelope.kind() == HostMessages.INTRODUCTION_ACK) {
                last = HostMessages.readAck(envelope.payload()).known();
            }
        }
        return last;
    }

    /** The note of a node that was opened as {@code openings}, and knows no peer. */
    private static Bytes noteOf(UUID... openings) {
        KnownBoots mine = new KnownBoots();
        for (UUID opening : openings) {
            mine.recordBoot(opening);
        }
        mine.establish();
        return mine.encode();
    }

    @Test
    void restartedPeerIsAnsweredWhileASnapshotIsWritten() {
        try (Rig rig = unknown()) {
            introduces(rig, theirs(1, FIRST, 0), NO_BOOT);
            rig.lanes.runAllButBackground();
            assertThat(recalled(rig)).isEqualTo(theirs(1, FIRST, 0));
        }
    }

    @Test
    void nothingIsSentToAPeerThatDoesNotKnowThisBoot() {
        try (Rig rig = unknown()) {
            asks(rig);
            assertThat(rig.sent).isEmpty();
            assertThat(rig.engine.counters()).containsEntry("messages_withheld", 1L);
            rig.lanes.pass(Rig.TICK.toNanos());
            assertThat(handshake(rig)).contains(new Introduction(mine(1, Rig.OPENING, 0), NO_BOOT));
            asks(rig);
            assertThat(rig.sent).isEmpty();
            rig.isKnown();
            assertThat(rig.messages()).as("the newest of those withheld").containsExactly("2:answer");
        }
    }

    @Test
    void theFirstMessageToAPeerIntroducesThisBootWithoutWaitingForATick() {
        try (Rig rig = unknown()) {
            asks(rig);
            asks(rig);
            assertThat(handshake(rig)).containsExactly(new Introduction(mine(1, Rig.OPENING, 0), NO_BOOT));
        }
    }

    @Test
    void aBootIsStoredBeforeItIsSentToAnyPeer() {
        try (Rig rig = new Rig()) {
            rig.engine.start();
            assertThat(rig.handshake).isEmpty();
            assertThat(KnownBoots.decode(note(rig)).bootCount()).isEqualTo(1);
        }
    }

    /** The answer is a promise to remember, so it waits for the note. */
    @Test
    void onAFullDiskAPeerWaitsForItsAnswerAndTheNodeGoesOn() {
        try (Rig rig = Rig.started()) {
            rig.full = true;
            introduces(rig, theirs(1, FIRST, 0), NO_BOOT);
            rig.lanes.runAll();
            rig.lanes.pass(5_000_000_000L);
            assertThat(recalled(rig)).isNull();
            assertThat(rig.engine.status().health()).isEqualTo(Health.RUNNING);
            rig.full = false;
            rig.lanes.pass(2_000_000_000L);
            assertThat(recalled(rig)).isEqualTo(theirs(1, FIRST, 0));
        }
    }

    @Test
    void aNodeConfirmsTheEarlierBootThatAPeerRemembers() {
        try (Rig rig = new Rig()) {
            rig.note = noteOf(FIRST, SECOND);
            rig.engine.start();
            recalls(rig, mine(1, FIRST, 0));
            assertThat(handshake(rig)).containsExactly(new Introduction(mine(3, Rig.OPENING, 0), FIRST));
            assertThat(rig.engine.status().health()).isEqualTo(Health.RUNNING);
        }
    }

    @Test
    void aNodeThatIsKnownByAnotherIncarnationStopsForGood() {
        try (Rig rig = unknown()) {
            recalls(rig, theirs(1, FIRST, 0));
            assertAmnesia(rig, THEIRS.toString());
            asks(rig);
            assertThat(rig.sent).isEmpty();
        }
    }

    @Test
    void aReplacementConfirmsTheBootsOfEarlierIncarnationsOnly() {
        try (Rig rig = new Rig()) {
            rig.note = KnownBoots.replacingAt(7).encode();
            rig.engine.start();
            long first = KnownBoots.replacingAt(7).bootCount() + 1;
            recalls(rig, theirs(KnownBoots.replacingAt(6).bootCount() + 9, FIRST, 50));
            assertThat(handshake(rig)).containsExactly(new Introduction(mine(first, Rig.OPENING, 0), FIRST));

            recalls(rig, theirs(first, SECOND, 0));
            assertAmnesia(rig, "opened 1 times, last as " + SECOND);
        }
    }

    @Test
    void aNodeThatIsKnownByALifeItDoesNotRememberStopsForGood() {
        try (Rig rig = new Rig()) {
            rig.note = noteOf(FIRST);
            rig.engine.start();
            recalls(rig, mine(2, SECOND, 0));
            assertAmnesia(rig, SECOND.toString());
        }
    }

    @Test
    void aNodeWithFewerRecordsThanAPeerKnowsStopsForGood() {
        try (Rig rig = new Rig()) {
            rig.note = noteOf(FIRST);
            rig.engine.start();
            recalls(rig, mine(1, FIRST, 7));
            assertAmnesia(rig, "7 records");
        }
    }

    private static void assertAmnesia(Rig rig, String known) {
        assertThat(rig.engine.status().health()).isEqualTo(Health.FAILED);
        ConsensusError failure = rig.engine.status().failure().orElseThrow();
        assertThat(failure).isInstanceOf(ConsensusError.Amnesia.class);
        assertThat(failure.message()).contains("node 1 has lost", "node 2 knows it", known, "never used");
        assertThat(rig.handshake).anyMatch(envelope -> envelope.kind() == HostMessages.DATA_LOST);
        assertThat(KnownBoots.decode(note(rig)).dataLossDetectedBy()).isEqualTo(Rig.TWO);
    }

    @Test
    void aNodeThatHasLostItsStorageDoesNotStartAgain() {
        KnownBoots found = new KnownBoots();
        found.recordBoot(FIRST);
        found.markDataLost(Rig.TWO);
        try (Rig rig = new Rig()) {
            rig.note = found.encode();
            assertThatThrownBy(rig.engine::start)
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("node 1 has lost what it had stored");
        }
    }

    @Test
    void anAckForAnotherBootIsIgnored() {
        try (Rig rig = unknown()) {
            IntroductionAck late = new IntroductionAck(FIRST, mine(1, FIRST, 0));
            rig.arrives(Rig.TWO, HostMessages.INTRODUCTION_ACK, HostMessages.ack(late));
            asks(rig);
            assertThat(rig.sent).isEmpty();
            assertThat(rig.engine.status().health()).isEqualTo(Health.RUNNING);
        }
    }

    @Test
    void aPeersBootIsAcknowledgedOnceItIsDurable() {
        try (Rig rig = Rig.started()) {
            introduces(rig, theirs(1, FIRST, 5), NO_BOOT);
            rig.lanes.runLoop();
            assertThat(recalled(rig)).isNull();
            introduces(rig, theirs(1, FIRST, 5), NO_BOOT);
            rig.lanes.runLoop();
            assertThat(recalled(rig)).isNull();
            rig.lanes.runAll();
            assertThat(recalled(rig)).isEqualTo(theirs(1, FIRST, 5));
            assertThat(KnownBoots.decode(note(rig)).known(Rig.TWO)).isEqualTo(theirs(1, FIRST, 5));
        }
    }

    @Test
    void aPeersNewBootIsAcceptedIfItContinuesTheKnownOne() {
        try (Rig rig = Rig.started()) {
            introduces(rig, theirs(1, FIRST, 5), NO_BOOT);
            rig.lanes.runAll();
            introduces(rig, theirs(2, SECOND, 4), NO_BOOT);
            rig.lanes.runAll();
            assertThat(recalled(rig)).isEqualTo(theirs(1, FIRST, 5));
            introduces(rig, theirs(2, SECOND, 6), FIRST);
            rig.lanes.runAll();
            assertThat(recalled(rig)).isEqualTo(theirs(2, SECOND, 6));
        }
    }

    @Test
    void theRecordsThatAPeerReportsAreExpectedAtItsNextBoot() {
        try (Rig rig = Rig.started()) {
            introduces(rig, theirs(1, FIRST, 5), NO_BOOT);
            introduces(rig, theirs(1, FIRST, 9), NO_BOOT);
            introduces(rig, theirs(1, FIRST, 8), NO_BOOT);
            rig.lanes.runAll();
            introduces(rig, theirs(2, SECOND, 5), NO_BOOT);
            rig.lanes.runAll();
            assertThat(recalled(rig)).isEqualTo(theirs(1, FIRST, 9));
        }
    }

    @Test
    void aCopyOfAPeerIsNotHeardAndItsVerdictDoesNotCount() {
        try (Rig rig = unknown()) {
            rig.isKnown();
            introduces(rig, theirs(1, FIRST, 5), NO_BOOT);
            rig.lanes.runAll();
            Bytes question = Bytes.utf8("question");
            Bytes verdict = HostMessages.ack(new IntroductionAck(Rig.OPENING, mine(2, SECOND, 0)));

            rig.arrives(Rig.TWO, HostMessages.MESSAGE, question, BootTokens.of(SECOND));
            rig.arrives(Rig.TWO, HostMessages.INTRODUCTION_ACK, verdict, BootTokens.of(SECOND));
            rig.lanes.runAll();
            assertThat(rig.sent).isEmpty();
            assertThat(rig.engine.explain()).contains("a copy of this cluster");

            rig.arrives(Rig.TWO, HostMessages.MESSAGE, question, BootTokens.of(FIRST));
            rig.lanes.runAll();
            assertThat(rig.messages()).containsExactly("2:answer");
            rig.arrives(Rig.TWO, HostMessages.INTRODUCTION_ACK, verdict, BootTokens.of(FIRST));
            rig.lanes.runAll();
            assertAmnesia(rig, SECOND.toString());
        }
    }

    @Test
    void aPeerThatHasForgottenIsNamedInTheExplanation() {
        try (Rig rig = Rig.started()) {
            introduces(rig, theirs(1, FIRST, 5), NO_BOOT);
            rig.lanes.runAll();
            Introduction wiped = new Introduction(new Boot(SECOND, 1, SECOND, 0), FIRST);
            rig.arrives(Rig.TWO, HostMessages.DATA_LOST, HostMessages.introduction(wiped));
            rig.lanes.runAll();
            assertThat(rig.engine.explain()).contains("node 2 has lost", THEIRS.toString(), SECOND.toString());
            assertThat(rig.events).anyMatch(event -> event.detail().contains("node 2 has lost"));
        }
    }

    @Test
    void theNumberOfDurableRecordsIsReportedOnceInAWhile() {
        try (Rig rig = Rig.started()) {
            rig.script((input, effects) -> effects.append(Bytes.utf8("record")));
            asks(rig);
            rig.log.sync();
            rig.lanes.runAll();
            rig.script((input, effects) -> {});
            rig.handshake.clear();
            rig.lanes.pass(3_000_000_000L);
            assertThat(handshake(rig)).hasSize(1);
            assertThat(handshake(rig).get(0).boot().lsn()).isPositive();
        }
    }

    @Test
    void theOldestOfManyBootsAreForgottenAndTrusted() {
        KnownBoots mine = new KnownBoots();
        for (int boot = 1; boot <= KnownBoots.OWN_MAX + 10; boot++) {
            mine.recordBoot(new UUID(9, boot));
        }
        KnownBoots read = KnownBoots.decode(mine.encode());
        assertThat(read.bootCount()).isEqualTo(KnownBoots.OWN_MAX + 10);
        assertThat(read.isOwnBoot(mine(10, new UUID(9, 4_711), 0))).isTrue();
        assertThat(read.isOwnBoot(mine(11, new UUID(9, 11), 0))).isTrue();
        assertThat(read.isOwnBoot(mine(11, new UUID(9, 12), 0))).isFalse();
        assertThat(read.isOwnBoot(mine(read.bootCount() + 1, new UUID(9, 1), 0)))
                .isFalse();
        assertThat(read.isOwnBoot(mine(0, NO_BOOT, 0))).isFalse();
    }

    @Test
    void anInvalidMetadataRecordIsRefused() {
        Bytes note = noteOf(FIRST);
        for (Bytes bad : List.of(Bytes.EMPTY, note.slice(0, note.size() - 1), Bytes.utf8("x" + "0".repeat(60)))) {
            assertThatThrownBy(() -> KnownBoots.decode(bad))
                    .isInstanceOf(ConsensusException.class)
                    .hasMessageContaining("the metadata record of " + bad.size() + " bytes");
        }
    }

    private static Bytes note(Rig rig) {
        if (rig.note == null) {
            throw new AssertionError("nothing was noted");
        }
        return rig.note;
    }
}
