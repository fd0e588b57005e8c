package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.dump.Footer;
import io.quorate.kv.resp.program.dump.ValueReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the keys of the source's selected database, with SCAN and DUMP. */
final class Dumper {

    private static final int KEYS_OF_SCAN = 1_000;

    /** The total size of the values that are requested in one pipeline. The source buffers them until they are read. */
    private static final long PIPELINED_BYTES = 4 << 20;

    /** The size that is assumed for a key if the source does not report it. */
    private static final long KEY_BYTES_ASSUMED = 64 << 10;

    /**
     * How many recent keys are remembered to skip duplicates. SCAN repeats keys when the source shrinks its hash table,
     * but only keys of its last few replies.
     */
    private static final int REMEMBERED_KEYS = 16 * KEYS_OF_SCAN;

    private static final long NO_DEADLINE = -1;

    /** The replies about one key. */
    private record Dump(Bytes name, SourceReply time, SourceReply type, SourceReply value, long epoch) {}

    private final SourceLink link;
    private final Tally tally;
    private final int database;
    private final Set<Bytes> recent = new LinkedHashSet<>();

    /** Whether the source has PEXPIRETIME. Servers before Redis 7.0 report only a key's remaining TTL. */
    private final boolean reportsDeadlines;

    Dumper(SourceLink link, Tally tally, int database) throws IOException {
        this.link = link;
        this.tally = tally;
        this.database = database;
        this.reportsDeadlines =
                !link.ask(source -> source.call("PEXPIRETIME", "")).isError();
    }

    void forEachKey(Consumer<DumpedKey> action) throws IOException {
        String cursor = "0";
        do {
            String from = cursor;
            List<SourceReply> page = link.ask(source -> source.require("SCAN", from, "COUNT", KEYS_OF_SCAN))
                    .elements();
            if (page.size() != 2) {
                throw SourceReply.notResp();
            }
            cursor = page.get(0).text();
            List<Bytes> names = page.get(1).elements().stream()
                    .map(SourceReply::bytes)
                    .filter(this::isNew)
                    .toList();
            for (List<Bytes> group : link.ask(source -> groups(source, names))) {
                // All replies are read first, so that none waits at the source while a key is
                // stored.
                for (Dump dump : link.ask(source -> dump(source, group))) {
                    keyOf(dump).ifPresent(action);
                }
            }
        } while (!cursor.equals("0"));
    }

    private boolean isNew(Bytes name) {
        if (recent.size() > REMEMBERED_KEYS) {
            recent.remove(recent.iterator().next());
        }
        return recent.add(name);
    }

    private static List<List<Bytes>> groups(Source source, List<Bytes> names) throws IOException {
        for (Bytes name : names) {
            source.send("MEMORY", "USAGE", name);
        }
        List<List<Bytes>> groups = new ArrayList<>();
        long groupBytes = 0;
        for (Bytes name : names) {
            long bytes = source.read().integer(KEY_BYTES_ASSUMED);
            if (groups.isEmpty() || groupBytes + bytes > PIPELINED_BYTES) {
                groups.add(new ArrayList<>());
                groupBytes = 0;
            }
            groups.get(groups.size() - 1).add(name);
            groupBytes += bytes;
        }
        return groups;
    }

    private List<Dump> dump(Source source, List<Bytes> names) throws IOException {
        for (Bytes name : names) {
            source.send(reportsDeadlines ? "PEXPIRETIME" : "PTTL", name);
            source.send("TYPE", name);
            source.send("DUMP", name);
        }
        long epoch = reportsDeadlines ? 0 : System.currentTimeMillis();
        List<Dump> dumps = new ArrayList<>();
        for (Bytes name : names) {
            dumps.add(new Dump(name, source.read(), source.read(), source.read(), epoch));
        }
        return dumps;
    }

    private Optional<DumpedKey> keyOf(Dump replies) {
        Bytes name = replies.name();
        SourceReply time = replies.time();
        SourceReply dump = replies.value();
        long millis = time.integer(NO_DEADLINE);
        if (time.isError() || dump.isError()) {
            tally.skipped(
                    database,
                    name,
                    Tally.Reason.REFUSED_BY_SOURCE,
                    "the source cannot dump it: " + (dump.isError() ? dump : time).text());
        } else if (dump.isNil() || millis < NO_DEADLINE) {
            tally.vanished();
        } else if (dump.content().remaining() <= Footer.BYTES
                || ValueReader.typeOf(dump.content().get(0)).isEmpty()) {
            tally.skipped(
                    database,
                    name,
                    Tally.Reason.UNSUPPORTED_TYPE,
                    unsupported(replies.type().text()));
        } else {
            long deadline = millis == NO_DEADLINE ? 0 : Math.max(1, replies.epoch() + millis);
            ByteBuffer value = dump.content().slice(0, dump.content().remaining() - Footer.BYTES);
            return Optional.of(new DumpedKey(database, name, deadline, value));
        }
        return Optional.empty();
    }

    private static String unsupported(String type) {
        if (Stream.of(Type.values()).noneMatch(known -> known.word().equals(type))) {
            return "the cluster does not have its type, " + type;
        }
        return "this "
                + type
                + " has a format that the cluster cannot read"
                + (type.equals(Type.HASH.word()) ? ", such as that for fields with deadlines" : "");
    }
}
