package io.quorate.kv.resp.program.script;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.api.Bytes;
import io.quorate.kv.lua.library.Library;
import io.quorate.kv.lua.library.StandardLibraries;
import io.quorate.kv.lua.value.Buffer;
import io.quorate.kv.lua.value.LuaError;
import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.NumberFormat;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.lua.vm.Builtin;
import io.quorate.kv.lua.vm.Call;
import io.quorate.kv.lua.vm.Outcome;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The global variables of scripts: the standard libraries, and the table {@code redis}. */
final class ScriptGlobals {

    private static final Logger LOG = LoggerFactory.getLogger(ScriptGlobals.class);

    /**
     * The number of significant digits with which a Lua number is converted to a command's argument, so that no
     * precision is lost.
     */
    private static final int ARGUMENT_DIGITS = 17;

    private static final int ARGUMENT_BYTES = 64;
    private static final int SHA_STEPS = 256;
    private static final int LOG_STEPS = 1 << 15;
    private static final int LOG_LENGTH_MAX = 1024;
    private static final String WRONG_ARGUMENTS = "ERR wrong number or type of arguments";

    static final LuaTable TABLE = StandardLibraries.globals()
            .function("pcall", ScriptGlobals::protectedCall)
            .value("redis", redis())
            .value("KEYS", false)
            .value("ARGV", false)
            .build(ScriptGlobals::missingGlobal);

    private ScriptGlobals() {}

    private static LuaTable redis() {
        return new Library("redis")
                .function("call", call -> raising(call, ScriptGlobals::callOrFail))
                .function("pcall", ScriptGlobals::callOrReturnError)
                .function("error_reply", ScriptGlobals::errorReply)
                .function("status_reply", ScriptGlobals::statusReply)
                .function("sha1hex", call -> raising(call, ScriptGlobals::sha1))
                .function("log", call -> raising(call, ScriptGlobals::log))
                .function("setresp", call -> raising(call, ScriptGlobals::setProtocol))
                .function("acl_check_cmd", call -> raising(call, ScriptGlobals::isPermitted))
                .function("set_repl", call -> raising(call, ScriptGlobals::setReplication))
                .function("replicate_commands", call -> true)
                .function("breakpoint", call -> false)
                .function("debug", call -> Values.NONE)
                .value("LOG_DEBUG", 0.0)
                .value("LOG_VERBOSE", 1.0)
                .value("LOG_NOTICE", 2.0)
                .value("LOG_WARNING", 3.0)
                .value("REPL_NONE", 0.0)
                .value("REPL_AOF", 1.0)
                .value("REPL_SLAVE", 2.0)
                .value("REPL_REPLICA", 2.0)
                .value("REPL_ALL", 3.0)
                .value("REDIS_VERSION", "7.0.0")
                .value("REDIS_VERSION_NUM", (double) 0x07_00_00)
                .build();
    }

    private static Object missingGlobal(Call call) {
        throw LuaError.inLibrary(
                "Script attempted to access nonexistent global variable '" + Values.excerpt(call.string(2)) + "'");
    }

    /** Like Lua's pcall, but it returns the error of a command as a string instead of a table. */
    private static Object protectedCall(Call call) {
        Outcome outcome = call.machine().protectedCall(call.any(1), call.from(2));
        if (outcome instanceof Outcome.Failed failed
                && failed.error() instanceof LuaTable table
                && table.field("err") instanceof String message) {
            return Values.of(false, message);
        }
        return outcome.withStatus();
    }

    /** Runs a function, and converts a {@link RespError} that it throws into a Lua error. */
    private static Object raising(Call call, Builtin.Body function) {
        try {
            return function.run(call);
        } catch (RespError e) {
            throw LuaError.of(error(call, String.valueOf(e.getMessage())));
        }
    }

    private static LuaTable error(Call call, String message) {
        return ScriptReply.tagged("err", call.budget().paid(message), call.budget());
    }

    private static ScriptClient client(Call call) {
        return call.machine().attached(ScriptClient.class);
    }

    private static Object callOrFail(Call call) {
        Object reply = callOrReturnError(call);
        if (reply instanceof LuaTable table && table.field("err") != NIL) {
            throw LuaError.of(reply);
        }
        return reply;
    }

    private static Object callOrReturnError(Call call) {
        try {
            return client(call).call(request(call), call.budget());
        } catch (RespError e) {
            return error(call, String.valueOf(e.getMessage()));
        }
    }

    private static Request request(Call call) {
        if (call.count() == 0) {
            throw new RespError("ERR Please specify at least one argument for this redis lib call");
        }
        List<Bytes> parts = new ArrayList<>(call.count());
        int bytesMax = client(call).commandBytesMax();
        long bytes = 0;
        for (int i = 1; i <= call.count(); i++) {
            Object value = call.get(i) instanceof Double number
                    ? NumberFormat.general(number, ARGUMENT_DIGITS, call.budget())
                    : call.get(i);
            if (!(value instanceof String text)) {
                throw new RespError("ERR Lua redis lib command arguments must be strings or integers");
            }
            bytes += text.length();
            if (bytes > bytesMax) {
                throw new RespError("ERR a command of a script may have at most " + bytesMax + " bytes; split it");
            }
            call.budget().allocate((long) ARGUMENT_BYTES + text.length());
            parts.add(Text.bytes(text));
        }
        return new Request(parts);
    }

    /** {@code redis.error_reply}. A text without an error code before its first space gets the code {@code ERR}. */
    private static Object errorReply(Call call) {
        if (call.count() != 1 || !(call.get(1) instanceof String given)) {
            return error(call, WRONG_ARGUMENTS);
        }
        call.budget().allocateString(2L * given.length());
        call.budget().step(given.length());
        String text = Values.beforeZero(given).substring(given.startsWith("-") ? 1 : 0);
        int end = text.length();
        while (end > 0 && (text.charAt(end - 1) == '\r' || text.charAt(end - 1) == '\n')) {
            end--;
        }
        return error(
                call,
                new Buffer(call.budget())
                        .add(text.indexOf(' ') < 0 ? "ERR " : "")
                        .add(text, 0, end)
                        .build());
    }

    private static Object statusReply(Call call) {
        return call.count() == 1 && call.get(1) instanceof String text
                ? ScriptReply.tagged("ok", text, call.budget())
                : error(call, WRONG_ARGUMENTS);
    }

    private static Object sha1(Call call) {
        if (call.count() != 1) {
            throw new RespError("ERR wrong number of arguments");
        }
        String text = Objects.requireNonNullElse(Values.asString(call.get(1), call.budget()), "");
        call.budget().allocate(text.length());
        call.budget().step((long) SHA_STEPS + text.length());
        return call.budget().paid(Script.sha1(Text.bytes(text)));
    }

    /** {@code redis.log}. It writes to the log of each node that runs the script, and affects no result. */
    private static Object log(Call call) {
        if (call.count() < 2) {
            throw new RespError("ERR redis.log() requires two arguments or more.");
        }
        Double level = Values.asNumber(call.get(1), call.budget());
        if (level == null) {
            throw new RespError("ERR First argument must be a number (log level).");
        } else if (level.intValue() < 0 || level.intValue() > 3) {
            throw new RespError("ERR Invalid debug level.");
        }
        call.budget().step(LOG_STEPS);
        String line = logLine(call);
        switch (level.intValue()) {
            case 3 -> LOG.warn("script: {}", line);
            case 2 -> LOG.info("script: {}", line);
            default -> LOG.debug("script: {}", line);
        }
        return Values.NONE;
    }

    private static String logLine(Call call) {
        StringBuilder line = new StringBuilder();
        for (int i = 2; i <= call.count() && line.length() < LOG_LENGTH_MAX; i++) {
            String text = Values.asString(call.get(i), call.budget());
            if (text != null) {
                line.append(text, 0, Math.min(text.length(), LOG_LENGTH_MAX - line.length()))
                        .append(' ');
            }
        }
        return Text.bytes(line.toString()).toUtf8().replaceAll("\\p{Cc}", " ").strip();
    }

    private static Object setProtocol(Call call) {
        if (call.count() != 1) {
            throw new RespError("ERR redis.setresp() requires one argument.");
        }
        int version = firstAsInteger(call);
        if (version != 2 && version != 3) {
            throw new RespError("ERR RESP version must be 2 or 3.");
        }
        client(call).useResp3(version == 3);
        return Values.NONE;
    }

    /** {@code redis.set_repl}. Valid flags have no effect, since every replica runs the whole script. */
    private static Object setReplication(Call call) {
        if (call.count() != 1) {
            throw new RespError("ERR redis.set_repl() requires two arguments.");
        } else if ((firstAsInteger(call) & ~3) != 0) {
            throw new RespError("ERR Invalid replication flags. Use REPL_AOF, REPL_REPLICA, REPL_ALL or REPL_NONE.");
        }
        return Values.NONE;
    }

    private static int firstAsInteger(Call call) {
        Double number = Values.asNumber(call.get(1), call.budget());
        return number == null ? 0 : number.intValue();
    }

    private static Object isPermitted(Call call) {
        return client(call).permits(request(call));
    }
}
