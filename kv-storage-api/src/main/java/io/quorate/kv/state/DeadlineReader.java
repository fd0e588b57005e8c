package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.DeadlineQueries;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Answers one of the {@link DeadlineQueries} from a view of the state. */
final class DeadlineReader {
    /** The size at which a reply is full. */
    private static final int PAGE_BYTES = 256 << 10;

    private final StateView state;
    private final Draft draft;
    private final long nowMillis;
    private final List<DeadlineQueries.Entry> entries = new ArrayList<>();
    private long bytes;
    private long through;
    private boolean isCut;

    private DeadlineReader(StateView state, long nowMillis) {
        this.state = state;
        this.draft = Draft.ofQuery(state);
        this.nowMillis = nowMillis;
    }

    /**
     * The reply to a query.
     *
     * @param nodeMillis the node's estimate of the group's time
     * @throws KvException if a column family does not exist, or a version is not kept
     */
    static Bytes answer(StateView state, long nodeMillis, ProgramCall call) {
        long nowMillis = Math.max(state.meta().common().nowMillis(), nodeMillis);
        return new DeadlineReader(state, nowMillis).answer(call.arguments());
    }

    private Bytes answer(List<Bytes> arguments) {
        if (arguments.get(0).equals(DeadlineQueries.TABLES)) {
            return programsWithTables();
        }
        String first = arguments.get(1).toUtf8();
        Bytes prefix = arguments.get(2);
        if (arguments.get(0).equals(DeadlineQueries.LIST)) {
            list(first, prefix, arguments.get(3));
        } else {
            changed(version(first), prefix, arguments.subList(3, arguments.size()));
        }
        return new DeadlineQueries.Page(through, isCut, entries).encode();
    }

    private Bytes programsWithTables() {
        return Bytes.utf8(state.store().columnFamilies().stream()
                .filter(StoredTable::isTable)
                .filter(name -> !StoredTable.holdsDeadlines(name))
                .filter(this::hasRows)
                .map(StoredTable::programOf)
                .distinct()
                .collect(Collectors.joining("\n")));
    }

    private boolean hasRows(String table) {
        List<Bytes> first = new ArrayList<>();
        StoredTable.forEachRow(draft, table, Scan.from(Bytes.EMPTY), (key, row) -> !first.add(key));
        return !first.isEmpty();
    }

    private void list(String family, Bytes prefix, Bytes first) {
        through = state.version();
        StoredTable.ofDeadlines(draft, incarnation(family, Long.MAX_VALUE))
                .scan(Scan.from(first.compareTo(prefix) > 0 ? first : prefix), item -> {
                    boolean isWanted = item.key().startsWith(prefix);
                    isCut = isWanted && bytes >= PAGE_BYTES;
                    if (isWanted && !isCut) {
                        add(family, item.key(), item.deadlineMillis());
                    }
                    return isWanted && !isCut;
                });
    }

    private void changed(long since, Bytes prefix, List<Bytes> names) {
        long newest = state.version();
        if (since > newest) {
            throw new KvException(new KvError.VersionAhead(since, newest));
        }
        Map<Long, String> families = withDeadlines(names, since);
        long oldest = state.meta().common().oldest();
        if (!families.isEmpty()) {
            if (since < oldest) {
                throw new KvException(new KvError.VersionTooOld(since, oldest));
            }
            through = since;
            state.window().forEachAbove(since, write -> write.version() <= newest && add(write, prefix, families));
        }
        through = isCut ? through : newest;
    }

    /**
     * Those of the named column families in which a key has ever had a deadline, each keyed by the version that created
     * it.
     */
    private Map<Long, String> withDeadlines(List<Bytes> names, long since) {
        Map<Long, String> families = new HashMap<>();
        for (Bytes name : names) {
            long incarnation = incarnation(name.toUtf8(), since);
            if (state.store().columnFamilies().contains(StoredTable.deadlinesFamily(incarnation))) {
                families.put(incarnation, name.toUtf8());
            }
        }
        return families;
    }

    /**
     * Adds the written key, with its deadline, to the reply if the key matches the query. Returns false if the reply is
     * full. A reply never ends between two writes of one version.
     */
    private boolean add(Write write, Bytes prefix, Map<Long, String> families) {
        isCut = write.version() > through && bytes >= PAGE_BYTES;
        if (isCut) {
            return false;
        }
        through = write.version();
        String family = families.get(write.incarnation());
        if (family != null && write.key().startsWith(prefix)) {
            StoredTable deadlines = StoredTable.ofDeadlines(draft, write.incarnation());
            add(family, write.key(), deadlines.deadline(write.key()));
        }
        return true;
    }

    private void add(String family, Bytes key, long deadline) {
        long left = deadline == Keyspace.NEVER ? deadline : Math.max(0, deadline - nowMillis);
        DeadlineQueries.Entry entry = new DeadlineQueries.Entry(family, Bytes.wrap(key.toByteArray()), left);
        entries.add(entry);
        bytes += entry.size();
    }

    /**
     * The incarnation of a column family: the version that created it. Throws if the column family does not exist, or
     * was created after the version {@code since}.
     */
    private long incarnation(String family, long since) {
        return state.incarnation(family)
                .filter(created -> created <= since)
                .orElseThrow(() -> new KvException(new KvError.UnknownColumnFamily(family)));
    }

    private static long version(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new KvException(new KvError.Invalid("'" + text + "' is not a version"));
        }
    }
}
