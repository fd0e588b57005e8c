package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.runtime.support.Fields;
import java.nio.ByteBuffer;
import java.util.SortedMap;

/**
 * A command of the log that changes the {@link ReplicatedContext}. It begins as a {@link SessionCommand} does, with a
 * kind of its own. A group's first one is an {@link Announce}.
 */
sealed interface ContextCommand {

    byte ANNOUNCE = 4;
    byte FIRE = 5;
    byte STAMPED = 6;
    byte REQUIRING = 7;
    byte UPGRADE = 13;

    int HEADER_BYTES = Long.BYTES + 1;

    /** The most bytes that {@link Stamped} and {@link Requiring} add to a command together. */
    int OVERHEAD_BYTES_MAX = 2 * HEADER_BYTES + Stamp.BYTES + Integer.BYTES;

    Bytes encode();

    /**
     * The leader's estimate of the group's time.
     *
     * @param latestMillis the time if, of two clocks that disagree, the later one is right
     */
    record Stamp(long timeMillis, long latestMillis) {
        static final int BYTES = 2 * Long.BYTES;

        private ByteBuffer writeTo(ByteBuffer out) {
            return out.putLong(timeMillis).putLong(latestMillis);
        }

        private Bytes before(byte kind, Bytes rest) {
            byte[] bytes = new byte[HEADER_BYTES + BYTES + rest.size()];
            rest.copyTo(writeTo(SessionCommand.header(kind, bytes)));
            return Bytes.wrap(bytes);
        }

        private static Stamp of(Bytes body) {
            return new Stamp(body.getLong(0), body.getLong(Long.BYTES));
        }
    }

    /**
     * Records what members have announced.
     *
     * @param versions only those that have changed; 0 for a node that is no member any more
     */
    record Announce(long timeMillis, SortedMap<NodeId, Integer> versions) implements ContextCommand {
        @Override
        public Bytes encode() {
            byte[] header = new byte[HEADER_BYTES + Long.BYTES];
            SessionCommand.header(ANNOUNCE, header).putLong(timeMillis);
            return Bytes.wrap(header).concat(Fields.write(out -> VersionTable.write(out, versions)));
        }
    }

    /** Fires the timers that are due, but at most {@code countMax}. */
    record Fire(Stamp stamp, int countMax) implements ContextCommand {
        @Override
        public Bytes encode() {
            byte[] bytes = new byte[HEADER_BYTES + Stamp.BYTES + Integer.BYTES];
            stamp.writeTo(SessionCommand.header(FIRE, bytes)).putInt(countMax);
            return Bytes.wrap(bytes);
        }
    }

    /** Any other command, with the time at which the leader proposed it. */
    record Stamped(Stamp stamp, Bytes command) implements ContextCommand {
        @Override
        public Bytes encode() {
            return stamp.before(STAMPED, command);
        }
    }

    /** Any other command, at which a state machine below {@code version} stops. */
    record Requiring(int version, Bytes command) implements ContextCommand {

        /** Wraps a command, unless the version is 0. */
        static Bytes wrap(int version, Bytes command) {
            return version == 0 ? command : new Requiring(version, command).encode();
        }

        @Override
        public Bytes encode() {
            byte[] bytes = new byte[HEADER_BYTES + Integer.BYTES + command.size()];
            command.copyTo(SessionCommand.header(REQUIRING, bytes).putInt(version));
            return Bytes.wrap(bytes);
        }
    }

    /** Applies one of the {@link io.quorate.api.TransactionalStore.Upgrades}. */
    record Upgrade(Stamp stamp, Bytes content) implements ContextCommand {

        static boolean isOne(Bytes command) {
            return SessionCommand.isMarked(command) && SessionCommand.kindOf(command) == UPGRADE;
        }

        @Override
        public Bytes encode() {
            return stamp.before(UPGRADE, content);
        }
    }

    /** Whether a command that begins with {@link SessionCommand#MARK} is one of these. */
    static boolean isOne(Bytes marked) {
        byte kind = SessionCommand.kindOf(marked);
        return (kind >= ANNOUNCE && kind <= REQUIRING) || kind == UPGRADE;
    }

    /**
     * Decodes a command that {@link #isOne}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static ContextCommand decode(Bytes command) {
        byte kind = SessionCommand.kindOf(command);
        SessionCommand.requireSize(command, HEADER_BYTES + fixedBytesOf(kind));
        Bytes body = after(command, HEADER_BYTES);
        return switch (kind) {
            case ANNOUNCE ->
                new Announce(body.getLong(0), Fields.read(after(body, Long.BYTES), VersionTable::readVersions));
            case FIRE -> new Fire(Stamp.of(body), body.asByteBuffer().getInt(Stamp.BYTES));
            case STAMPED -> new Stamped(Stamp.of(body), after(body, Stamp.BYTES));
            case UPGRADE -> new Upgrade(Stamp.of(body), after(body, Stamp.BYTES));
            default -> new Requiring(body.asByteBuffer().getInt(), after(body, Integer.BYTES));
        };
    }

    private static int fixedBytesOf(byte kind) {
        return switch (kind) {
            case ANNOUNCE -> Long.BYTES;
            case FIRE -> Stamp.BYTES + Integer.BYTES;
            case STAMPED, UPGRADE -> Stamp.BYTES;
            default -> Integer.BYTES;
        };
    }

    private static Bytes after(Bytes bytes, int offset) {
        return bytes.slice(offset, bytes.size());
    }
}
