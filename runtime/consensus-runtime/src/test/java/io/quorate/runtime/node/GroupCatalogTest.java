package io.quorate.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.runtime.InvariantViolation;
import io.quorate.runtime.storage.RepairableStorage;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.storage.WalStorageProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The list of groups on a disk that loses power. */
class GroupCatalogTest {
    private static final Founding FOUNDING = new Founding("toy", Map.of("size", "1"), Member.voters("a:1"));

    private TestDisk disk = new TestDisk();
    private final ArrayDeque<Runnable> lane = new ArrayDeque<>();
    private GroupCatalog catalog = open();

    private GroupCatalog open() {
        return open(disk, lane::add);
    }

    static GroupCatalog open(TestDisk disk, Executor lane) {
        StorageContext context = new StorageContext(
                new ClusterId("test"),
                NodeId.of(1),
                SharedStorage.OWNER,
                Path.of("nowhere"),
                Settings.of(new WalStorageProvider(), Map.of("segment_bytes", "16KiB")));
        RepairableStorage files = RepairableStorage.open(
                disk, context, lane, new UUID(1, 1), SharedStorage.formats(engine -> Optional.empty()), repaired -> {});
        return new GroupCatalog(new SharedStorage(files), error -> {
            throw error.asException();
        });
    }

    private void losePower() {
        lane.clear();
        disk = disk.afterPowerLoss();
        catalog = open();
    }

    private void add(int group) {
        catalog.add(group, catalog.nextLineage(group, 7), false, 0, FOUNDING);
        catalog.awaitDurable();
    }

    @Test
    void recordsOfTheFirstFormatStayReadable() {
        CatalogContents contents = new CatalogContents();
        StoredReplica expected =
                new StoredReplica(5, new Lineage(7, 2), true, 9, FOUNDING, Map.of(5, 17), Map.of(3, Bytes.utf8("n")));
        Stream.of(
                        "01000000050000000000000007000000020100000000000000090003746f7900000001000473697a6500013100000001000000010003613a310000010000000100000005000000110000000100000003000000016e",
                        "0200000006000000000000000700000004")
                .map(HexFormat.of()::parseHex)
                .map(Bytes::wrap)
                .forEach(contents::apply);

        assertThat(contents.all()).containsExactly(expected);
        assertThat(contents.next(6, 7)).isEqualTo(new Lineage(7, 5));
    }

    @Test
    void aRemovedGroupStaysRemovedAndItsNumberBeginsANewLife() {
        add(5);
        StoredReplica first = catalog.get(5);

        catalog.remove(5);
        losePower();

        assertThat(catalog.contents().all()).isEmpty();
        add(5);
        assertThat(catalog.get(5).lineage())
                .isEqualTo(new Lineage(7, first.lineage().life() + 1));
    }

    @Test
    void anUpdateThatChangesTheFoundersIsNotStored() {
        add(5);
        StoredReplica before = catalog.get(5);

        assertThatThrownBy(() -> catalog.update(5, replica -> replica.havingMet(new Lineage(8, 1))))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("group 5 changes its initial members");
        assertThat(catalog.get(5)).isEqualTo(before);
    }

    @Test
    void entriesAndLivesSurviveRewritesAndAPowerLossAtAnyStep() throws IOException {
        Random random = new Random(2);
        IntStream.range(0, 4).forEach(this::add);
        catalog.remove(3);
        StoredReplica quiet = catalog.get(0);

        for (int step = 0; step < 2_000; step++) {
            Bytes note = Bytes.utf8("note " + step);
            catalog.update(1, replica -> replica.withNote(1, note));
            boolean isDurable = random.nextDouble() < 0.7;
            if (isDurable) {
                catalog.awaitDurable();
            }
            while (!lane.isEmpty() && random.nextDouble() < 0.7) {
                lane.remove().run();
            }
            if (random.nextDouble() < 0.02) {
                losePower();
                assertThat(catalog.get(0)).isEqualTo(quiet);
                assertThat(catalog.nextLineage(3, 7).life()).isEqualTo(2);
                assertThat(!isDurable || note.equals(catalog.get(1).notes().get(1)))
                        .as("the note of step " + step)
                        .isTrue();
            }
        }

        assertThat(disk.list()).filteredOn(name -> name.endsWith(".wal")).hasSizeLessThan(6);
    }
}
