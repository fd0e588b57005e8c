package io.quorate.kv.resp.program.script;

import static io.quorate.kv.resp.program.data.DataCommand.read;
import static io.quorate.kv.resp.program.data.DataCommand.search;
import static io.quorate.kv.resp.program.data.DataCommand.write;

import io.quorate.api.Bytes;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Optional;

/**
 * The commands on Lua scripts. The {@code PlainTable} named {@code scripts} maps the SHA-1 of each known script, in 40
 * lower-case hexadecimal digits, to its text.
 */
public final class ScriptCommands {

    private static final int SHA_LENGTH = 40;

    private final ScriptCache cache = new ScriptCache();

    private ScriptCommands() {}

    public static List<DataCommand> all() {
        ScriptCommands scripts = new ScriptCommands();
        return List.of(
                write("eval", -3, (db, request, reply) -> scripts.eval(db, request, reply, false)),
                search("eval_ro", -3, (db, request, reply) -> scripts.eval(db, request, reply, true)),
                write("evalsha", -3, (db, request, reply) -> scripts.evalSha(db, request, reply, false)),
                search("evalsha_ro", -3, (db, request, reply) -> scripts.evalSha(db, request, reply, true)),
                write("script|load", 3, scripts::load),
                read("script|exists", -3, ScriptCommands::exists),
                write("script|flush", -2, ScriptCommands::flush),
                read("script|kill", 2, ScriptCommands::kill),
                read("script|debug", 3, ScriptCommands::debug));
    }

    /** EVAL and EVAL_RO. EVAL_RO may run as a query, so it does not store its script. */
    private void eval(Database db, Request request, Reply reply, boolean isReadOnly) {
        int keys = keyCount(request);
        Script script = compile(db, request.get(1));
        if (!isReadOnly) {
            store(db, script);
        }
        new ScriptRun(script, db, isReadOnly).run(request.from(3), keys, reply);
    }

    private void evalSha(Database db, Request request, Reply reply, boolean isReadOnly) {
        if (request.get(1).size() != SHA_LENGTH) {
            throw noScript();
        }
        int keys = keyCount(request);
        Bytes text = find(db, request.get(1)).orElseThrow(ScriptCommands::noScript);
        Script script = cache.compile(request.word(1), text, db);
        new ScriptRun(script, db, isReadOnly).run(request.from(3), keys, reply);
    }

    private static RespError noScript() {
        return new RespError("NOSCRIPT No matching script. Please use EVAL.");
    }

    private static int keyCount(Request request) {
        long keys = request.integer(2);
        if (keys > request.size() - 3) {
            throw new RespError("ERR Number of keys can't be greater than number of args");
        } else if (keys < 0) {
            throw new RespError("ERR Number of keys can't be negative");
        }
        return (int) keys;
    }

    private void load(Database db, Request request, Reply reply) {
        Script script = compile(db, request.get(2));
        store(db, script);
        reply.bulk(script.sha());
    }

    private Script compile(Database db, Bytes text) {
        db.budget().spend(text.size());
        return cache.compile(Script.sha1(text), text, db);
    }

    private static void store(Database db, Script script) {
        Bytes sha = Text.bytes(script.sha());
        if (find(db, sha).isEmpty()) {
            db.budget().changed(script.text().size());
            texts(db).put(sha, script.text());
        }
    }

    private static Optional<Bytes> find(Database db, Bytes sha) {
        return sha.size() == SHA_LENGTH ? texts(db).get(Text.bytes(Text.lowerCase(sha))) : Optional.empty();
    }

    private static PlainTable texts(Database db) {
        return db.all().context().plainTable("scripts");
    }

    private static void exists(Database db, Request request, Reply reply) {
        reply.array(request.size() - 2);
        request.from(2).forEach(sha -> reply.flag(find(db, sha).isPresent()));
    }

    private static void flush(Database db, Request request, Reply reply) {
        if (request.size() > 3 || (request.size() == 3 && !isFlushMode(request.word(2)))) {
            throw new RespError("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        texts(db).clear();
        db.all().reporter().onFlush("script|flush", "all scripts", 0);
        reply.ok();
    }

    public static boolean isFlushMode(String word) {
        return word.equals("sync") || word.equals("async");
    }

    /**
     * SCRIPT KILL always answers NOTBUSY: no command runs while a script does, and a script stops by itself at its
     * limits.
     */
    private static void kill(Database db, Request request, Reply reply) {
        throw notBusy();
    }

    static RespError notBusy() {
        return new RespError("NOTBUSY No scripts in execution right now.");
    }

    private static void debug(Database db, Request request, Reply reply) {
        switch (request.word(2)) {
            case "no" -> reply.ok();
            case "yes", "sync" ->
                throw new RespError("ERR the script debugger is not supported; use redis.log in the script");
            default -> throw new RespError("ERR Use SCRIPT DEBUG YES/SYNC/NO");
        }
    }
}
