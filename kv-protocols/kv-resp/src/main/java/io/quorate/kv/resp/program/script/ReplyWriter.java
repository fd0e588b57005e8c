package io.quorate.kv.resp.program.script;

import static io.quorate.kv.lua.value.Nil.NIL;

import io.quorate.kv.lua.value.LuaTable;
import io.quorate.kv.lua.value.ScriptBudget;
import io.quorate.kv.lua.value.Values;
import io.quorate.kv.resp.program.data.Database;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;

/** Turns the value that a script returns into its reply. It calls no metamethod. */
final class ReplyWriter {

    private static final int VALUE_STEPS = 16;
    private static final int DOUBLE_STEPS = 1024;

    private final Reply reply;
    private final boolean scriptUsesResp3;
    private final Database db;
    private final ScriptBudget budget;

    ReplyWriter(Reply reply, boolean scriptUsesResp3, Database db, ScriptBudget budget) {
        this.reply = reply;
        this.scriptUsesResp3 = scriptUsesResp3;
        this.db = db;
        this.budget = budget;
    }

    void write(Object value) {
        reserve(value instanceof String text ? text.length() : 0);
        if (value instanceof String text) {
            reply.bulk(text);
        } else if (value instanceof Double number) {
            reply.integer(Values.toLong(number));
        } else if (value instanceof Boolean truth && (truth || scriptUsesResp3)) {
            writeBoolean(truth);
        } else if (!(value instanceof LuaTable table)) {
            reply.nil();
        } else if (budget.tryEnter()) {
            writeTable(table);
            budget.leave();
        } else {
            writeError("ERR reached lua stack limit");
        }
    }

    void writeError(String message) {
        reply.raw(Reply.of(new RespError(line(message))));
    }

    private void writeBoolean(boolean truth) {
        if (scriptUsesResp3) {
            reply.bool(truth);
        } else {
            reply.flag(truth);
        }
    }

    private void writeTable(LuaTable table) {
        if (table.field("err") instanceof String message) {
            writeError(message);
        } else if (table.field("ok") instanceof String status) {
            reply.simple(line(status));
        } else if (table.field("double") instanceof Double number) {
            budget.step(DOUBLE_STEPS);
            reply.real(number);
        } else if (table.field("big_number") instanceof String digits) {
            reply.bigNumber(line(digits));
        } else if (table.field("verbatim_string") instanceof LuaTable parts
                && parts.field("format") instanceof String format
                && parts.field("string") instanceof String text) {
            writeVerbatim(format, text);
        } else if (table.field("map") instanceof LuaTable map) {
            reply.map(count(map));
            for (int at = map.nextPosition(0, budget); at >= 0; at = map.nextPosition(at + 1, budget)) {
                write(map.keyAt(at));
                write(map.valueAt(at));
            }
        } else if (table.field("set") instanceof LuaTable set) {
            reply.set(count(set));
            for (int at = set.nextPosition(0, budget); at >= 0; at = set.nextPosition(at + 1, budget)) {
                write(set.keyAt(at));
            }
        } else {
            int length = lengthBeforeNil(table);
            reply.array(length);
            for (int key = 1; key <= length; key++) {
                write(table.get(key, budget));
            }
        }
    }

    /** Writes a verbatim string. The protocol requires a format of exactly three bytes. */
    private void writeVerbatim(String format, String text) {
        reserve(text.length());
        if (reply.isResp3()) {
            String marked = (Values.excerpt(format) + "   ").substring(0, 3) + ":" + text;
            reply.raw(Text.bytes("=" + marked.length() + "\r\n" + marked + "\r\n"));
        } else {
            reply.bulk(text);
        }
    }

    private int count(LuaTable table) {
        int count = 0;
        for (int at = table.nextPosition(0, budget); at >= 0; at = table.nextPosition(at + 1, budget)) {
            count++;
        }
        return count;
    }

    private int lengthBeforeNil(LuaTable table) {
        int length = 0;
        while (table.get(length + 1, budget) != NIL) {
            length++;
        }
        budget.step(length);
        return length;
    }

    /** Makes a text safe for a single-line reply: it is cut at a zero byte, and line breaks become spaces. */
    private String line(String text) {
        reserve(text.length());
        return Values.beforeZero(text).replace('\r', ' ').replace('\n', ' ');
    }

    /**
     * Charges for more bytes of the reply, and checks its size. Tables may share their elements, so a small value can
     * produce a huge reply.
     */
    private void reserve(int bytes) {
        budget.step((long) VALUE_STEPS + bytes);
        db.budget().checkReplySize((long) reply.size() + bytes);
    }
}
