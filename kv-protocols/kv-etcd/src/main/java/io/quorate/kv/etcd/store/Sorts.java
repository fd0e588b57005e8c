package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.protocol.BufferLimit;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Sorts the entries of reads that are not in the order of their keys. What does not fit on the heap goes to the
 * {@link ReplySpool} in sorted runs, which are then merged.
 */
final class Sorts {
    /** A merge lets other tasks run after this many bytes of heap. */
    private static final int STEP_BYTES = 1 << 20;

    /** Sorted entries in the spool, with the heap that reading them takes. */
    private static final class Run {
        final SpooledList list;
        long heapBytes;

        Run(ReplyMemory memory) {
            this.list = memory.spooled().newList(RangeResponse.KVS_FIELD_NUMBER);
        }

        void add(List<Entry> entries) {
            list.add(entries.stream()
                    .map(entry -> Messages.keyValue(entry).build())
                    .toList());
            for (Entry entry : entries) {
                heapBytes = Math.max(heapBytes, SpooledList.READ_BYTES + heapBytes(entry));
            }
        }
    }

    /** The first entry of a run that is not merged yet. */
    private record Head(Entry entry, SpooledList.Reader rest) {}

    private final long mergeBytesMax;

    /** Merges take turns, so that their memory is that of one. Used only on the spool's thread. */
    private final Deque<Runnable> merges = new ArrayDeque<>();

    Sorts(BufferLimit buffers) {
        this.mergeBytesMax = ReplyMemory.usualBytes(buffers);
    }

    private static long heapBytes(Entry entry) {
        return ReplyItems.OVERHEAD_BYTES + (long) entry.bytes();
    }

    /**
     * The entries of one read. It works on the spool's thread, and fails with an {@link EtcdException} if room runs
     * out.
     */
    final class Sort {
        private final Comparator<Entry> order;
        private final long limit;
        private final ReplyMemory memory;
        private final Executor loop;
        private final List<Entry> held = new ArrayList<>();
        private final Deque<Run> runs = new ArrayDeque<>();
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private long heldBytes;

        Sort(Selection selection, ReplyMemory memory) {
            this.order = selection.order();
            this.limit = selection.limit() == 0 ? Long.MAX_VALUE : selection.limit();
            this.memory = memory;
            this.loop = memory.spooled().thread();
        }

        CompletableFuture<Void> add(List<Entry> entries) {
            return CompletableFuture.runAsync(() -> hold(entries), loop);
        }

        private void hold(List<Entry> entries) {
            long growth = 0;
            for (Entry entry : entries) {
                // A copy, since the entry would keep the whole reply of the program alive.
                held.add(Messages.entry(Messages.keyValue(entry).build()));
                growth += heapBytes(entry);
            }
            if (held.size() > limit) {
                held.sort(order);
                List<Entry> surplus = held.subList((int) limit, held.size());
                growth -= surplus.stream().mapToLong(Sorts::heapBytes).sum();
                surplus.clear();
            }
            if (memory.tryHold(growth)) {
                heldBytes += growth;
            } else {
                spill();
            }
        }

        private void spill() {
            runs.add(new Run(memory));
            drainTo(runs.getLast()::add);
        }

        private void drainTo(Consumer<List<Entry>> out) {
            held.sort(order);
            memory.release(heldBytes);
            heldBytes = 0;
            out.accept(held);
            held.clear();
        }

        /** Passes on the first entries up to the limit, in their order. */
        CompletableFuture<Void> finish(Consumer<List<Entry>> out) {
            return CompletableFuture.runAsync(() -> drainOrMerge(out), loop).thenCompose(begun -> done);
        }

        private void drainOrMerge(Consumer<List<Entry>> out) {
            if (runs.isEmpty()) {
                drainTo(out);
                done.complete(null);
            } else {
                spill();
                awaitTurn(out);
            }
        }

        private void awaitTurn(Consumer<List<Entry>> out) {
            merges.add(new Merge(out));
            if (merges.size() == 1) {
                loop.execute(merges.getFirst());
            }
        }

        /** Merges as many runs as fit into memory: into the result if those are all. */
        private final class Merge implements Runnable {
            private final Consumer<List<Entry>> result;
            private final List<Run> inputs = new ArrayList<>();
            private final PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(Head::entry, order));
            private Consumer<List<Entry>> out;
            private long left = limit;

            Merge(Consumer<List<Entry>> result) {
                this.result = result;
                this.out = result;
            }

            @Override
            public void run() {
                try {
                    if (inputs.isEmpty()) {
                        open();
                    }
                    if (step()) {
                        loop.execute(this);
                        return;
                    }
                } catch (IOException e) {
                    done.completeExceptionally(Errors.cannotSpool(e));
                } catch (RuntimeException e) {
                    done.completeExceptionally(e);
                }
                end();
            }

            private void open() throws IOException {
                long bytes = 0;
                while (!runs.isEmpty() && (inputs.size() < 2 || bytes + runs.getFirst().heapBytes <= mergeBytesMax)) {
                    Run run = runs.removeFirst();
                    bytes += run.heapBytes;
                    inputs.add(run);
                    advance(run.list.items());
                }
                if (!runs.isEmpty()) {
                    runs.add(new Run(memory));
                    out = runs.getLast()::add;
                }
            }

            private void advance(SpooledList.Reader reader) throws IOException {
                Optional<ByteString> next = reader.next();
                if (next.isPresent()) {
                    heads.add(new Head(Messages.entry(KeyValue.parseFrom(next.get())), reader));
                }
            }

            /** Merges some entries, and returns whether more are left. */
            private boolean step() throws IOException {
                List<Entry> merged = new ArrayList<>();
                for (long bytes = 0; bytes < STEP_BYTES && left > 0 && !heads.isEmpty(); left--) {
                    Head first = heads.remove();
                    merged.add(first.entry());
                    bytes += heapBytes(first.entry());
                    advance(first.rest());
                }
                out.accept(merged);
                return left > 0 && !heads.isEmpty();
            }

            private void end() {
                inputs.forEach(run -> run.list.close());
                merges.removeFirst();
                if (!merges.isEmpty()) {
                    loop.execute(merges.getFirst());
                }
                if (runs.isEmpty() || done.isDone()) {
                    done.complete(null);
                } else {
                    awaitTurn(result);
                }
            }
        }
    }
}
