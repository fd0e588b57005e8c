package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.stream.StreamContents;
import io.quorate.kv.resp.program.zset.Scored;

/** Receives the parts of one value from a {@link ValueReader}. */
public interface ValueVisitor {

    /** A string, an element of a list, or a member of a set. */
    default void element(Bytes element) {}

    default void field(Bytes field, Bytes value) {}

    default void scored(Scored member) {}

    default void item(StreamContents.Item item) {}

    /** Precedes each group, consumer and pending item that is read for {@link #streamState}. */
    default void partOfGroup() {}

    /** Receives a stream's state other than its items, which were passed before. */
    default void streamState(StreamContents state) {}
}
