package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;

/** Takes the parts of one {@link Reply} in their order. A type is the first byte of its encoding. */
public interface ReplySink {

    /** Takes an integer, or the number of elements that follow; -1 of them stands for nil. */
    void number(char type, long number);

    /** Takes a value that is one line of text. */
    void line(char type, String text);

    void bulk(Bytes value);

    void bulk(Pieces value);

    /** An empty sink of the same kind. */
    ReplySink another();

    /** Takes the parts of a sink that {@link #another} has returned. */
    void append(ReplySink other);

    /** The size of the parts so far in RESP. Limits and charges depend on it. */
    int size();
}
