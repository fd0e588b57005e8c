package io.quorate.server.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.kv.state.VersionedStore;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** The keys of the column families. A cursor is the name of a family, a zero byte, and a key. */
record NativeKeys(VersionedStore store, Executor readers) implements StoredKeys {

    private static final int PAGE_KEYS = 500;
    private static final Bytes ZERO = Bytes.wrap(new byte[1]);

    @Override
    public CompletionStage<Long> count() {
        return CompletableFuture.supplyAsync(() -> store.stats().size().keys(), readers);
    }

    @Override
    public CompletionStage<Page> page(Bytes cursor) {
        return CompletableFuture.supplyAsync(() -> read(cursor), readers);
    }

    private Page read(Bytes cursor) {
        for (String family : store.columnFamilies().stream()
                .sorted(Comparator.comparing(Bytes::utf8))
                .toList()) {
            Bytes prefix = Bytes.utf8(family).concat(ZERO);
            if (cursor.startsWith(prefix)) {
                return read(family, prefix, cursor.slice(prefix.size(), cursor.size()));
            }
            if (cursor.compareTo(prefix) < 0) {
                return read(family, prefix, Bytes.EMPTY);
            }
        }
        return new Page(List.of(), Optional.empty());
    }

    private Page read(String family, Bytes prefix, Bytes begin) {
        RangeResult range = store.range(new RangeQuery(family, begin, Optional.empty(), PAGE_KEYS, false, false));
        List<KvEntry> entries = range.entries();
        return new Page(
                entries.stream()
                        .map(entry -> new Size(
                                NativeRequest.keyName(family, entry.key()),
                                (long) entry.key().size() + entry.value().size(),
                                ""))
                        .toList(),
                range.hasMore()
                        ? Optional.of(
                                prefix.concat(entries.get(entries.size() - 1).key())
                                        .concat(ZERO))
                        : RangeQuery.afterPrefix(prefix));
    }
}
