package io.quorate.kv;

import io.quorate.api.Bytes;
import java.io.IOException;

/** The complete contents of a store, in order: column families by name, and the entries of each by key. */
public interface KvContents {

    /** The log position up to which operations are applied in this state. */
    long position();

    void forEach(Visitor visitor) throws IOException;

    /** Receives column families and entries, in order. */
    interface Visitor {
        void columnFamily(String name) throws IOException;

        void entry(Bytes key, Bytes value) throws IOException;
    }
}
