package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.HeldState;
import io.quorate.kv.HeldVersion;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStore;
import io.quorate.kv.KvView;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** Runs queries from any thread, each on a view of the store and a {@link Window} that matches the view. */
final class Queries {

    /**
     * The applied positions at which the in-memory window matches the store. Each phase of a restore replaces this
     * object, so a query detects a concurrent restore by comparing the object before and after it reads.
     */
    private static final class Validity {
        private final LongPredicate positions;

        Validity(LongPredicate positions) {
            this.positions = positions;
        }
    }

    private final KvStore store;
    private final VersionHistory history;
    private final Families families;
    private volatile Validity validity = new Validity(position -> true);

    Queries(KvStore store, VersionHistory history, Families families) {
        this.store = store;
        this.history = history;
        this.families = families;
    }

    /** Called before a restore: the store may switch to another state at any moment. */
    void restoreBegins() {
        long present = store.appliedPosition();
        validity = new Validity(position -> position == present);
    }

    /** Called when the store has the restored state, but the in-memory {@link Window} of recent writes does not yet. */
    void restored() {
        validity = new Validity(position -> false);
    }

    /** Called after a restore, when the store and the in-memory {@link Window} match again. */
    void restoreEnded() {
        validity = new Validity(position -> true);
    }

    <T> T read(Function<StateView, T> query) {
        Validity before = validity;
        return store.read(view -> query.apply(open(view, before)));
    }

    private StateView open(KvView view, Validity before) {
        Window shared = history.window();
        PackedMeta meta = StateRecords.packedMeta(view);
        boolean fits = validity == before
                && before.positions.test(view.position())
                && shared.droppedThrough() <= meta.common().oldest();
        return fits ? new StateView(view, meta, shared) : StateView.load(view);
    }

    /**
     * The current value of a key. Usually reads the store directly; opens a consistent {@link StateView} only if a
     * write of the key or a restore is in progress.
     */
    Optional<Bytes> get(String family, Bytes key) {
        Validity before = validity;
        Long incarnation = families.find(family);
        if (incarnation != null) {
            Write newest = history.window().newest(incarnation, key);
            boolean isStored = Math.max(incarnation, newest == null ? 0 : newest.version())
                    <= history.numbering().versionAt(store.appliedPosition());
            Optional<Bytes> value = newest != null && newest.isDeferred() ? newest.value() : store.get(family, key);
            if (isStored && before.positions.test(store.appliedPosition()) && validity == before) {
                return value;
            }
        }
        return read(state -> state.present(family).get(key));
    }

    /**
     * See {@link VersionedStore#appliedChanges}.
     *
     * @param oldest the oldest readable version
     */
    Optional<ChangePage> appliedChanges(ChangeQuery query, long oldest) {
        Validity before = validity;
        long position = store.appliedPosition();
        Numbering numbering = history.numbering();
        Window window = history.window();
        Long incarnation = families.find(query.columnFamily());
        long seen = query.fromVersion() - 1;
        long newest = numbering.versionAt(position);
        if (incarnation == null
                || numbering.isSuspended()
                || seen > newest
                || seen < Math.max(Math.max(oldest, incarnation), window.droppedThrough())
                || !window.isResidentAbove(seen)) {
            return Optional.empty();
        }
        return ChangeReader.readAll(window, incarnation, query, newest)
                .filter(page -> before.positions.test(position) && validity == before);
    }

    /** Pins an applied version for later queries; see {@link VersionedStore#hold}. */
    Optional<HeldVersion> hold(long version, Executor readers) {
        Validity before = validity;
        return store.hold().map(held -> new HeldRanges(held, view -> open(view, before), version, readers));
    }

    /** See {@link ProgramState#pin}. */
    Optional<HeldPrograms> pin(ProgramQueries programs, KvLimits limits, long nodeMillis) {
        Validity before = validity;
        Optional<HeldState> state = store.holdForExport();
        try {
            return state.map(held -> new HeldPrograms(held, view -> open(view, before), programs, limits, nodeMillis));
        } catch (RuntimeException e) {
            state.ifPresent(HeldState::close);
            throw e;
        }
    }
}
