package io.quorate.kv.rocksdb;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.io.IOException;
import java.util.List;

class WriteBuffersRaceTest {
    private static final Bytes KEY = Bytes.utf8("key");

    @RaceTest(
            @Planted(
                    in = WriteBuffers.class,
                    right = "if (state.epoch == before.epoch) {",
                    wrong = "if (state.epoch >= before.epoch) {"))
    void aViewShowsOneMoment() {
        explore(100, () -> {
            Store store = new Store();
            store.write(1);
            concurrently(
                    () -> {
                        store.write(2);
                        store.buffers.drain(store::accept);
                    },
                    () -> store.read());
        });
    }

    @RaceTest(
            @Planted(
                    in = WriteBuffers.class,
                    right = "if (state.open != null && state.sealed == null) {",
                    wrong = "if (state.open != null) {"))
    void eachBufferIsWrittenOnceAndInOrder() {
        explore(100, () -> {
            Store store = new Store();
            store.write(1);
            concurrently(
                    () -> {
                        store.buffers.seal();
                        store.write(2);
                        store.buffers.drain(store::accept);
                        check(store.stored == 2, "a drain writes all earlier rows");
                    },
                    () -> {
                        store.buffers.seal();
                        store.buffers.tryWriteSealed(store::accept);
                    });
            check(store.rows == 2, "each row is written once");
        });
    }

    @RaceTest(
            @Planted(
                    in = WriteBuffers.class,
                    right = "boolean isWritten = writeSealed(target); seal();",
                    wrong = "boolean isWritten = writeSealed(target); draining.unlock(); draining.lock(); seal();"))
    void noBufferOvertakesOneThatHasGoneToTheBacklog() {
        explore(100, () -> {
            Store store = new Store();
            store.write(1);
            store.buffers.seal();
            store.write(2);
            concurrently(
                    () -> store.buffers.drain((batch, position) -> true), () -> store.buffers.drain(store::accept));
            check(store.rows != 1, "both buffers have the same target");
        });
    }

    /** Each write has a family of its own, whose number is its position. */
    private static final class Store {
        final WriteBuffers buffers = new WriteBuffers(new SharedResources(0, 0, 1 << 20, 0));
        volatile long stored;
        int rows;

        void write(int position) throws IOException {
            buffers.add(List.of(new Row(position, KEY, KEY)), 2L * KEY.size(), position, this::accept);
        }

        boolean accept(EncodedBatch batch, long position) {
            check(position > stored, "the stored position rises");
            rows += batch.entries().size() - 1;
            stored = position;
            return true;
        }

        void read() {
            View view = buffers.pin(buffered -> new View(buffered, stored), _ -> {});
            long newest = view.buffered.get(2, KEY) != null ? 2 : 1;
            boolean hasFirst = view.buffered.get(1, KEY) != null;
            check(hasFirst || view.stored >= 1, "no row is missing");
            check(!hasFirst || view.stored <= newest, "no buffered row hides a newer stored one");
        }
    }

    private record View(WriteBuffers.State buffered, long stored) {}
}
