package io.quorate.kv.resp.program.data;

import io.quorate.kv.resp.program.wire.Command;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;

/** A command that runs in the state machine, as part of the {@code resp} program. */
public final class DataCommand implements Command {

    /**
     * Executes a command. A handler may throw a {@link io.quorate.kv.resp.program.wire.RespError} only before it has
     * changed anything.
     */
    public interface Handler {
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

    public static DataCommand read(String name, int arity, Handler handler) {
        return new DataCommand(name, arity, Access.READ, handler);
    }

    public static DataCommand search(String name, int arity, Handler handler) {
        return new DataCommand(name, arity, Access.SEARCH, handler);
    }

    public static DataCommand write(String name, int arity, Handler handler) {
        return new DataCommand(name, arity, Access.WRITE, handler);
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

    public Handler handler() {
        return handler;
    }
}
