package io.quorate.kv.resp.program.key;

import static io.quorate.kv.resp.program.data.DataCommand.read;

import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.Tree;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;

/** The commands that describe how a key is stored. */
public final class ObjectCommands {

    private static final int SAMPLES_DEFAULT = 5;

    /** The size of the two length fields before each cell (element) of a stored collection. */
    private static final int CELL_HEADER_BYTES = 2;

    private ObjectCommands() {}

    /** The commands that version 1 of the Redis program already has. */
    static List<DataCommand> original() {
        return List.of(
                read("object|encoding", 3, ObjectCommands::encoding),
                read("object|refcount", 3, constant(1)),
                read("memory|usage", -3, ObjectCommands::usage));
    }

    /** The commands on access statistics. None are kept, since no key is ever evicted. */
    public static List<DataCommand> all() {
        return List.of(read("object|idletime", 3, constant(0)), read("object|freq", 3, ObjectCommands::frequency));
    }

    private static DataCommand.Handler constant(int value) {
        return (db, request, reply) -> {
            if (db.has(request.get(2))) {
                reply.integer(value);
            } else {
                reply.nil();
            }
        };
    }

    private static void frequency(Database db, Request request, Reply reply) {
        if (db.has(request.get(2))) {
            throw new RespError("ERR An LFU maxmemory policy is not selected, access frequency not tracked."
                    + " Please note that when switching between policies at runtime LRU and"
                    + " LFU data will take some time to adjust.");
        }
        reply.nil();
    }

    private static void encoding(Database db, Request request, Reply reply) {
        Entry entry = db.get(request.get(2));
        if (entry == null) {
            reply.nil();
        } else {
            reply.bulk(Encodings.of(db, entry));
        }
    }

    private static void usage(Database db, Request request, Reply reply) {
        long samples = db.all().isTyped() ? samples(request) : SAMPLES_DEFAULT;
        Entry entry = db.get(request.get(2));
        if (entry == null) {
            reply.nil();
        } else if (entry.hasPages()) {
            reply.integer(entry.storedBytes() + cellBytes(db.view(entry), samples));
        } else {
            reply.integer(entry.storedBytes());
        }
    }

    /** Parses {@code [SAMPLES count]}, where 0 means all elements. */
    private static long samples(Request request) {
        long samples = SAMPLES_DEFAULT;
        for (int i = 3; i < request.size(); i += 2) {
            if (!request.word(i).equals("samples")) {
                throw RespError.syntax();
            }
            samples = request.integer(i + 1);
            if (samples < 0) {
                throw RespError.syntax();
            }
        }
        return samples == 0 ? Long.MAX_VALUE : samples;
    }

    /** Estimates the total size of all cells from an evenly spaced sample. */
    private static long cellBytes(Tree tree, long samplesMax) {
        long samples = Math.min(samplesMax, tree.size());
        long stride = tree.size() / samples;
        double bytes = 0;
        for (long i = 0; i < samples; i++) {
            Tree.Cell cell = tree.at(i * stride + stride / 2);
            bytes += CELL_HEADER_BYTES + cell.key().size() + cell.value().size();
        }
        return Math.round(bytes / (double) samples * (double) tree.size());
    }
}
