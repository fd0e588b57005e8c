package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ChangePage;
import io.quorate.kv.ChangeQuery;
import io.quorate.kv.KvChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads one page of changes for a watch from the {@link Window}, in version order. */
final class ChangeReader {

    private static final int CHANGES_MAX = 1_000;
    private static final int CHANGED_BYTES_MAX = 64 << 10;
    private static final int VERSIONS_MAX = 2_000;

    private final StateView state;
    private final ChangeQuery query;
    private final List<KvChange> changes = new ArrayList<>();
    private long bytes;
    private int versions;
    private long through;
    private boolean isCut;

    ChangeReader(StateView state, ChangeQuery query) {
        this.state = state;
        this.query = query;
        this.through = query.fromVersion() - 1;
    }

    /**
     * Reads the changes that fit into a page; the changes of one version are never split.
     *
     * @throws KvException if the history does not reach back to the state just before the query's
     *     {@code fromVersion}, or the column family did not exist then
     */
    ChangePage read() {
        long newest = state.version();
        if (through > newest) {
            return new ChangePage(List.of(), through);
        }
        FamilyReader reader = state.at(query.columnFamily(), through);
        state.window()
                .forEachAbove(through, write -> write.version() <= newest && add(write, reader));
        return new ChangePage(changes, isCut ? through : newest);
    }

    private boolean add(Write write, FamilyReader reader) {
        if (write.version() > through) {
            isCut =
                    changes.size() >= CHANGES_MAX
                            || bytes >= CHANGED_BYTES_MAX
                            || versions >= VERSIONS_MAX;
            if (isCut) {
                return false;
            }
            through = write.version();
            versions++;
        }
        if (write.incarnation() == reader.incarnation() && write.key().startsWith(query.prefix())) {
            Bytes key = Bytes.wrap(write.key().toByteArray());
            Optional<Bytes> value =
                    write.isDeferred() ? write.value() : reader.at(through).get(key);
            changes.add(new KvChange(through, key, value));
            bytes += key.size() + value.map(Bytes::size).orElse(0);
        }
        return true;
    }
}
