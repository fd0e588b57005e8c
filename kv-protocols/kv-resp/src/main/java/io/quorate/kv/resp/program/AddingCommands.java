package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Growth;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.Entry;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Notices whether the trial of a call reaches a command that adds data. These are the commands that Redis refuses when
 * it is out of memory.
 *
 * <p>A script may run them if it also deletes a key, and is then judged by its effect: libraries of job queues mark and
 * log what they clean up.
 */
final class AddingCommands {

    private static final Set<String> NAMES = Set.of("""
                    append bitfield bitop blmove brpoplpush copy decr decrby geoadd georadius
                    georadiusbymember geosearchstore getset hincrby hincrbyfloat hmset hset hsetnx
                    incr incrby incrbyfloat linsert lmove lpush lpushx lset mset msetnx pfadd pfmerge
                    psetex restore rpoplpush rpush rpushx sadd sdiffstore set setbit setex setnx
                    setrange sinterstore sort sunionstore xadd xgroup|create xgroup|createconsumer
                    xsetid zadd zdiffstore zincrby zinterstore zrangestore zunionstore
                    """.split("\\s+"));

    private boolean isInScript;
    private boolean scriptAdds;
    private boolean scriptDeletes;

    /** The pages of a large collection are swept later, so no trial measures them. */
    private boolean freesPages;

    private Growth growth = Growth.SLIGHT;

    /** The same commands, which report here. Outside a script, those that add data fail. */
    CommandTable<DataCommand> replaceIn(CommandTable<DataCommand> commands) {
        List<DataCommand> all = new ArrayList<>();
        for (String name : commands.names()) {
            DataCommand command = commands.named(name).orElseThrow();
            all.add(
                    switch (name) {
                        case "eval", "evalsha" -> around(command, this::runScript);
                        case "del", "unlink" -> deletion(command);
                        default -> NAMES.contains(name) ? around(command, this::runAddition) : command;
                    });
        }
        return new CommandTable<>(all);
    }

    private static DataCommand around(DataCommand command, Consumer<Runnable> runner) {
        return DataCommand.write(
                command.name(),
                command.arity(),
                (db, request, reply) -> runner.accept(() -> command.handler().run(db, request, reply)));
    }

    private void runScript(Runnable script) {
        isInScript = true;
        scriptAdds = false;
        scriptDeletes = false;
        try {
            script.run();
        } finally {
            isInScript = false;
            if (scriptAdds && growth != Growth.ADDS) {
                growth = scriptDeletes ? Growth.PREPARES : Growth.ADDS;
            }
        }
    }

    private DataCommand deletion(DataCommand command) {
        return DataCommand.write(command.name(), command.arity(), (db, request, reply) -> {
            scriptDeletes = true;
            freesPages = freesPages
                    || (isInScript && request.parts().stream().skip(1).anyMatch(key -> hasPages(db, key)));
            command.handler().run(db, request, reply);
        });
    }

    private static boolean hasPages(Database db, Bytes key) {
        Entry entry = db.get(key);
        return entry != null && entry.hasPages();
    }

    private void runAddition(Runnable command) {
        if (!isInScript) {
            growth = Growth.ADDS;
            throw new RespError("ERR the command adds data");
        }
        scriptAdds = true;
        command.run();
    }

    Growth growth() {
        return growth == Growth.PREPARES && freesPages ? Growth.REMOVES : growth;
    }
}
