package io.quorate.kv.resp.program.script;

import static io.quorate.kv.resp.program.data.DataCommand.read;

import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The FUNCTION and FCALL commands. Function libraries are not supported: commands that tools send to any server answer
 * as if no library is loaded, and the others fail with an error that names the alternative.
 */
public final class FunctionCommands {

    private FunctionCommands() {}

    public static List<DataCommand> all() {
        return List.of(
                read("function|flush", -2, FunctionCommands::flush),
                read("function|list", -2, FunctionCommands::list),
                read("function|kill", 2, FunctionCommands::kill),
                read("function|stats", 2, FunctionCommands::stats),
                read("function|delete", 3, FunctionCommands::refuse),
                read("function|dump", 2, FunctionCommands::refuse),
                read("function|load", -3, FunctionCommands::refuse),
                read("function|restore", -3, FunctionCommands::refuse),
                read("fcall", -3, FunctionCommands::refuse),
                read("fcall_ro", -3, FunctionCommands::refuse));
    }

    private static void flush(Database db, Request request, Reply reply) {
        if (request.size() > 3) {
            throw new RespError("ERR unknown subcommand or wrong number of arguments for '"
                    + request.excerpt(1)
                    + "'. Try FUNCTION HELP.");
        } else if (request.size() == 3 && !ScriptCommands.isFlushMode(request.word(2))) {
            throw new RespError("ERR FUNCTION FLUSH only supports SYNC|ASYNC option");
        }
        reply.ok();
    }

    private static void list(Database db, Request request, Reply reply) {
        Set<String> unused = new HashSet<>(List.of("withcode", "libraryname"));
        for (int i = 2; i < request.size(); i++) {
            if (!unused.remove(request.word(i))) {
                throw new RespError("ERR Unknown argument " + request.excerpt(i));
            } else if (request.word(i).equals("libraryname") && ++i == request.size()) {
                throw new RespError("ERR library name argument was not given");
            }
        }
        reply.array(0);
    }

    private static void stats(Database db, Request request, Reply reply) {
        reply.map(2).bulk("running_script").nil().bulk("engines").map(1).bulk("LUA");
        reply.map(2).bulk("libraries_count").integer(0).bulk("functions_count").integer(0);
    }

    private static void kill(Database db, Request request, Reply reply) {
        throw ScriptCommands.notBusy();
    }

    private static void refuse(Database db, Request request, Reply reply) {
        throw new RespError("ERR functions are not supported; use EVAL, or SCRIPT LOAD and EVALSHA");
    }
}
