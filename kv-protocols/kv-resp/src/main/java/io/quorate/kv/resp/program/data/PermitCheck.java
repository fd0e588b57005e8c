package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks one request against a {@link Permit}, before it runs. It knows where each command has its keys, and what it
 * does with them. A command that is not listed here reads its first key, and also writes it if it is a write. So a
 * command that reveals a value needs the right to read it.
 *
 * <p>Malformed arguments are left to the command, which refuses them before it touches a key.
 */
final class PermitCheck {

    private enum Use {
        READ,
        WRITE,
        BOTH
    }

    /** Front ends send the messages of these channels themselves, and they reveal no other data. */
    private static final Set<Bytes> OPEN_CHANNELS =
            Set.of(Text.bytes("__redis__:invalidate"), Text.bytes("+switch-master"));

    /** The commands that change their first key without revealing its value. */
    private static final Set<String> BLIND_WRITES = Set.of("""
                    append expire expireat geoadd hdel hmset hset hsetnx linsert lpush lpushx lrem
                    lset ltrim persist pexpire pexpireat pfadd psetex restore rpush rpushx sadd
                    setex setnx setrange srem xack xadd xdel xgroup|create xgroup|createconsumer
                    xgroup|delconsumer xgroup|destroy xgroup|setid xsetid xtrim zrem zremrangebylex
                    zremrangebyrank zremrangebyscore
                    """.split("\\s+"));

    /** The commands whose subcommands have no keys. */
    private static final Set<String> KEYLESS = Set.of("client", "config", "function", "info", "pubsub", "script");

    private static final Set<String> OTHER_ZADD_OPTIONS = Set.of("nx", "xx", "gt", "lt", "ch");

    private final Permit permit;
    private final String command;
    private final int database;
    private final Request request;
    private final int last;
    private @Nullable Denial denial;

    PermitCheck(Permit permit, String command, int database, Request request) {
        this.permit = permit;
        this.command = command;
        this.database = database;
        this.request = request;
        this.last = request.size() - 1;
    }

    @Nullable
    Denial run(@Nullable Access access) {
        switch (command) {
            case "select" -> databaseAt(1);
            case "watch" -> keys(Use.READ, 1, last);
            case "subscribe", "ssubscribe" ->
                channels(name ->
                        OPEN_CHANNELS.contains(name) || permit.subscribable().contains(name));
            case "psubscribe" -> channels(permit::coversPattern);
            case "publish", "spublish" ->
                require(permit.mayPublish(request.get(1), request.get(2)), Denial.Reason.CHANNEL, request.get(1));
            case "dbsize", "keys", "randomkey", "scan" -> database(database);
            case "flushdb", "flushall", "swapdb", "script|flush" -> destruction();
            default -> {
                if (access != null) {
                    dataCommand(access == Access.WRITE);
                }
            }
        }
        return denial;
    }

    private void dataCommand(boolean writes) {
        Use own = writes ? Use.BOTH : Use.READ;
        switch (command) {
            case "exists", "mget", "pfcount", "sdiff", "sinter", "sunion", "touch" -> keys(own, 1, last);
            case "lcs" -> keys(own, 1, 2);
            case "xinfo|lastids" -> keys(own, 2, last);
            case "blpop", "brpop", "bzpopmax", "bzpopmin" -> keys(own, 1, last - 1);
            case "lmpop", "sintercard", "zdiff", "zinter", "zintercard", "zmpop", "zunion" -> counted(own, 1);
            case "blmpop", "bzmpop", "eval", "eval_ro", "evalsha", "evalsha_ro", "fcall", "fcall_ro" -> counted(own, 2);
            case "xread", "xreadgroup" -> streams(own);
            case "del", "unlink" -> keys(Use.WRITE, 1, last);
            case "mset", "msetnx" -> {
                for (int i = 1; i <= last; i += 2) {
                    key(Use.WRITE, i);
                }
            }
            case "set" -> key(returnsOldValue() ? Use.BOTH : Use.WRITE, 1);
            case "zadd" -> key(increments() ? Use.BOTH : Use.WRITE, 1);
            case "sort", "sort_ro" -> key(Use.READ, 1).sortOptions();
            default -> transfer(own);
        }
    }

    /** The commands that carry a value from one key to another. */
    private void transfer(Use own) {
        switch (command) {
            case "blmove", "brpoplpush", "lmove", "rename", "renamenx", "rpoplpush", "smove" ->
                key(Use.BOTH, 1).key(Use.WRITE, 2);
            case "sdiffstore", "sinterstore", "sunionstore" -> key(Use.WRITE, 1).keys(Use.READ, 2, last);
            case "zdiffstore", "zinterstore", "zunionstore" -> key(Use.WRITE, 1).counted(Use.READ, 2);
            case "geosearchstore", "zrangestore" -> key(Use.WRITE, 1).key(Use.READ, 2);
            case "bitop" -> key(Use.WRITE, 2).keys(Use.READ, 3, last);
            case "pfmerge" -> key(Use.BOTH, 1).keys(Use.READ, 2, last);
            case "move" -> key(Use.BOTH, 1).databaseAt(2);
            case "copy" -> key(Use.READ, 1).key(Use.WRITE, 2).copyOptions();
            case "georadius" -> key(Use.READ, 1).geoOptions(6);
            case "georadiusbymember" -> key(Use.READ, 1).geoOptions(5);
            default -> firstKey(BLIND_WRITES.contains(command) ? Use.WRITE : own);
        }
    }

    private void firstKey(Use use) {
        int bar = command.indexOf('|');
        if (!KEYLESS.contains(bar < 0 ? command : command.substring(0, bar))) {
            key(use, bar < 0 ? 1 : 2);
        }
    }

    private void destruction() {
        boolean isForAll = command.equals("flushall") || command.equals("script|flush");
        require(
                (permit.mayDestroy() || command.equals("script|flush"))
                        && permit.writable().isAll()
                        && (!isForAll || permit.hasAllDatabases()),
                Denial.Reason.COMMAND,
                Bytes.EMPTY);
        if (command.equals("swapdb")) {
            databaseAt(1);
            databaseAt(2);
        } else {
            database(database);
        }
    }

    /** A pattern must lead to readable keys whatever the elements are. */
    private void sortOptions() {
        for (int i = 2; i < last; i++) {
            switch (request.word(i)) {
                case "store" -> key(Use.WRITE, ++i);
                case "by", "get" -> {
                    Bytes pattern = request.get(++i);
                    int star = Text.of(pattern).indexOf('*');
                    require(
                            star < 0 || permit.readable().coversPrefix(pattern.slice(0, star)),
                            Denial.Reason.KEY,
                            pattern);
                }
                default -> {}
            }
        }
    }

    private void copyOptions() {
        for (int i = 3; i < last; i++) {
            if (request.word(i).equals("db")) {
                databaseAt(++i);
            }
        }
    }

    private void geoOptions(int first) {
        for (int i = first; i < last; i++) {
            if (request.word(i).equals("store") || request.word(i).equals("storedist")) {
                key(Use.WRITE, ++i);
            }
        }
    }

    private void streams(Use use) {
        int at = 1;
        while (at < last && !request.word(at).equals("streams")) {
            at += switch (request.word(at)) {
                case "group" -> 3;
                case "count", "block" -> 2;
                default -> 1;
            };
        }
        keys(use, at + 1, at + (last - at) / 2);
    }

    private boolean returnsOldValue() {
        for (int i = 3; i <= last; i++) {
            if (request.word(i).equals("get")) {
                return true;
            }
        }
        return false;
    }

    private boolean increments() {
        int at = 2;
        while (at < last && OTHER_ZADD_OPTIONS.contains(request.word(at))) {
            at++;
        }
        return request.word(at).equals("incr");
    }

    /** The keys that follow their number. */
    private void counted(Use use, int index) {
        long count = Text.integer(request.get(index)).orElse(0);
        if (count > 0 && count <= last - index) {
            keys(use, index + 1, index + (int) count);
        }
    }

    private void keys(Use use, int from, int to) {
        for (int i = from; i <= to; i++) {
            key(use, i);
        }
    }

    private PermitCheck key(Use use, int index) {
        if (index <= last) {
            Bytes key = request.get(index);
            database(database);
            require(
                    (use == Use.WRITE || permit.readable().contains(key))
                            && (use == Use.READ || permit.writable().contains(key)),
                    Denial.Reason.KEY,
                    key);
        }
        return this;
    }

    private void channels(Predicate<Bytes> isPermitted) {
        request.from(1).forEach(name -> require(isPermitted.test(name), Denial.Reason.CHANNEL, name));
    }

    private void databaseAt(int index) {
        database(Text.integer(request.get(index)).orElse(Permit.ANY_DATABASE));
    }

    private void database(long number) {
        if (number >= 0 && number < Databases.COUNT && !permit.hasDatabase(number)) {
            require(false, Denial.Reason.DATABASE, Text.bytes(number));
        }
    }

    private void require(boolean holds, Denial.Reason reason, Bytes object) {
        if (!holds && denial == null) {
            denial = new Denial(reason, command, object);
        }
    }
}
