package io.quorate.raft.core;

import io.quorate.api.Bytes;

/**
 * An entry of the log. It is encoded once; the bytes are the same in the log and on the wire.
 *
 * @param index its index in the log, from 1 up
 * @param term the term of the leader that appended it
 * @param kind what the entry contains
 * @param command the client's command, or the encoded configuration; empty for {@link Kind#NOOP}
 * @param encoded the complete entry, as it is stored and sent
 */
public record Entry(long index, long term, Kind kind, Bytes command, Bytes encoded) {

    /** The kinds of entry. */
    public enum Kind {
        /** A command for the state machine. */
        COMMAND(0),
        /** The first entry of a leader's term, §8 of the paper. */
        NOOP(1),
        /** A new configuration of the group (§6). */
        CONFIGURATION(2);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }

        byte code() {
            return code;
        }

        static Kind of(byte code) {
            return switch (code) {
                case 0 -> COMMAND;
                case 1 -> NOOP;
                case 2 -> CONFIGURATION;
                default -> throw new IllegalArgumentException("an entry of kind " + code);
            };
        }
    }

    static Entry of(long index, long term, Kind kind, Bytes command) {
        return new Entry(index, term, kind, command, Records.entry(index, term, kind, command));
    }

    /**
     * Reads an entry. The command is a view of the same bytes.
     *
     * @throws IllegalArgumentException if the bytes are not an entry
     */
    public static Entry decode(Bytes encoded) {
        return Records.entry(encoded);
    }

    int size() {
        return encoded.size();
    }

    /** Index, term and kind, without the command. */
    @Override
    public String toString() {
        return index + "@" + term + (kind == Kind.COMMAND ? "" : " " + kind);
    }
}
