package io.quorate.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.StateSnapshot;
import io.quorate.server.disk.SpareRoom;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupSourceTest {

    private static final int PIECE = 1 << 16;
    private static final int SIZE = 48 * PIECE;

    @TempDir Path folder;

    private final State state = new State();

    private static final class State implements StateSnapshot {
        long written;

        @Override
        public long position() {
            return 7;
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            for (; written < SIZE; written += PIECE) {
                out.write(new byte[PIECE]);
            }
        }

        @Override
        public void close() {}
    }

    @Test
    void aStateThatJustFitsIsCopied() throws IOException {
        SpareRoom room = new SpareRoom(folder, () -> SIZE - state.written);
        try (BackupSource source = BackupSource.copy(state, room)) {
            assertThat(source.size()).isEqualTo(SIZE);
        }
    }

    @Test
    void aCopyEndsWhenOthersHaveTakenTheRoom() {
        SpareRoom room = new SpareRoom(folder, () -> state.written == 0 ? SIZE : 0);
        assertThatThrownBy(() -> BackupSource.copy(state, room))
                .hasMessageStartingWith(folder + " has no room to spare");
        assertThat(state.written).isLessThan(SIZE / 2);
        assertThat(folder).isEmptyDirectory();
    }
}
