package io.quorate.runtime.storage.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.storage.FileDisk;
import io.quorate.runtime.storage.wal.Redundancy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever reads a snapshot that is stored as a stream finds its damage. */
class HeldSnapshotTest {
    private FileSnapshotStore store;
    private SnapshotInfo info;
    private Path file;
    private Disk disk;

    @BeforeEach
    void take(@TempDir Path directory) throws IOException {
        disk = FileDisk.in(directory);
        store = FileSnapshotStore.empty(disk, 0, Redundancy.NONE);
        try (SnapshotStore.Draft draft = store.create(1, Bytes.EMPTY)) {
            draft.out().write(new byte[1_000]);
            info = draft.publish();
        }
        file = directory.resolve(disk.list().get(0));
    }

    /** Reads as a peer does that has to ask for some bytes again. */
    private void transfer(long from) throws IOException {
        try (SnapshotStore.Held held = store.hold(info)) {
            for (long offset = from; offset < info.size(); offset += 200) {
                held.read(offset, 300);
            }
        }
    }

    private void stream() throws IOException {
        try (InputStream in = store.open(info)) {
            in.readNBytes((int) info.size());
        }
    }

    @Test
    void repeatedAndResumedReadsAreNoDamage() throws IOException {
        transfer(0);
        transfer(400);
        stream();

        assertThat(store.isDamaged()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"changed, true", "changed, false", "cut, true", "cut, false", "lost, true", "lost, false"})
    void damageIsReportedWithItsFileAndEndsTheOffers(String damage, boolean isTransfer) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 500] ^= 1;
        switch (damage) {
            case "changed" -> Files.write(file, bytes);
            case "cut" -> Files.write(file, Arrays.copyOf(bytes, bytes.length - 600));
            default -> Files.delete(file);
        }

        assertThatThrownBy(isTransfer ? () -> transfer(0) : this::stream)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is damaged in " + file);

        assertThat(store.isDamaged()).isTrue();
        assertThat(store.transferable()).isEmpty();
    }

    @Test
    void aReadThatIsInterruptedIsNoDamage() throws IOException {
        IOException interrupted = new ClosedByInterruptException();
        PublishedSnapshot snapshot = new PublishedSnapshot(
                disk, store.checkpointFiles(), disk.list().get(0), info, Optional.empty(), Optional.of(() -> {
                    throw interrupted;
                }));
        snapshot.retain();

        try (HeldSnapshot held = new HeldSnapshot(store, snapshot, () -> {})) {
            assertThatThrownBy(() -> held.read(0, 1)).isSameAs(interrupted);
        }

        assertThat(store.isDamaged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theScrubFindsAFileThatIsLostOrCut(boolean isCut) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Files.delete(file);
        if (isCut) {
            Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
        }

        new SnapshotScrub(disk, () -> List.of(store)).step();

        assertThat(store.isDamaged()).isTrue();
    }
}
