package io.quorate.kv.protocol.meter;

/** What a request does with the stored data. */
public enum RequestKind {
    READ,
    WRITE,
    /** It touches no key, like a ping. */
    OTHER,
    /**
     * It lasts as long as its client or other clients choose, like a watch, or a pop that had to wait. It is counted,
     * but is never slow.
     */
    WAIT
}
