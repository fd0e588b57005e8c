package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.Optional;

/** One write of a key, in the {@link Window}. */
record Write(WindowSegment segment, int index) {

    /** Where the new and the old value of the key are stored. */
    enum Kind {
        /**
         * The write's {@link Write#image} is the new value. It is written to the store when the version leaves the
         * window.
         */
        DEFERRED,
        /**
         * The store has the new value. The write's {@link Write#image} is the old value; empty if the value did not
         * change.
         */
        PACKED,
        /** The store has the new value, and, if the value changed, the old one as a separate entry. */
        UNPACKED
    }

    long version() {
        return segment.version(index);
    }

    /** The version that created the column family. */
    long incarnation() {
        return segment.incarnation(index);
    }

    Kind kind() {
        return segment.kind(index);
    }

    boolean isDeferred() {
        return kind() == Kind.DEFERRED;
    }

    /** The written key, as a view of the segment's memory rather than a copy. */
    Bytes key() {
        return segment.key(index);
    }

    /**
     * The value that is kept with this write, new or old depending on its {@link Kind}, encoded by
     * {@link Layout#image}; empty for {@link Kind#UNPACKED}. The result is a view of the segment's memory.
     */
    Bytes image() {
        return segment.image(index);
    }

    /** The new value of a {@link Kind#DEFERRED} write, as a copy that the caller may keep. */
    Optional<Bytes> value() {
        StateInvariant.check(isDeferred(), "the window does not hold the new value of version %d", version());
        return Layout.valueOf(image()).map(shared -> Bytes.wrap(shared.toByteArray()));
    }
}
