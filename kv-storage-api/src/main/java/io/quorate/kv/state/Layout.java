package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.ColumnFamilies;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The keys of the hidden column family, which holds the history, the sessions and the metadata of the state.
 *
 * <p>A before-image is the value that a key had before a version changed it. Its key is the incarnation of the column
 * family (the version that created it), then the client's key in an order-preserving encoding (a zero byte becomes
 * {@code 00 FF}, and {@code 00 00} ends the key), then the version.
 */
final class Layout {

    /** The hidden column family. */
    static final String FAMILY = ColumnFamilies.HIDDEN_PREFIX + "state";

    /**
     * The key of the {@link PackedMeta}. It sorts before all other keys, because a scan of this column family needs
     * that metadata to expand the {@link HistoryPack}s that follow.
     */
    static final Bytes PACKED_META = Bytes.utf8("a");

    static final Bytes META = Bytes.utf8("m");
    static final Bytes TIME_OFFSET = Bytes.utf8("c");
    static final Bytes FAMILIES = Bytes.utf8("f");
    static final Bytes HISTORY = Bytes.utf8("h");
    static final Bytes PROGRAMS = Bytes.utf8("p");
    static final Bytes WAKE_TIMES = Bytes.utf8("q");
    static final Bytes SESSIONS = Bytes.utf8("s");
    static final Bytes OUTCOMES = Bytes.utf8("t");
    static final Bytes BEFORE = Bytes.utf8("u");

    /** The before-image of a key that did not exist. */
    private static final Bytes ABSENT = Bytes.wrap(new byte[] {0});

    private static final int PREFIX_BYTES = 1 + Long.BYTES;
    private static final int END_BYTES = 2;

    private Layout() {}

    static Bytes family(String name) {
        return FAMILIES.concat(Bytes.utf8(name));
    }

    static Bytes program(String name) {
        return PROGRAMS.concat(Bytes.utf8(name));
    }

    static Bytes wakeTime(String program) {
        return WAKE_TIMES.concat(Bytes.utf8(program));
    }

    static Bytes history(long version) {
        byte[] key = new byte[1 + Long.BYTES];
        ByteBuffer.wrap(key).put(HISTORY.get(0)).putLong(version);
        return Bytes.wrap(key);
    }

    /** The version in a key of the history. */
    static long versionOf(Bytes historyKey) {
        return number(historyKey, HISTORY.size());
    }

    static Bytes session(long id) {
        return SESSIONS.concat(number(id));
    }

    static Bytes outcomes(long session) {
        return OUTCOMES.concat(number(session));
    }

    static Bytes outcome(long session, long sequence) {
        return outcomes(session).concat(number(sequence));
    }

    static Bytes number(long number) {
        byte[] bytes = new byte[Long.BYTES];
        ByteBuffer.wrap(bytes).putLong(number);
        return Bytes.wrap(bytes);
    }

    static long number(Bytes bytes, int at) {
        return bytes.getLong(at);
    }

    /**
     * The storage key of a before-image: of the value that the client's {@code key} had before {@code version} changed
     * it.
     */
    static Bytes before(long incarnation, Bytes key, long version) {
        int zeros = 0;
        for (int i = 0; i < key.size(); i++) {
            zeros += key.get(i) == 0 ? 1 : 0;
        }
        byte[] bytes = new byte[PREFIX_BYTES + key.size() + zeros + END_BYTES + Long.BYTES];
        ByteBuffer out = ByteBuffer.wrap(bytes).put(BEFORE.get(0)).putLong(incarnation);
        if (zeros == 0) {
            key.copyTo(out);
        } else {
            putEscaped(out, key);
        }
        out.putShort((short) 0).putLong(version);
        return Bytes.wrap(bytes);
    }

    private static void putEscaped(ByteBuffer out, Bytes key) {
        for (int i = 0; i < key.size(); i++) {
            out.put(key.get(i));
            if (key.get(i) == 0) {
                out.put((byte) 0xFF);
            }
        }
    }

    /** Encodes an optional value as an image: a presence byte, followed by the value. */
    static Bytes image(Optional<Bytes> value) {
        if (value.isEmpty()) {
            return ABSENT;
        }
        byte[] image = new byte[1 + value.get().size()];
        image[0] = 1;
        value.get().copyTo(image, 1);
        return Bytes.wrap(image);
    }

    static int imageSize(Optional<Bytes> value) {
        return 1 + (value.isPresent() ? value.get().size() : 0);
    }

    static Optional<Bytes> valueOf(Bytes image) {
        return image.get(0) == 0 ? Optional.empty() : Optional.of(image.slice(1, image.size()));
    }
}
