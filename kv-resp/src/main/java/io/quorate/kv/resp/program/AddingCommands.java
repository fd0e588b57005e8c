package io.quorate.kv.resp.program;

import io.quorate.kv.program.Growth;
import io.quorate.kv.resp.program.data.DataCommand;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Notices whether the trial of a call reaches a command that adds data: alone, in a transaction or
 * in a script. These are the commands that Redis refuses when it is out of memory.
 */
final class AddingCommands {

    private static final Set<String> NAMES =
            Set.of(
                    """
                    append bitfield bitop blmove brpoplpush copy decr decrby geoadd georadius
                    georadiusbymember geosearchstore getset hincrby hincrbyfloat hmset hset hsetnx
                    incr incrby incrbyfloat linsert lmove lpush lpushx lset mset msetnx pfadd pfmerge
                    psetex restore rpoplpush rpush rpushx sadd sdiffstore set setbit setex setnx
                    setrange sinterstore sort sunionstore xadd xgroup|create xgroup|createconsumer
                    xsetid zadd zdiffstore zincrby zinterstore zrangestore zunionstore
                    """
                            .split("\\s+"));

    private boolean isReached;

    /** The same commands, except that those that add data only report here, and fail. */
    CommandTable<DataCommand> replaceIn(CommandTable<DataCommand> commands) {
        List<DataCommand> all = new ArrayList<>();
        for (String name : commands.names()) {
            DataCommand command = commands.named(name).orElseThrow();
            all.add(NAMES.contains(name) ? reporting(command) : command);
        }
        return new CommandTable<>(all);
    }

    private DataCommand reporting(DataCommand command) {
        return DataCommand.write(
                command.name(),
                command.arity(),
                (db, request, reply) -> {
                    isReached = true;
                    throw new RespError("ERR the command adds data");
                });
    }

    Growth growth() {
        return isReached ? Growth.ADDS : Growth.SLIGHT;
    }
}
