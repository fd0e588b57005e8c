package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KeyRange;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.program.DeadlineQueries;
import io.quorate.kv.program.DeadlineQueries.Entry;
import io.quorate.kv.program.DeadlineQueries.Page;
import io.quorate.kv.program.Keyspace;
import io.quorate.kv.program.TimeToLive;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The deadlines (expiry times) of the exported keys, and the version at which they are valid. All deadlines are read
 * before the values. Otherwise a key that expires during the export would seem to have no deadline. Deadlines are
 * converted to this machine's clock, so they are right even if the cluster's time is wrong.
 */
final class ExportDeadlines {

    private record Place(String family, Bytes key) {}

    private final KvClient client;
    private final Map<Place, Long> deadlines = new HashMap<>();

    /**
     * The keys that were written after the version that the user has chosen to export, so that their deadlines at that
     * version are unknown.
     */
    private final Set<Place> uncertain = new HashSet<>();

    private long version;

    private ExportDeadlines(KvClient client) {
        this.client = client;
    }

    /**
     * Reads the deadlines of the keys with a prefix.
     *
     * @param at the version of the export; empty for the newest
     */
    static ExportDeadlines read(KvClient client, List<String> families, Bytes prefix, OptionalLong at) {
        ExportDeadlines read = new ExportDeadlines(client);
        read.version =
                at.orElseGet(() -> client.readVersion(ReadMode.LINEARIZABLE).join());
        families.forEach(family -> read.list(family, prefix));
        long since = read.version;
        Page page;
        do {
            page = read.take(DeadlineQueries.changedSince(since, prefix, families));
            since = page.version();
            if (at.isPresent()) {
                page.entries().forEach(entry -> read.uncertain.add(placeOf(entry)));
            }
        } while (page.hasMore());
        read.version = at.orElse(since);
        return read;
    }

    private void list(String family, Bytes prefix) {
        Page page = take(DeadlineQueries.list(family, prefix, Bytes.EMPTY));
        while (page.hasMore()) {
            Bytes last = page.entries().get(page.entries().size() - 1).key();
            page = take(DeadlineQueries.list(family, prefix, KeyRange.after(last)));
        }
    }

    private Page take(ProgramCall query) {
        Page page = Page.decode(client.query(query, ReadMode.LINEARIZABLE).join());
        long now = System.currentTimeMillis();
        for (Entry entry : page.entries()) {
            if (entry.millisLeft() == Keyspace.NEVER) {
                deadlines.remove(placeOf(entry));
            } else {
                long left = Math.min(entry.millisLeft(), TimeToLive.LONGEST.toMillis());
                deadlines.put(placeOf(entry), now + left);
            }
        }
        return page;
    }

    private static Place placeOf(Entry entry) {
        return new Place(entry.columnFamily(), entry.key());
    }

    /** The version at which the values must be read. */
    long version() {
        return version;
    }

    Optional<Instant> of(String family, Bytes key) {
        return Optional.ofNullable(deadlines.get(new Place(family, key))).map(Instant::ofEpochMilli);
    }

    /** Whether a key's deadline may have been different at {@link #version}. Nodes keep only the current deadlines. */
    boolean isUncertain(String family, Bytes key) {
        return uncertain.contains(new Place(family, key));
    }
}
