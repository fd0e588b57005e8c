package io.quorate.paxos.core;

import io.quorate.api.Bytes;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** The value of a slot. Two values with the same digest count as the same. */
public final class Value {

    /** The kinds of values. */
    public enum Kind {
        /** A no-op, which fills a slot in which no value can have been chosen before. */
        NOOP(0),
        /** A client's command. */
        COMMAND(1),
        /** The first new value of a leader. Once it is decided, the leader has recovered all earlier slots. */
        BARRIER(2),
        /** A new configuration, which governs the following slots. */
        CONFIGURATION(3);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** Its number in records and messages, which never changes. */
        public int code() {
            return code;
        }

        /**
         * The kind with this number.
         *
         * @throws IllegalArgumentException if there is none
         */
        public static Kind of(int code) {
            return switch (code) {
                case 0 -> NOOP;
                case 1 -> COMMAND;
                case 2 -> BARRIER;
                case 3 -> CONFIGURATION;
                default -> throw new IllegalArgumentException("a value of unknown kind " + code);
            };
        }
    }

    public static final Value NOOP = new Value(Kind.NOOP, Bytes.EMPTY);

    /**
     * An estimate of the bytes that a message or record adds to a value, for its slot, ballot, kind and lengths. A
     * record never adds more, so a batch's size bounds that of its record.
     */
    static final int OVERHEAD_BYTES = 64;

    private final Kind kind;
    private final Bytes payload;

    /** Computed when it is first needed, since most values are never compared. */
    private long digest;

    private boolean hasDigest;

    private Value(Kind kind, Bytes payload) {
        this.kind = kind;
        this.payload = payload;
    }

    public static Value of(Kind kind, Bytes payload) {
        return kind == Kind.NOOP && payload.isEmpty() ? NOOP : new Value(kind, payload);
    }

    public static Value command(Bytes command) {
        return new Value(Kind.COMMAND, command);
    }

    /**
     * The first new value that a leader proposes after phase 1; see {@link Kind#BARRIER}. It contains the ballot, so it
     * differs from the barrier of any other ballot.
     */
    public static Value barrier(long ballot) {
        byte[] bytes = new byte[Long.BYTES];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (ballot >>> (Byte.SIZE * i));
        }
        return new Value(Kind.BARRIER, Bytes.wrap(bytes));
    }

    public Kind kind() {
        return kind;
    }

    public Bytes payload() {
        return payload;
    }

    /** A 64-bit digest: the CRC32C in the upper half, and the CRC32 in the lower. */
    long digest() {
        if (!hasDigest) {
            CRC32C upper = new CRC32C();
            upper.update(kind.code);
            payload.update(upper);
            CRC32 lower = new CRC32();
            lower.update(payload.asByteBuffer());
            digest = upper.getValue() << Integer.SIZE | lower.getValue();
            hasDigest = true;
        }
        return digest;
    }

    /** The approximate size of this value in bytes, in memory, in a record or in a message. */
    int size() {
        return payload.size() + OVERHEAD_BYTES;
    }

    boolean isSameAs(Value other) {
        return kind == other.kind && payload.equals(other.payload);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value && isSameAs((Value) other);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(digest());
    }

    @Override
    public String toString() {
        return kind + "[" + payload.size() + " bytes, " + Long.toHexString(digest()) + "]";
    }
}
