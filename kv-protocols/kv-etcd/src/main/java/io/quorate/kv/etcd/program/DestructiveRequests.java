package io.quorate.kv.etcd.program;

import static io.quorate.kv.program.BatchProgram.quote;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the requests that may delete many keys, by their text alone. A compaction is none: it deletes no key, and
 * Kubernetes sends one every few minutes.
 */
final class DestructiveRequests {

    /** A transaction that names this many keys to delete is listed. By default it may name 128. */
    private static final int MANY_KEYS = 100;

    /** More ranges of a transaction are only counted. */
    private static final int RANGES_SHOWN = 3;

    private DestructiveRequests() {}

    static List<String> in(List<Request> requests) {
        List<String> lines = new ArrayList<>(0);
        List<Long> leases = new ArrayList<>(0);
        for (Request sent : requests) {
            Request request = sent.unrestricted();
            if (request instanceof Request.Delete delete && isRange(delete.span())) {
                lines.add("delete " + describe(delete.span()));
            } else if (request instanceof Request.Txn txn) {
                addTransaction(txn, lines);
            } else if (request instanceof Request.Revoke revoke) {
                leases.add(revoke.id());
            }
        }
        if (!leases.isEmpty()) {
            String first = Long.toHexString(leases.get(0));
            lines.add(
                    leases.size() == 1
                            ? "revoke lease " + first + ", with its keys"
                            : "revoke " + leases.size() + " leases with their keys, the first " + first);
        }
        return lines;
    }

    /** Which branch has run depends on the state. */
    private static void addTransaction(Request.Txn txn, List<String> lines) {
        List<KeySpan> spans = new ArrayList<>(0);
        addDeletions(txn, spans);
        if (spans.isEmpty()) {
            return;
        }
        List<KeySpan> ranges =
                spans.stream().filter(DestructiveRequests::isRange).distinct().toList();
        List<KeySpan> keys = spans.stream().filter(KeySpan::isSingle).toList();
        List<String> parts = new ArrayList<>(0);
        ranges.stream().limit(RANGES_SHOWN).forEach(range -> parts.add(describe(range)));
        if (ranges.size() > RANGES_SHOWN) {
            parts.add((ranges.size() - RANGES_SHOWN) + " more");
        }
        if (keys.size() >= MANY_KEYS) {
            parts.add(keys.size() + " keys, the first " + quote(keys.get(0).key()));
        }
        if (!parts.isEmpty()) {
            lines.add("a transaction that may delete " + String.join(", and ", parts));
        }
    }

    private static void addDeletions(Request.Txn txn, List<KeySpan> spans) {
        for (List<Request.Operation> branch : List.of(txn.success(), txn.failure())) {
            for (Request.Operation operation : branch) {
                if (operation instanceof Request.Delete delete) {
                    spans.add(delete.span());
                } else if (operation instanceof Request.Txn nested) {
                    addDeletions(nested, spans);
                }
            }
        }
    }

    /** Whether it has room for more than one key. */
    private static boolean isRange(KeySpan span) {
        return !span.isSingle() && span.contains(KeySpan.of(span.key()).end());
    }

    private static String describe(KeySpan range) {
        Bytes first = range.key();
        if (range.bound().isEmpty() && first.compareTo(KeySpan.ALL.key()) <= 0) {
            return "all keys";
        }
        if (range.bound().equals(Scan.prefix(first).end())) {
            return "the prefix " + quote(first);
        }
        return "the keys from "
                + quote(first)
                + range.bound().map(end -> " up to " + quote(end)).orElse(" on");
    }
}
