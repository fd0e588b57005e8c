package io.quorate.kv.state;

import static io.quorate.kv.state.ProgramRig.MAIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.KvStore;
import io.quorate.kv.PositionedCommand;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.Transaction;
import io.quorate.kv.program.ProgramContext;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredStateTest {

    private static final long START_MILLIS = 1_800_000_000_000L;
    private static final Bytes KEY = Bytes.utf8("key");

    private long nowMillis = START_MILLIS;

    /** A state of the one cluster that runs, which shares the clock of all. */
    private final class Cluster {
        final KvStore store;
        ProgramRig rig;

        Cluster(KvStore store) {
            this.store = store;
            this.rig = new ProgramRig(store);
        }

        VersionedStore state() {
            return rig.versions;
        }

        KvOutcome apply(KvCommand.Action action, Optional<SessionCall> session) {
            rig.now = ++nowMillis;
            KvCommand command = new KvCommand(action, session, nowMillis);
            return state().apply(List.of(new PositionedCommand(store.appliedPosition() + 1, command)))
                    .get(0);
        }

        long done(KvCommand.Action action) {
            return ((KvOutcome.Done) apply(action, Optional.empty())).version();
        }

        long put(String value) {
            return done(putOf(value));
        }

        long resume() {
            return done(RestoredState.resume(nowMillis, KvLimits.DEFAULT));
        }

        Backup backUp() throws IOException {
            return new Backup(
                    store.appliedPosition(),
                    Bytes.wrap(MemoryStores.snapshotOf(store).readAllBytes()));
        }
    }

    private record Backup(long position, Bytes state) {}

    private final Cluster old = new Cluster(MemoryStores.open());

    private static KvCommand.Action putOf(String value) {
        return new KvCommand.Write(new KvOperation.Put(MAIN, KEY, Bytes.utf8(value)));
    }

    private Cluster suspended(Backup backup, KvStore store) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RestoredState.write(
                backup.position(), new ByteArrayInputStream(backup.state().toByteArray()), out);
        Cluster cluster = new Cluster(store);
        cluster.state().restore(backup.position(), new ByteArrayInputStream(out.toByteArray()));
        return cluster;
    }

    private Cluster restored(Backup backup) throws IOException {
        Cluster cluster = suspended(backup, MemoryStores.open());
        cluster.resume();
        return cluster;
    }

    @Test
    void aBackupNamesTheProgramsThatItsStateHasCalled() throws IOException {
        old.done(new KvCommand.Write(new KvOperation.Put(MAIN, Bytes.utf8("plain"), KEY)));
        old.rig.callLimited(ProgramContext::version);
        Backup backup = old.backUp();

        assertThat(RestoredState.programs(
                        backup.position(),
                        new ByteArrayInputStream(backup.state().toByteArray())))
                .isEqualTo(Map.of(ProgramRig.ID.name(), ProgramRig.ID.version()));
    }

    private static long putOften(Cluster cluster) {
        for (int i = 0; i < 20; i++) {
            cluster.put("lost");
        }
        return cluster.state().version();
    }

    private static void assertTooOld(ThrowingCallable read) {
        assertThatThrownBy(read)
                .isInstanceOfSatisfying(
                        KvException.class, e -> assertThat(e.error()).isInstanceOf(KvError.VersionTooOld.class));
    }

    @Test
    void versionsGrowThroughRestoresOfAnyBackupInAnyOrder() throws IOException {
        old.put("saved");
        Backup older = old.backUp();
        Cluster first = restored(older);
        putOften(first);
        Backup newer = first.backUp();
        long seen = putOften(first);

        for (Backup backup : List.of(older, newer, newer, older)) {
            Cluster next = restored(backup);
            assertThat(next.put("new")).isGreaterThan(seen).isLessThan(1L << 53);
            seen = putOften(next);
        }
    }

    @Test
    void readersAndTransactionsOfTheSavedClusterMustBeginAgain() throws IOException {
        long saved = old.put("saved");
        Backup backup = old.backUp();
        long lost = putOften(old);
        Cluster next = restored(backup);
        long newest = putOften(next);

        for (long version : List.of(saved, lost, newest - 22)) {
            assertTooOld(() -> next.state().get(MAIN, KEY, version));
            assertTooOld(() -> next.state().changes(new ChangeQuery(MAIN, KEY, version + 1)));
            Transaction read = new Transaction(
                    OptionalLong.of(version),
                    List.of(KeyRange.point(MAIN, Bytes.utf8("unchanged"))),
                    List.of(),
                    List.of());
            assertThat(next.apply(new KvCommand.Commit(read), Optional.empty()))
                    .isInstanceOfSatisfying(
                            KvOutcome.Rejected.class,
                            no -> assertThat(no.error()).isInstanceOf(KvError.VersionTooOld.class));
        }
        assertThat(next.state().changes(new ChangeQuery(MAIN, KEY, newest)).changes())
                .extracting(KvChange::version)
                .containsExactly(newest);
    }

    @Test
    void sessionsOfTheSavedClusterHaveEnded() throws IOException {
        long session = old.done(new KvCommand.OpenSession(60_000));
        Optional<SessionCall> call = Optional.of(new SessionCall(session, 1, 0));
        old.apply(putOf("saved"), call);

        assertThat(restored(old.backUp()).apply(putOf("saved"), call))
                .isEqualTo(new KvOutcome.Rejected(new KvError.SessionExpired(session)));
    }

    @Test
    void aSuspendedStateRefusesCommandsAndVersionsAlsoAfterARestart() throws IOException {
        old.put("saved");
        Cluster next = suspended(old.backUp(), MemoryStores.open());
        long lost = putOften(old);

        for (int life = 0; life < 2; life++) {
            assertThat(next.apply(putOf("early"), Optional.empty()))
                    .isEqualTo(new KvOutcome.Rejected(RestoredState.SUSPENDED));
            assertTooOld(() -> next.state().get(MAIN, KEY, lost));
            next.rig = new ProgramRig(next.store);
            assertThat(next.state().isSuspended()).isTrue();
        }

        long first = next.resume();
        nowMillis += 60_000;
        assertThat(next.resume()).as("a repeated command skips nothing").isEqualTo(first + 1);
        assertThat(next.state().get(MAIN, KEY)).contains(Bytes.utf8("saved"));
    }

    @Test
    void aBackupWithoutCommandsIsResumedToo() throws IOException {
        old.state().skipTo(1);
        Backup backup = old.backUp();
        long lost = putOften(old);

        assertThat(restored(backup).put("new")).isGreaterThan(lost);
    }

    @Test
    void programsKeepTheirDataAndLearnOfTheRestore() throws IOException {
        old.rig.now = nowMillis;
        old.rig.putFor(MAIN, KEY, 1_000);
        assertThat(old.rig.call(ProgramContext::restoredVersion)).isEqualTo("0");
        Cluster next = suspended(old.backUp(), MemoryStores.open());
        String first = Long.toString(next.resume());

        assertThat(next.rig.query(0, ProgramContext::version)).isEqualTo(first);
        for (int life = 0; life < 2; life++) {
            assertThat(next.rig.call(ProgramContext::restoredVersion)).isEqualTo(first);
            assertThat(next.rig.query(0, ProgramContext::restoredVersion)).isEqualTo(first);
            next.rig = new ProgramRig(next.store);
        }
        assertThat(next.state().get(MAIN, KEY)).isPresent();
        next.rig.tickAt(START_MILLIS + 1_000);
        assertThat(next.state().get(MAIN, KEY)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allKindsOfStoresKeepTheDataAndStayEqual(boolean isUpgraded) throws IOException {
        RandomCommands random = new RandomCommands(1);
        if (isUpgraded) {
            old.state().apply(List.of(random.next(ProgramRig.command(VersionedStore.UPGRADE, List.of()))));
        }
        for (int i = 0; i < 10; i++) {
            old.state().apply(random.next(60));
        }
        Cluster plain = suspended(old.backUp(), MemoryStores.open());
        Cluster packed = suspended(old.backUp(), MemoryStores.deferring(MemoryStores.open()));
        assertThat(dataOf(packed)).isEqualTo(dataOf(old));

        List<PositionedCommand> commands = List.of(random.next(RestoredState.resume(nowMillis, KvLimits.DEFAULT)));
        for (int i = 0; i < 30; i++, commands = random.next(30)) {
            assertThat(packed.state().apply(commands)).isEqualTo(plain.state().apply(commands));
            assertThat(packed.state().digest()).isEqualTo(plain.state().digest());
            assertThat(dataOf(packed)).isEqualTo(dataOf(plain));
            if (random.once(3)) {
                packed.rig = new ProgramRig(packed.store);
            }
        }
        assertThat(packed.state().stats().version()).isEqualTo(plain.state().version());
    }

    private static List<RangeResult> dataOf(Cluster cluster) {
        return cluster.state().columnFamilies().stream()
                .map(family -> cluster.state().range(RangeQuery.prefix(family, Bytes.EMPTY, 1_000)))
                .toList();
    }
}
