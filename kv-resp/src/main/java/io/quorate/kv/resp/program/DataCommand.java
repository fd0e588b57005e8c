package io.quorate.kv.resp.program;

import io.quorate.kv.resp.wire.Command;
import io.quorate.kv.resp.wire.Reply;
import io.quorate.kv.resp.wire.Request;
import java.util.List;

/** A command that the program runs. */
public final class DataCommand implements Command {

    /** Executes a command. It may throw a {@link RespError} only before it has changed anything. */
    interface Handler {
        void run(Database db, Request request, Reply reply);
    }

    private final String name;
    private final int arity;
    private final Access access;
    private final Handler handler;

    private DataCommand(String name, int arity, Access access, Handler handler) {
        this.name = name;
        this.arity = arity;
        this.access = access;
        this.handler = handler;
    }

    static DataCommand read(String name, int arity, Handler handler) {
        return new DataCommand(name, arity, Access.READ, handler);
    }

    static DataCommand search(String name, int arity, Handler handler) {
        return new DataCommand(name, arity, Access.SEARCH, handler);
    }

    static DataCommand write(String name, int arity, Handler handler) {
        return new DataCommand(name, arity, Access.WRITE, handler);
    }

    /** The commands of the newest version. Of two with the same name, the later one counts. */
    public static List<DataCommand> all() {
        return RespVersion.newest().commands();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int arity() {
        return arity;
    }

    public Access access() {
        return access;
    }

    Handler handler() {
        return handler;
    }
}
