package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.VirtualNode.deletionOf;
import static io.quorate.kv.etcd.store.VirtualNode.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.testkit.kv.ProgramDriver.Backup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store that is restored from a backup gives out nothing that clients have seen. */
class RestoreTest {

    /** The time from the start of the virtual clock to the last start of a node. */
    private Duration elapsed = Duration.ofDays(1_000);

    private final VirtualNode old = started();

    private VirtualNode started() {
        VirtualNode node = new VirtualNode();
        elapsed = elapsed.plusSeconds(10);
        node.driver.pass(elapsed);
        return node;
    }

    private VirtualNode restored(Backup backup) {
        VirtualNode node = started();
        node.driver.restore(backup);
        return node;
    }

    private static long revisionOf(VirtualNode node) {
        return node.range(prefix("k")).getHeader().getRevision();
    }

    private static long putOften(VirtualNode node) {
        return LongStream.range(0, 20).map(i -> node.put("k", "lost")).max().orElseThrow();
    }

    @Test
    void keysStayAndWatchersOfTheSavedStoreAreToldToReadAgain() {
        long saved = old.put("k", "saved");
        List<KeyValue> keys = old.range(prefix("k")).getKvsList();
        Backup backup = old.driver.backUp();
        long lost = putOften(old);

        VirtualNode next = restored(backup);

        long revision = revisionOf(next);
        assertThat(revision).isGreaterThan(lost).isLessThan(100_000_000_000_000L);
        assertThat(next.range(prefix("k").setRevision(revision)).getKvsList()).isEqualTo(keys);
        for (long seen : List.of(saved, lost)) {
            assertThat(watchAfter(next, seen).last().getCompactRevision()).isEqualTo(revision);
            assertThatThrownBy(() -> next.range(prefix("k").setRevision(seen))).hasMessageEndingWith("compacted");
        }
        RecordedStream fresh = watchAfter(next, revision);
        assertThat(next.put("k", "new")).isEqualTo(revision + 1);
        assertThat(next.put("k", "newer")).isEqualTo(revision + 2);
        assertThat(fresh.events()).hasSize(2);
    }

    private static RecordedStream watchAfter(VirtualNode node, long revision) {
        return new RecordedStream(node).watch(RecordedStream.ofPrefix("k").setStartRevision(revision + 1));
    }

    @Test
    void aStoreThatWasUnusedAtTheBackupSkipsRevisionsToo() {
        Backup backup = old.driver.backUp();
        long lost = putOften(old);

        assertThat(revisionOf(restored(backup))).isGreaterThan(lost);
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 1L << 60})
    void eachRestoreContinuesAboveTheLastAlsoAfterAnImport(long importedRevision) {
        StoreImport.begin(old.driver::call).finish(importedRevision);
        Backup backup = old.driver.backUp();
        long seen = putOften(old);

        for (int i = 0; i < 3; i++) {
            VirtualNode next = restored(backup);
            assertThat(revisionOf(next)).isGreaterThan(seen);
            backup = i == 1 ? next.driver.backUp() : backup;
            seen = putOften(next);
        }
    }

    @Test
    void anOlderBackupOfAHighImportedRevisionContinuesAboveANewerOne() {
        StoreImport.begin(old.driver::call).finish(1L << 60);
        Backup older = old.driver.backUp();
        VirtualNode first = restored(older);
        putOften(first);
        long seen = putOften(restored(first.driver.backUp()));

        assertThat(revisionOf(restored(older))).isGreaterThan(seen);
    }

    @Test
    void leasesGetNewIds() {
        old.put("k", "saved");
        Backup backup = old.driver.backUp();
        List<Long> ids = new ArrayList<>();

        for (VirtualNode node : List.of(old, restored(backup), restored(backup))) {
            LongStream.range(0, 10).forEach(i -> ids.add(node.grant(600)));
        }

        assertThat(ids).doesNotHaveDuplicates();
    }

    @Test
    void theCompactedHistoryIsFreed() {
        putOften(old);
        VirtualNode next = restored(old.driver.backUp());

        next.put("l", "new");
        next.pass(Duration.ofMillis(100));

        assertThat(next.store.counts().bytes()).isEqualTo("klost".length() + "lnew".length());
    }

    @Test
    void aDeletionInProgressStaysAtomicAndHidesTheRestoreFromNoWatcher() {
        old.fill("k/", 10_000, "v", 0);
        List<Backup> backups = new ArrayList<>();
        old.afterCall = () -> backups.add(old.driver.backUp());
        old.await(old.store.deleteRange(deletionOf("k/").build(), EtcdStore.PATIENT));
        old.afterCall = () -> {};
        long lost = putOften(old);

        VirtualNode next = restored(backups.get(0));

        assertThat(next.count("k/")).isEqualTo(10_000);
        assertThat(watchAfter(next, lost).last().getCompactRevision()).isGreaterThan(lost);
        assertThat(next.put("z", "new")).isGreaterThan(lost);
        assertThat(next.count("k/")).isZero();
    }
}
