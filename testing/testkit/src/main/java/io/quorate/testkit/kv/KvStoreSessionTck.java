package io.quorate.testkit.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StateDigest;
import io.quorate.kv.Transaction;
import io.quorate.kv.state.VersionedStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests sessions on top of the store: each command is applied exactly once. */
abstract class KvStoreSessionTck extends KvTransactionTck {

    @Test
    void commandOfASessionIsDoneOnceHoweverOftenItComes() throws IOException {
        KvStore first = open("a");
        VersionedStore store = new VersionedStore(first, SMALL);
        long session = openSession(store, 10_000, 0);
        KvCommand command = inSession(session, 1, 0, 5, "k", "1");
        KvOutcome outcome = applyOne(store, command);
        set(store, "k", "2");

        assertThat(applyOne(store, command)).isEqualTo(outcome);
        KvStore second = open("b");
        VersionedStore restored = new VersionedStore(second, SMALL);
        restored.restore(store.appliedPosition(), new ByteArrayInputStream(written(first)));
        assertThat(applyOne(restored, command)).isEqualTo(outcome);
        assertThat(applyOne(new VersionedStore(first, SMALL), command)).isEqualTo(outcome);

        assertThat(store.get(MAIN, Bytes.utf8("k"))).contains(Bytes.utf8("2"));
        assertThat(restored.get(MAIN, Bytes.utf8("k"))).contains(Bytes.utf8("2"));
    }

    @Test
    void verdictOfASessionsCommandIsKeptToo() {
        VersionedStore store = store("a", SMALL);
        long session = openSession(store, 10_000, 0);
        set(store, "k", "1");
        KvCommand command = new KvCommand(
                new KvCommand.Commit(
                        new Transaction(OptionalLong.of(1), List.of(KeyRange.all(MAIN)), List.of(), List.of(put("x")))),
                Optional.of(new SessionCall(session, 1, 0)),
                0);

        KvOutcome outcome = applyOne(store, command);

        assertRejected(outcome, new KvError.Conflict(1, 2));
        assertThat(applyOne(store, command)).isEqualTo(outcome);
    }

    @Test
    void sequenceThatIsAcknowledgedOrTooFarAheadIsRefused() {
        VersionedStore store = store("a", SMALL);
        long session = openSession(store, 10_000, 0);
        applyOne(store, inSession(session, 1, 0, 0, "k", "1"));
        assertDone(applyOne(store, inSession(session, 3, 2, 0, "k", "3")));

        assertRejected(
                applyOne(store, inSession(session, 1, 0, 0, "k", "again")), new KvError.BadSequence(session, 1, 2));
        assertRejected(
                applyOne(store, inSession(session, 2 + 1025, 2, 0, "k", "far")),
                new KvError.BadSequence(session, 1027, 2));
        assertThat(store.get(MAIN, Bytes.utf8("k"))).contains(Bytes.utf8("3"));
        assertDone(applyOne(store, inSession(session, 2 + 1024, 2, 0, "k", "edge")));
    }

    @Test
    void sessionEndsByTheTimeOfTheLogAlone() {
        VersionedStore store = store("a", SMALL);
        long session = openSession(store, 2_000, 1_000_000);
        // A command with an earlier timestamp does not move the session's time back.
        assertDone(applyOne(store, inSession(session, 1, 0, 0, "k", "1")));
        assertDone(applyOne(store, inSession(session, 2, 1, 1_002_000, "k", "2")));
        assertDone(applyOne(store, inSession(session, 3, 2, 1_004_000, "k", "3")));
        assertThat(store.stats().sessions()).isEqualTo(1);

        assertRejected(
                applyOne(store, inSession(session, 4, 3, 1_006_001, "k", "4")), new KvError.SessionExpired(session));

        assertThat(store.stats().sessions()).isZero();
        assertThat(store.get(MAIN, Bytes.utf8("k"))).contains(Bytes.utf8("3"));
    }

    @Test
    void endedSessionLeavesNothingBehind() {
        VersionedStore store = store("a", SMALL);
        VersionedStore other = store("b", SMALL);
        long session = openSession(store, 10_000, 0);
        applyOne(store, inSession(session, 1, 0, 0, "k", "1"));
        applyOne(store, new KvCommand.EndSession(session));
        other.skipTo(1);
        set(other, "k", "1");
        applyOne(other, new KvCommand.EndSession(77));

        StateDigest digest = store.digest();
        assertThat(other.digest()).isEqualTo(digest);
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 0, 999, 86_400_001, Long.MAX_VALUE})
    void leaseOutOfBoundsIsRefused(long leaseMillis) {
        assertThat(applyOne(store("a", SMALL), new KvCommand.OpenSession(leaseMillis)))
                .isInstanceOf(KvOutcome.Rejected.class);
    }

    @Test
    void sessionsHaveALimit() {
        VersionedStore store = store("a", SMALL);
        for (int i = 0; i < 100; i++) {
            List<PositionedCommand> batch = new ArrayList<>();
            for (int j = 1; j <= 100; j++) {
                batch.add(new PositionedCommand(
                        i * 100L + j, new KvCommand(new KvCommand.OpenSession(1_000), Optional.empty(), 0)));
            }
            store.apply(batch);
        }
        assertRejected(
                applyOne(store, new KvCommand.OpenSession(1_000)), new KvError.TooMany("sessions", 10_001, 10_000));
    }

    private static long openSession(VersionedStore store, long leaseMillis, long timeMillis) {
        KvOutcome outcome =
                applyOne(store, new KvCommand(new KvCommand.OpenSession(leaseMillis), Optional.empty(), timeMillis));
        return ((KvOutcome.Done) outcome).version();
    }

    private static KvCommand inSession(
            long session, long sequence, long acknowledged, long time, String key, String value) {
        return new KvCommand(
                new KvCommand.Write(put(MAIN, key, value)),
                Optional.of(new SessionCall(session, sequence, acknowledged)),
                time);
    }
}
