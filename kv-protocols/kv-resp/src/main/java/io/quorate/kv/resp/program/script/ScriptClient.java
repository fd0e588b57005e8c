package io.quorate.kv.resp.program.script;

import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Denial;
import io.quorate.kv.resp.program.data.Fix;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.data.UnitLimits;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Runs the commands that one script calls. Like a client, a script has its own selected database and RESP version. */
final class ScriptClient {

    private static final int COMMAND_STEPS = 256;

    /** The commands that a script may not call: those that block, and those that act on a connection or a node. */
    private static final Set<String> FORBIDDEN =
            Set.of(("acl asking auth bgrewriteaof bgsave blmove blpop brpop brpoplpush bzpopmax bzpopmin"
                            + " client cluster command config debug discard eval eval_ro evalsha"
                            + " evalsha_ro exec failover fcall fcall_ro function hello info lastsave"
                            + " latency module monitor multi psubscribe pubsub punsubscribe quit"
                            + " readonly readwrite replicaof reset role save script sentinel shutdown"
                            + " slaveof slowlog ssubscribe subscribe sunsubscribe unsubscribe unwatch"
                            + " wait watch")
                    .split(" ", -1));

    private final Databases databases;
    private final boolean isReadOnly;
    private int database;
    private boolean isResp3;

    ScriptClient(Databases databases, int database, boolean isReadOnly) {
        this.databases = databases;
        this.database = database;
        this.isReadOnly = isReadOnly;
    }

    boolean isResp3() {
        return isResp3;
    }

    /** The size limit of a command that the script calls. */
    int commandBytesMax() {
        CallLimits limits = databases.budget().limits().call();
        return Math.max(UnitLimits.FIXED.replyBytesMax(), limits == null ? 0 : limits.bytesMax());
    }

    void useResp3(boolean uses) {
        isResp3 = uses;
    }

    /** Runs a command, and returns its reply or its error as a Lua value. */
    Object call(Request request, ScriptBudget script) {
        Reply empty = new Reply(isResp3, new ScriptReply(bytes -> fits(bytes, script)));
        Reply reply = execute(request, empty, script::requireRoom);
        if (!databases.has(Fix.CALL_LIMITS)) {
            script.allocateString(reply.size());
        }
        return ((ScriptReply) reply.sink()).read(script);
    }

    /** Whether a script could hold a reply. May wait for the heap that it takes. */
    private boolean fits(long replyBytes, ScriptBudget script) {
        databases.budget().awaitHeap(script.usedBytes() + replyBytes);
        return replyBytes <= databases.budget().limits().scriptBytesMax();
    }

    /** @param requireRoom throws if the script has no memory for this many more bytes */
    private Reply execute(Request request, Reply empty, LongConsumer requireRoom) {
        databases.budget().spend((long) COMMAND_STEPS + request.bytes());
        databases.budget().shareMemory(requireRoom);
        try {
            Reply reply = dispatch(request, empty);
            databases.trimCaches();
            return reply;
        } catch (RespError e) {
            return empty.another().error(e);
        } finally {
            databases.budget().shareMemory(null);
        }
    }

    /**
     * Implements {@code redis.acl_check_cmd}: returns false if the user may not run the command, or the script is
     * read-only and the command writes.
     *
     * @throws RespError if there is no such command
     */
    boolean permits(Request request) {
        if (FORBIDDEN.contains(request.word(0))) {
            return true;
        } else if (isAnsweredHere(request.word(0))) {
            return denial(request.word(0), null, request) == null;
        }
        DataCommand command = find(request.word(0), request)
                .orElseThrow(() -> new RespError("ERR Invalid command passed to redis.acl_check_cmd()"));
        return (!isReadOnly || command.access() != Access.WRITE) && denial(command.name(), command, request) == null;
    }

    private @Nullable Denial denial(String name, @Nullable DataCommand command, Request request) {
        Permit permit = databases.permit();
        if (permit == null) {
            return null;
        }
        if (permit.forbidden().contains(name)) {
            return Denial.ofCommand(name);
        }
        boolean isComplete = command == null ? request.size() == 2 : command.accepts(request);
        return isComplete ? permit.check(name, command == null ? null : command.access(), database, request) : null;
    }

    private Reply dispatch(Request request, Reply empty) {
        String name = request.word(0);
        boolean counts = name.equals("pubsub") && databases.has(Fix.SUBSCRIBER_COUNTS);
        if (FORBIDDEN.contains(name) && !counts) {
            throw new RespError("ERR This Redis command is not allowed from script");
        } else if (isAnsweredHere(name)) {
            databases.refuseIf(denial(name, null, request));
            return answer(name, request, empty);
        }
        DataCommand command = command(name, request);
        Permit permit = databases.permit();
        if (permit != null && permit.forbidden().contains(command.name())) {
            databases.refuseIf(Denial.ofCommand(command.name()));
        }
        if (command.access() == Access.WRITE && isReadOnly) {
            throw new RespError("ERR Write commands are not allowed from read-only scripts.");
        } else if ((name.equals("xread") || name.equals("xreadgroup")) && blocks(request)) {
            throw new RespError("ERR " + request.text(0) + " command is not allowed with BLOCK option from scripts");
        }
        return databases.execute(database, name, request, empty);
    }

    private DataCommand command(String name, Request request) {
        DataCommand command =
                find(name, request).orElseThrow(() -> new RespError("ERR Unknown Redis command called from script"));
        checkArity(command.accepts(request));
        return command;
    }

    private Optional<DataCommand> find(String name, Request request) {
        CommandTable<DataCommand> commands = databases.commands();
        return commands.named(name)
                .or(() -> request.size() > 1 ? commands.named(name + "|" + request.word(1)) : Optional.empty());
    }

    private static void checkArity(boolean isRight) {
        if (!isRight) {
            throw new RespError("ERR Wrong number of args calling Redis command from script");
        }
    }

    private static boolean blocks(Request read) {
        int at = 1;
        while (at < read.size() && !read.word(at).equals("streams")) {
            if (read.word(at).equals("block")) {
                return true;
            }
            at += switch (read.word(at)) {
                case "group" -> 3;
                case "count" -> 2;
                default -> 1;
            };
        }
        return false;
    }

    private static boolean isAnsweredHere(String name) {
        return name.equals("ping") || name.equals("echo") || name.equals("select") || name.equals("time");
    }

    private Reply answer(String name, Request request, Reply reply) {
        if (name.equals("ping")) {
            if (request.size() > 2) {
                throw RespError.arity(name);
            }
            return request.size() == 1 ? reply.simple("PONG") : reply.bulk(request.get(1));
        } else if (name.equals("time")) {
            checkArity(request.size() == 1);
            long millis = databases.context().timeMillis() - databases.context().timeOffsetMillis();
            return reply.strings(List.of(Long.toString(millis / 1000), Long.toString(millis % 1000 * 1000)));
        }
        checkArity(request.size() == 2);
        if (name.equals("echo")) {
            return reply.bulk(request.get(1));
        }
        database = Databases.index(request.integer(1));
        return reply.ok();
    }
}
