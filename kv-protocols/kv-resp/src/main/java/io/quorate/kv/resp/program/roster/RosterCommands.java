package io.quorate.kv.resp.program.roster;

import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;

/** The commands with which front ends keep the {@link Roster}. */
public final class RosterCommands {

    private RosterCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                DataCommand.write("client|enrol", 3, RosterCommands::enrol),
                DataCommand.write("client|drop", 3, RosterCommands::drop),
                DataCommand.read("client|roster", 2, RosterCommands::list));
    }

    /** {@code CLIENT ENROL node} answers the id of the new enrolment. */
    private static void enrol(Database db, Request request, Reply reply) {
        int node = (int) request.integer(2, 0, Integer.MAX_VALUE);
        reply.integer(new Roster(db.all().context()).enrol(node));
    }

    /** {@code CLIENT DROP id}. */
    private static void drop(Database db, Request request, Reply reply) {
        new Roster(db.all().context()).drop(request.integer(2));
        reply.ok();
    }

    /** {@code CLIENT ROSTER} answers the last id, and then each enrolment's id and node. */
    private static void list(Database db, Request request, Reply reply) {
        Roster roster = new Roster(db.all().context());
        List<Roster.Enrolled> listed = roster.undropped();
        reply.array(1 + 2 * listed.size()).integer(roster.lastId());
        listed.forEach(each -> reply.integer(each.id()).integer(each.node()));
    }
}
