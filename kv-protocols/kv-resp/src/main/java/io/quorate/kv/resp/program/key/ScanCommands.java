package io.quorate.kv.resp.program.key;

import static io.quorate.kv.resp.program.data.DataCommand.search;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.ScanPage;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/** The commands that iterate over keys, in hash order. */
public final class ScanCommands {

    /** RANDOMKEY picks among this many consecutive keys, which evens out the bias from uneven gaps between hashes. */
    private static final int SAMPLE_KEYS = 8;

    /** About this many keys of others, at most, are passed over for one page of SCAN. */
    private static final int PASSED_KEYS = 2_048;

    private ScanCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                search("scan", -2, ScanCommands::scan),
                search("keys", 2, ScanCommands::keys),
                search("randomkey", 1, ScanCommands::randomKey));
    }

    private static void keys(Database db, Request request, Reply reply) {
        ScanPage page = ScanPage.matching(db.budget(), request.get(1), reply);
        db.scan(0, entry -> page.add(entry.key(), null));
        page.writeElements(reply);
    }

    private static void scan(Database db, Request request, Reply reply) {
        ScanPage page = ScanPage.ofKeys(db, request, reply);
        if (!page.isPastEnd() && (db.all().isTyped() || page.wants(Type.STRING))) {
            long end = endOfPage(db, page.cursor());
            page.endAt(end);
            db.scan(
                    page.cursor(),
                    end,
                    entry -> page.visit(entry.key()) && (!page.wants(entry.type()) || page.add(entry.key(), null)));
        }
        page.write(reply);
    }

    /**
     * Bounds the work of a page that passes over unreadable keys. It is a round number, since the hash of such a key
     * must not become a cursor.
     */
    private static long endOfPage(Database db, long cursor) {
        if (db.all().readable().isAll()) {
            return Long.MAX_VALUE;
        }
        long span = (Entry.HASH_MAX + 1) / Long.highestOneBit(2 * (db.size() / PASSED_KEYS) + 1);
        return (cursor / span + 1) * span;
    }

    private static void randomKey(Database db, Request request, Reply reply) {
        Random random = db.all().random();
        List<Bytes> sample = new ArrayList<>();
        Predicate<Entry> collect = entry -> sample.add(entry.key()) && sample.size() < SAMPLE_KEYS;
        db.scan(random.nextLong() & Entry.HASH_MAX, collect);
        if (sample.size() < SAMPLE_KEYS) {
            db.scan(0, collect);
        }
        reply.bulk(sample.isEmpty() ? null : sample.get(random.nextInt(sample.size())));
    }
}
