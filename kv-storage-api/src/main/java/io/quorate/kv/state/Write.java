package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.Optional;

/** One write of a key, as the {@link Window} has it. */
record Write(Segment segment, int index) {

    /** What the window knows about the key's value. */
    enum Kind {
        /** The image is the new value. The store gets that when the version leaves the window. */
        DEFERRED,
        /** The store has the new value. The image is the old one; empty if that is the same. */
        PACKED,
        /** The store has the new value, and the old one as an entry of its own if it differs. */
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

    /** Shares the memory of the whole segment. */
    Bytes key() {
        return segment.key(index);
    }

    /** As {@link Layout#image}. Shares the memory of the whole segment. */
    Bytes image() {
        return segment.image(index);
    }

    /** The value in the image, as a copy that a caller may keep. */
    Optional<Bytes> value() {
        Invariant.check(
                isDeferred(), "the window does not hold the new value of version %d", version());
        return Layout.valueOf(image()).map(shared -> Bytes.wrap(shared.toByteArray()));
    }
}
