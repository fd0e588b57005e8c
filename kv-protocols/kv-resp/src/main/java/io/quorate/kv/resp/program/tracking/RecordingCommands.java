package io.quorate.kv.resp.program.tracking;

import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.TouchedKeys;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;

/**
 * The commands that a front end puts around those of a tracking client: {@code CLIENT RECORD writer} and {@code CLIENT
 * REPORT}, which answers a {@link KeyReport}.
 */
public final class RecordingCommands {

    /** The first version of the program that has them. */
    public static final int VERSION = 4;

    private RecordingCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                DataCommand.read("client|record", 3, RecordingCommands::begin),
                DataCommand.read("client|report", 2, RecordingCommands::report));
    }

    private static void begin(Database db, Request request, Reply reply) {
        db.all().touched().beginRecording(request.integer(2));
        reply.ok();
    }

    private static void report(Database db, Request request, Reply reply) {
        ProgramContext context = db.all().context();
        TouchedKeys.Recording recorded = db.all().touched().endRecording();
        new KeyReport(
                        KeyReport.momentOf(context.version(), context.isQuery()),
                        List.copyOf(recorded.read()),
                        List.copyOf(recorded.changed()))
                .write(reply);
    }
}
