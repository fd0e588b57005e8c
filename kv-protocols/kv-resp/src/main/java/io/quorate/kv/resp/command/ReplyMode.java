package io.quorate.kv.resp.command;

/** Which replies are sent, as set by CLIENT REPLY. */
public enum ReplyMode {
    ON,
    OFF,
    SKIP_NEXT
}
