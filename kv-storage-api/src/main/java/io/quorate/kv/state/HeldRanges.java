package io.quorate.kv.state;

import io.quorate.kv.HeldState;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/** Reads ranges at a version from a state that still has the history above it. */
final class HeldRanges implements HeldVersion {

    private final HeldState state;
    private final long version;
    private final Executor readers;
    private final HistoryIndex index = HistoryIndex.ofHeldState();

    HeldRanges(HeldState state, long version, Executor readers) {
        this.state = state;
        this.version = version;
        this.readers = readers;
    }

    @Override
    public CompletionStage<RangeResult> range(RangeQuery query) {
        return CompletableFuture.supplyAsync(
                () ->
                        state.read(
                                view ->
                                        new PastReader(view, index, query.columnFamily(), version)
                                                .range(query)),
                readers);
    }

    @Override
    public void close() {
        try {
            readers.execute(state::close);
        } catch (RejectedExecutionException e) {
            // The node ends, and closes its store with all held states.
            state.close();
        }
    }
}
