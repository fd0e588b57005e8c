package io.quorate.kv.resp.program.key;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.data.Loans;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.stream.Stream;

/** The commands that work on keys regardless of their values. */
public final class KeyCommands {

    /** A way to move or copy a value to another key, with the key-space events for the old key and the new key. */
    private enum Transfer {
        RENAME("rename_from", "rename_to"),
        MOVE("move_from", "move_to"),
        COPY("", "copy_to");

        private final String sourceEvent;
        private final String targetEvent;

        Transfer(String sourceEvent, String targetEvent) {
            this.sourceEvent = sourceEvent;
            this.targetEvent = targetEvent;
        }
    }

    private KeyCommands() {}

    public static List<DataCommand> all() {
        return Stream.concat(
                        ObjectCommands.original().stream(),
                        Stream.of(
                                read("exists", -2, KeyCommands::exists),
                                read("touch", -2, KeyCommands::exists),
                                read("type", 2, KeyCommands::type),
                                write("del", -2, KeyCommands::delete),
                                write("unlink", -2, KeyCommands::delete),
                                write("rename", 3, KeyCommands::rename),
                                write("renamenx", 3, KeyCommands::renameIfAbsent),
                                write("move", 3, KeyCommands::move),
                                write("copy", -3, KeyCommands::copy)))
                .toList();
    }

    private static void exists(Database db, Request request, Reply reply) {
        reply.integer(request.from(1).stream().filter(db::has).count());
    }

    private static void type(Database db, Request request, Reply reply) {
        Entry entry = db.get(request.get(1));
        reply.simple(entry == null ? "none" : entry.type().word());
    }

    private static void delete(Database db, Request request, Reply reply) {
        int deleted = 0;
        for (Bytes key : request.from(1)) {
            deleted += db.deleteAndAnnounce(key) ? 1 : 0;
            Loans.onDeletion(db, key);
        }
        reply.integer(deleted);
    }

    private static void rename(Database db, Request request, Reply reply) {
        requireKey(db, request.get(1));
        if (!request.get(1).equals(request.get(2))) {
            transfer(db, request.get(1), db, request.get(2), true, Transfer.RENAME);
        }
        reply.ok();
    }

    private static void renameIfAbsent(Database db, Request request, Reply reply) {
        Bytes key = request.get(1);
        requireKey(db, key);
        reply.flag(!key.equals(request.get(2)) && transfer(db, key, db, request.get(2), false, Transfer.RENAME));
    }

    private static void requireKey(Database db, Bytes key) {
        if (!db.has(key)) {
            throw new RespError("ERR no such key");
        }
    }

    private static void move(Database db, Request request, Reply reply) {
        Bytes key = request.get(1);
        Database target = database(db, request, 2);
        reply.flag(transfer(db, key, target, key, false, Transfer.MOVE));
    }

    private static void copy(Database db, Request request, Reply reply) {
        Database target = db;
        boolean replaces = false;
        for (int i = 3; i < request.size(); i++) {
            switch (request.word(i)) {
                case "replace" -> replaces = true;
                case "db" -> target = database(db, request, ++i);
                default -> throw RespError.syntax();
            }
        }
        reply.flag(transfer(db, request.get(1), target, request.get(2), replaces, Transfer.COPY));
    }

    private static Database database(Database db, Request request, int index) {
        long number = db.all().isTyped()
                ? request.integer(index, Integer.MIN_VALUE, Integer.MAX_VALUE)
                : request.integer(index);
        return db.all().get(Databases.index(number));
    }

    /** Copies or moves a key, and returns whether it did. */
    private static boolean transfer(
            Database source, Bytes key, Database target, Bytes newKey, boolean replaces, Transfer kind) {
        if (source.index() == target.index() && key.equals(newKey)) {
            throw new RespError("ERR source and destination objects are the same");
        }
        Entry entry = source.get(key);
        if (entry == null || (!replaces && target.has(newKey))) {
            return false;
        }
        if (kind == Transfer.COPY) {
            copyEntry(source, entry, target, newKey);
        } else {
            moveEntry(source, entry, target, newKey);
            source.announce(EventClass.GENERIC, kind.sourceEvent, key);
        }
        target.announce(EventClass.GENERIC, kind.targetEvent, newKey);
        return true;
    }

    private static void moveEntry(Database source, Entry entry, Database target, Bytes newKey) {
        if (entry.type() == Type.STRING) {
            copyEntry(source, entry, target, newKey);
            source.delete(entry.key());
        } else {
            source.moveTree(entry, target, newKey);
        }
    }

    private static void copyEntry(Database source, Entry entry, Database target, Bytes newKey) {
        if (entry.type() != Type.STRING) {
            source.copyTree(entry, target, newKey);
            return;
        }
        if (source.all().isTyped()) {
            // Deletes the target first, so that a replaced key also gets the key-space event "new".
            target.checkSizeLimits(newKey, entry.value().size());
            target.delete(newKey);
        }
        target.put(newKey, entry.value(), entry.deadline());
    }
}
