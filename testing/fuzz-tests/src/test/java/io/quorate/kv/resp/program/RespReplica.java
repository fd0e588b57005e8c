package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.ChargedRun;
import io.quorate.kv.program.ProgramReplica;
import io.quorate.kv.resp.program.data.UnitReport;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.testkit.kv.ProgramDriver;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs units on a {@link ProgramReplica} with low limits, and checks the form of their replies. */
public final class RespReplica {

    static final List<BatchProgram> VERSIONS = ProgramReplica.versionsOf(new RespProgram());

    static final long STEPS_MAX = 1 << 20;

    private static final CallLimits LOW = new CallLimits(1 << 20, STEPS_MAX, CallLimits.NOT_SET);

    /** Creating or clearing a table is charged much, but takes no time in memory. */
    private static final CallLimits FOR_TABLES = new CallLimits(LOW.bytesMax(), 1 << 26, CallLimits.NOT_SET);

    private static final Set<String> CLEARING = Set.of("flushdb", "flushall", "script");

    /** The commands whose replies are for the front end, and not in RESP. */
    private static final Set<String> RAW = Set.of("info", "watch", "subscribe", "config");

    private final ProgramReplica replica;
    private boolean hasRefused;

    /** Starts a version of the program from a result of {@link #stateAfter}. */
    public RespReplica(int version, ProgramDriver.Backup state) {
        this.replica = new ProgramReplica(VERSIONS.get(version - 1), state);
    }

    public static int newestVersion() {
        return VERSIONS.size();
    }

    /** The state after inline requests. It must have the tables that later requests need. */
    public static ProgramDriver.Backup stateAfter(int version, List<String> requests) {
        ProgramReplica replica = new ProgramReplica(VERSIONS.get(version - 1));
        for (String request : requests) {
            byte[] unit = Unit.of(false, 0, InlineRequest.parse(request)).encode();
            replica.prepare(FOR_TABLES, List.of(Bytes.wrap(unit)));
        }
        if (VERSIONS.get(version - 1).takesLimits()) {
            // Only a piece of a large request creates the table of uploads.
            byte[] piece = new LargeUnit(Bytes.EMPTY, 2, 0, 0, Bytes.utf8("?"))
                    .toUnit()
                    .encode();
            replica.prepare(FOR_TABLES, List.of(Bytes.wrap(piece)));
        }
        return replica.state();
    }

    /** The reply to a command in RESP2; empty if it has exceeded a limit. */
    public Optional<Bytes> ask(String command, Bytes... arguments) {
        return call(Unit.of(false, 0, Request.of(command, arguments))).stream().findFirst();
    }

    /** The replies to the steps of a unit; none unless it has run. */
    List<Bytes> call(Unit unit) {
        boolean clears = unit.steps().stream()
                .allMatch(step -> CLEARING.contains(step.request().word(0)));
        List<Bytes> arguments = List.of(Bytes.wrap(unit.encode()));
        List<Bytes> replies = repliesTo(unit, replica.call(clears ? FOR_TABLES : LOW, arguments));
        hasRefused |= replies.size() < unit.steps().size();
        return replies;
    }

    void query(Unit unit) {
        repliesTo(unit, replica.query(LOW, List.of(Bytes.wrap(unit.encode()))));
    }

    /** Calls the program as any client may, and returns whether it has replied. */
    boolean callEncoded(Bytes units) {
        replica.query(LOW, List.of(units)).ifPresent(UnitResult::decode);
        return replica.call(LOW, List.of(units)).map(UnitResult::decode).isPresent();
    }

    private static List<Bytes> repliesTo(Unit unit, Optional<Bytes> reply) {
        List<Bytes> replies = reply.map(encoded -> UnitResult.decode(encoded).get(0))
                .filter(UnitResult::ran)
                .map(UnitResult::replies)
                .orElse(List.of());
        if (replies.size() > unit.steps().size()) {
            UnitReport.decode(replies.get(unit.steps().size()));
            replies = replies.subList(0, unit.steps().size());
        }
        for (int i = 0; i < replies.size(); i++) {
            if (!RAW.contains(unit.steps().get(i).request().word(0))) {
                requireOneValue(Text.of(replies.get(i)));
            }
        }
        return replies;
    }

    /** With a wrong count or length, a client would take one reply for that of another request. */
    private static void requireOneValue(String reply) {
        int at = 0;
        for (long values = 1; values > 0; values--) {
            char type = reply.charAt(at);
            int end = reply.indexOf("\r\n", at);
            int size = "$=*~%".indexOf(type) < 0 ? -1 : Integer.parseInt(reply, at + 1, end, 10);
            at = end + 2;
            if (size >= 0 && (type == '$' || type == '=')) {
                at += size + 2;
            } else if (size >= 0) {
                values += type == '%' ? 2L * size : size;
            }
        }
        if (at != reply.length()) {
            throw new AssertionError("not one value: " + reply);
        }
    }

    /** Whether a unit has exceeded a limit. */
    boolean hasRefused() {
        return hasRefused;
    }

    long steps() {
        return replica.steps();
    }

    void pass(long millis) {
        replica.pass(millis);
    }

    /** Lets the program delete the pages that were given up, and ends the run. */
    public ChargedRun finish(boolean hasResult) {
        replica.pass(200);
        return replica.finish(hasResult);
    }
}
