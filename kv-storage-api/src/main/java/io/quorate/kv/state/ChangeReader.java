package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Reads one page of changes for a watch from the {@link Window}, in version order. */
final class ChangeReader {

    private static final int CHANGES_MAX = 1_000;
    private static final int CHANGED_BYTES_MAX = 64 << 10;
    private static final int VERSIONS_MAX = 2_000;

    private final ChangeQuery query;
    private final long incarnation;

    /** Reads the value that a write has set, if the window does not have it. */
    private final Function<Write, Optional<Bytes>> storedValue;

    private final List<KvChange> changes = new ArrayList<>();
    private long bytes;
    private int versions;
    private long through;
    private boolean isCut;

    private boolean needsStore;

    private ChangeReader(ChangeQuery query, long incarnation, Function<Write, Optional<Bytes>> storedValue) {
        this.query = query;
        this.incarnation = incarnation;
        this.storedValue = storedValue;
        this.through = query.fromVersion() - 1;
    }

    /**
     * Reads the changes that fit into a page; the changes of one version are never split.
     *
     * @throws KvException if the history does not reach back to the state just before the query's {@code fromVersion},
     *     or the column family did not exist then
     */
    static ChangePage read(StateView state, ChangeQuery query) {
        long before = query.fromVersion() - 1;
        if (before > state.version()) {
            return new ChangePage(List.of(), before);
        }
        FamilyReader reader = state.at(query.columnFamily(), before);
        return new ChangeReader(
                        query,
                        reader.incarnation(),
                        write -> reader.at(write.version()).get(write.key()))
                .read(state.window(), state.version());
    }

    /** All changes up to a version; empty if they fill more than a page, or need the store. */
    static Optional<ChangePage> readAll(Window window, long incarnation, ChangeQuery query, long newest) {
        ChangeReader reader = new ChangeReader(query, incarnation, write -> Optional.empty());
        ChangePage page = reader.read(window, newest);
        return reader.isCut || reader.needsStore ? Optional.empty() : Optional.of(page);
    }

    private ChangePage read(Window window, long newest) {
        window.forEachAbove(through, write -> write.version() <= newest && add(write));
        return new ChangePage(changes, isCut ? through : newest);
    }

    private boolean add(Write write) {
        if (write.version() > through) {
            isCut = changes.size() >= CHANGES_MAX || bytes >= CHANGED_BYTES_MAX || versions >= VERSIONS_MAX;
            if (isCut) {
                return false;
            }
            through = write.version();
            versions++;
        }
        if (write.incarnation() == incarnation && write.key().startsWith(query.prefix())) {
            Bytes key = Bytes.wrap(write.key().toByteArray());
            Optional<Bytes> value = write.isDeferred() ? write.value() : storedValue.apply(write);
            needsStore |= !write.isDeferred();
            changes.add(new KvChange(through, key, value));
            bytes += key.size() + value.map(Bytes::size).orElse(0);
        }
        return true;
    }
}
