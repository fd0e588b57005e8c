package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvScan;
import io.quorate.kv.client.KvTransaction;
import java.io.PrintWriter;
import java.util.Iterator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Reads the entries of a range and prints them. */
final class EntryPrinter {

    /** How many entries are printed between two checks for a closed output. */
    private static final int CHECKED_ENTRIES = 1_000;

    private static final int CALL_ENTRIES_MAX = 1_000;

    private final KvCommandGroup kv;
    private final boolean keysOnly;

    private EntryPrinter(KvCommandGroup kv, boolean keysOnly) {
        this.kv = kv;
        this.keysOnly = keysOnly;
    }

    /** Runs a range query and prints its entries. Uses the shell's transaction, if one is open. */
    static int run(KvCommandGroup kv, SnapshotVersionOption version, Supplier<RangeQuery> makeQuery) {
        OptionalLong at = version.get();
        RangeQuery query = UsageException.ifInvalid(makeQuery);
        EntryPrinter printer = new EntryPrinter(kv, query.keysOnly());
        Optional<KvTransaction> transaction = kv.transaction();
        if (transaction.isPresent()) {
            version.requireNone();
            RangeResult result = transaction.get().range(query).join();
            printer.print(result.entries(), result::hasMore);
            return ExitCode.DONE;
        }
        return kv.request(client -> printer.print(client, query, at));
    }

    /** A query for all entries whose keys start with a prefix. */
    static RangeQuery withPrefix(String family, Bytes prefix) {
        return new RangeQuery(family, prefix, RangeQuery.afterPrefix(prefix), Integer.MAX_VALUE, false, false);
    }

    /**
     * Prints the result of a query. Tries a single range call first, since that is faster than opening a streaming
     * scan.
     */
    private int print(KvClient client, RangeQuery query, OptionalLong at) {
        RangeResult first =
                client.range(beginning(query), at, ReadMode.LINEARIZABLE).join();
        if (!first.hasMore() || first.entries().size() == query.limit()) {
            print(first.entries(), first::hasMore);
        } else {
            // The result does not fit into one response. Scan from the first key again, so that all
            // entries come from one version.
            try (KvScan scan = client.scan(query, at, ReadMode.LINEARIZABLE)) {
                print(scan, scan::hasMore);
            }
        }
        return ExitCode.DONE;
    }

    private static RangeQuery beginning(RangeQuery query) {
        return new RangeQuery(
                query.columnFamily(),
                query.begin(),
                query.end(),
                query.offset(),
                Math.min(query.limit(), CALL_ENTRIES_MAX),
                query.reverse(),
                query.keysOnly());
    }

    /**
     * Prints entries as they arrive, since there may be more than fit into memory.
     *
     * @param hasMore whether there are more than the limit; called at the end
     */
    private void print(Iterable<KvEntry> entries, BooleanSupplier hasMore) {
        if (kv.json()) {
            printJson(entries, hasMore);
            return;
        }
        for (KvEntry entry : entries) {
            String key = kv.shown(entry.key());
            kv.print(keysOnly ? key : key + "\t" + kv.shown(entry.value()));
            kv.requireOutput();
        }
        if (hasMore.getAsBoolean()) {
            kv.err().println("there is more: raise --limit, or continue with 'range' from the last key");
        }
    }

    private void printJson(Iterable<KvEntry> entries, BooleanSupplier hasMore) {
        PrintWriter out = kv.out();
        // Fetch the first entry before printing, so that a failure leaves no partial JSON.
        Iterator<KvEntry> each = entries.iterator();
        boolean hasNext = each.hasNext();
        out.print("{\"entries\":[");
        String separator = "";
        long printed = 0;
        while (hasNext) {
            KvEntry entry = each.next();
            Json object = kv.put(new Json(), "key", entry.key());
            out.print(separator);
            out.print(keysOnly ? object : kv.put(object, "value", entry.value()));
            separator = ",";
            printed++;
            hasNext = each.hasNext();
            if (printed % CHECKED_ENTRIES == 0) {
                kv.requireOutput();
            }
        }
        out.println("],\"hasMore\":" + hasMore.getAsBoolean() + "}");
    }
}
