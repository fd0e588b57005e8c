package io.quorate.kv.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When buffers are written, and what follows if that fails. */
final class WriteBuffersTest {

    private static final int FAMILY = 1;
    private static final int BUFFER_BYTES = 2_500;

    private final SharedResources shared =
            new SharedResources(0, 0, (long) BUFFER_BYTES * RocksTuning.ROW_BUFFER_DIVISOR, 0);
    private final WriteBuffers buffers = new WriteBuffers(shared);
    private final List<Long> written = new ArrayList<>();
    private final WriteBuffers.Target working = (batch, position) -> written.add(position);

    /** Two of these fill a buffer. */
    private static Row row(long position) {
        return new Row(FAMILY, key(position), Bytes.wrap(new byte[1_000]));
    }

    private static void add(WriteBuffers to, Row row, long position, WriteBuffers.Target target) throws IOException {
        to.add(List.of(row), row.bytes(), position, target);
    }

    private static Bytes key(long position) {
        return Bytes.utf8("k" + position);
    }

    private void addThrough(long last) throws IOException {
        for (long position = 1; position <= last; position++) {
            add(buffers, row(position), position, working);
        }
    }

    private static WriteBuffers.Target failing(IOException failure) {
        return (batch, position) -> {
            throw failure;
        };
    }

    @Test
    void theWriterWritesABufferOnlyIfBothAreFull() throws IOException {
        addThrough(4);
        assertThat(written).isEmpty();
        add(buffers, row(5), 5, working);
        assertThat(written).containsExactly(2L);
        buffers.drain(working);
        assertThat(written).containsExactly(2L, 4L, 5L);
    }

    @Test
    void aFullDiskRefusesTheWriteAndKeepsTheEarlierOnes() throws IOException {
        addThrough(4);
        StoreFullException full = new StoreFullException("no space", null);
        assertThatThrownBy(() -> add(buffers, row(5), 5, failing(full))).isSameAs(full);
        assertThat(buffers.tryDrain((batch, position) -> false)).isFalse();
        assertThat(buffers.state().get(FAMILY, key(1))).isNotNull();
        assertThat(buffers.state().get(FAMILY, key(5))).isNull();
        buffers.drain(working);
        assertThat(written).containsExactly(2L, 4L);
    }

    @Test
    void aFailedWriteIsNotTriedAgainAndEndsAllWrites() throws IOException {
        addThrough(3);
        IOException failure = new IOException("broken");
        assertThatThrownBy(() -> buffers.tryWriteSealed(failing(failure))).isSameAs(failure);
        assertThatThrownBy(() -> add(buffers, row(4), 4, working)).isSameAs(failure);
        assertThatThrownBy(() -> buffers.drain(working)).isSameAs(failure);
        assertThat(written).isEmpty();
        assertThat(buffers.state().get(FAMILY, key(1))).isNotNull();
    }

    @Test
    void tinyRowsFillABufferByTheirNumber() throws IOException {
        for (long position = 1; position <= 10; position++) {
            assertThat(buffers.hasSealed()).isFalse();
            add(buffers, new Row(FAMILY, key(position), null), position, working);
        }
        assertThat(buffers.hasSealed()).isTrue();
    }

    @Test
    void theStoresThatTakeWritesShareTheMemory() throws IOException {
        WriteBuffers other = new WriteBuffers(shared);
        add(other, row(1), 1, working);
        addThrough(2);
        assertThat(buffers.hasSealed()).isTrue();
        assertThat(shared.rowBufferBytesOfOne()).isEqualTo(BUFFER_BYTES / 2);
        other.discard();
        assertThat(shared.rowBufferBytesOfOne()).isEqualTo(BUFFER_BYTES);
    }
}
