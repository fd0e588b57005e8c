package io.quorate.kv.resp.program.stream;

import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.Locale;

/** The subcommands of XGROUP. */
final class GroupCommands {

    private static final int FIRST_OPTION = 5;

    private record Options(boolean createsStream, long entriesRead) {

        static Options parse(Request request, boolean allowsCreation) {
            boolean createsStream = false;
            long entriesRead = Progress.UNKNOWN;
            for (int i = FIRST_OPTION; i < request.size(); i++) {
                String option = request.word(i);
                if (option.equals("mkstream") && allowsCreation) {
                    createsStream = true;
                } else if (option.equals("entriesread") && i + 1 < request.size()) {
                    entriesRead = request.integer(++i);
                    if (entriesRead < Progress.UNKNOWN) {
                        throw new RespError("ERR value for ENTRIESREAD must be positive or -1");
                    }
                } else {
                    throw badSubcommand(request);
                }
            }
            return new Options(createsStream, entriesRead);
        }
    }

    private GroupCommands() {}

    static List<DataCommand> all() {
        return List.of(
                write("xgroup|create", -5, GroupCommands::create),
                write("xgroup|setid", -5, GroupCommands::setId),
                write("xgroup|destroy", 4, GroupCommands::destroy),
                write("xgroup|createconsumer", 5, GroupCommands::createConsumer),
                write("xgroup|delconsumer", 5, GroupCommands::deleteConsumer));
    }

    /** The error for invalid options of a subcommand of XGROUP or XINFO. */
    static RespError badSubcommand(Request request) {
        return new RespError("ERR unknown subcommand or wrong number of arguments for '"
                + request.excerpt(1)
                + "'. Try "
                + request.word(0).toUpperCase(Locale.ROOT)
                + " HELP.");
    }

    private static StoredStream existing(Database db, Request request) {
        StoredStream stream = new StoredStream(db, request.get(2));
        if (!stream.exists()) {
            throw new RespError("ERR The XGROUP subcommand requires the key to exist. Note that for CREATE you"
                    + " may want to use the MKSTREAM option to create an empty stream"
                    + " automatically.");
        }
        return stream;
    }

    private static void create(Database db, Request request, Reply reply) {
        Options options = Options.parse(request, true);
        StoredStream stream = options.createsStream() ? new StoredStream(db, request.get(2)) : existing(db, request);
        if (request.size() > FIRST_OPTION + 3) {
            throw badSubcommand(request);
        }
        Bytes name = request.get(3);
        Bytes id = request.get(4);
        StreamId start = IdSyntax.is(id, '$') ? stream.header().lastId() : IdSyntax.id(id);
        if (stream.group(name) != null) {
            throw new RespError("BUSYGROUP Consumer Group name already exists");
        }
        ConsumerGroup.checkName(db, name);
        stream.create();
        stream.createGroup(name, new ConsumerGroup.Position(start, options.entriesRead()));
        stream.announce("xgroup-create");
        reply.ok();
    }

    private static void setId(Database db, Request request, Reply reply) {
        Options options = Options.parse(request, false);
        StoredStream stream = existing(db, request);
        ConsumerGroup group = ConsumerGroup.requiredBySubcommand(stream, request);
        if (request.size() > FIRST_OPTION + 2) {
            throw badSubcommand(request);
        }
        Bytes id = request.get(4);
        StreamId start = IdSyntax.is(id, '$') ? stream.header().lastId() : IdSyntax.idOrExtreme(id);
        group.moveTo(new ConsumerGroup.Position(start, options.entriesRead()));
        stream.announce("xgroup-setid");
        db.signalReady(stream.key());
        reply.ok();
    }

    private static void destroy(Database db, Request request, Reply reply) {
        StoredStream stream = existing(db, request);
        ConsumerGroup group = stream.group(request.get(3));
        if (group != null) {
            group.destroy();
            stream.announce("xgroup-destroy");
            db.signalReady(stream.key());
        }
        reply.flag(group != null);
    }

    private static void createConsumer(Database db, Request request, Reply reply) {
        StoredStream stream = existing(db, request);
        ConsumerGroup group = ConsumerGroup.requiredBySubcommand(stream, request);
        Bytes consumer = request.get(4);
        boolean isNew = !group.hasConsumer(consumer);
        if (isNew) {
            ConsumerGroup.checkName(db, consumer);
            group.touchConsumer(stream, consumer);
        }
        reply.flag(isNew);
    }

    private static void deleteConsumer(Database db, Request request, Reply reply) {
        StoredStream stream = existing(db, request);
        ConsumerGroup group = ConsumerGroup.requiredBySubcommand(stream, request);
        long pending = 0;
        if (group.hasConsumer(request.get(4))) {
            pending = group.deleteConsumer(request.get(4));
            stream.announce("xgroup-delconsumer");
        }
        reply.integer(pending);
    }
}
