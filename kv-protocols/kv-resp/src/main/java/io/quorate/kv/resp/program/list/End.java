package io.quorate.kv.resp.program.list;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.data.EventClass;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;

/** An end of a list, with the names of its key-space events. */
enum End {
    LEFT("lpush", "lpop"),
    RIGHT("rpush", "rpop");

    private final String pushEvent;
    private final String popEvent;

    End(String pushEvent, String popEvent) {
        this.pushEvent = pushEvent;
        this.popEvent = popEvent;
    }

    static End parse(Request request, int index) {
        return switch (request.word(index)) {
            case "left" -> LEFT;
            case "right" -> RIGHT;
            default -> throw RespError.syntax();
        };
    }

    /** The end from which a count or a rank starts: the right one if it is negative. */
    static End ofSign(long number) {
        return number < 0 ? RIGHT : LEFT;
    }

    void announcePush(Database db, Bytes key) {
        db.announce(EventClass.LIST, pushEvent, key);
    }

    void announcePop(Database db, Bytes key) {
        db.announce(EventClass.LIST, popEvent, key);
    }
}
