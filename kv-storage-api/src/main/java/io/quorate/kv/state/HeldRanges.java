package io.quorate.kv.state;

import io.quorate.kv.HeldState;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvView;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import java.lang.ref.SoftReference;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * A {@link HeldVersion} that reads from a pinned state of the store. The pinned state retains the history that is
 * needed to read at that version.
 */
final class HeldRanges implements HeldVersion {

    private final HeldState state;
    private final long version;
    private final Executor readers;
    private final Function<KvView, StateView> opener;

    /**
     * The in-memory index of the pinned state's recent writes. Every long scan has one, so the reference is soft: if
     * memory runs short, the index is freed, and later reloaded from the pinned state.
     */
    private volatile SoftReference<Window> window = new SoftReference<>(null);

    HeldRanges(HeldState state, Function<KvView, StateView> opener, long version, Executor readers) {
        this.opener = opener;
        this.state = state;
        this.version = version;
        this.readers = readers;
    }

    @Override
    public CompletionStage<RangeResult> range(RangeQuery query) {
        return CompletableFuture.supplyAsync(
                () -> state.read(
                        view -> open(view).at(query.columnFamily(), version).range(query)),
                readers);
    }

    private StateView open(KvView view) {
        Window known = window.get();
        if (known != null) {
            return new StateView(view, StateRecords.packedMeta(view), known);
        }
        StateView opened = opener.apply(view);
        window = new SoftReference<>(opened.window());
        return opened;
    }

    @Override
    public void close() {
        try {
            readers.execute(state::close);
        } catch (RejectedExecutionException e) {
            // The node is stopping, so no reader thread is left to close the state.
            state.close();
        }
    }
}
