package io.quorate.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.storage.SpareSpace;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSourceTest {

    private static final int CHUNK = 1 << 16;
    private static final int SIZE = 48 * CHUNK;
    private static final BackupOrigin ORIGIN = BackupOrigin.ofServer(new ClusterId("shop"), NodeId.of(1));

    @TempDir
    Path folder;

    private final State state = new State();

    private static final class State implements StateSnapshot {
        long written;

        @Override
        public long position() {
            return 7;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            for (; written < SIZE; written += CHUNK) {
                out.write(new byte[CHUNK]);
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void aStateThatJustFitsIsCopied() throws IOException {
        SpareSpace space = new SpareSpace(folder, () -> SIZE - state.written);
        try (BackupSource source = BackupSource.copy(ORIGIN, "raft", BackupSource.Content.of(state), space)) {
            assertThat(source.info().size()).isEqualTo(SIZE);
        }
    }

    @Test
    void aCopyEndsWhenOthersHaveTakenTheSpace() {
        SpareSpace space = new SpareSpace(folder, () -> state.written == 0 ? SIZE : 0);
        assertThatThrownBy(() -> BackupSource.copy(ORIGIN, "raft", BackupSource.Content.of(state), space))
                .hasMessageStartingWith(folder + " has no space to spare");
        assertThat(state.written).isLessThan(SIZE / 2);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aMeasuredStateHasTheHeaderOfItsCopyAndIsWrittenAgain() throws IOException {
        SpareSpace space = new SpareSpace(folder, () -> SIZE);
        try (BackupSource copied = BackupSource.copy(ORIGIN, "raft", BackupSource.Content.of(new State()), space);
                BackupSource measured = BackupSource.measure(ORIGIN, "raft", state)) {
            assertThat(measured.info().size()).isEqualTo(SIZE);
            assertThat(measured.crc32c()).isEqualTo(copied.crc32c());
            state.written = 0;
            measured.state().writeTo(OutputStream.nullOutputStream());
            assertThat(state.written).isEqualTo(SIZE);
        }
    }
}
