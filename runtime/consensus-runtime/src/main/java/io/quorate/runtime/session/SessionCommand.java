package io.quorate.runtime.session;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.runtime.host.SessionMark;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A command of the log that the {@link Deduplicator} interprets. Numbers are big-endian.
 *
 * <p>Each {@code timeMillis} is the group's time as the submitting replica estimates it.
 */
sealed interface SessionCommand {

    /**
     * The prefix that identifies session commands, each {@link Outcome} that is not a plain result, and snapshots that
     * contain sessions.
     */
    Bytes MARK = SessionMark.BYTES;

    /** {@link #MARK} as one number. */
    long MARK_BITS = MARK.getLong(0);

    /** How far a sequence number may be above the highest acknowledged one. */
    int WINDOW_SIZE = 4_096;

    byte BLANK = 0;
    byte OPEN = 1;
    byte CALL = 2;
    byte KEYED_CALL = 3;
    byte ORDERED_CALL = 8;
    byte ORDERED_KEYED_CALL = 9;
    byte OPEN_FOR_CALLER = 10;
    byte CLOSE_FOR_CALLER = 11;

    Bytes encode();

    /** A command without effect. */
    record Blank() implements SessionCommand {
        @Override
        public Bytes encode() {
            byte[] bytes = new byte[MARK.size() + 1];
            header(BLANK, bytes);
            return Bytes.wrap(bytes);
        }
    }

    /** Opens a session, whose ID is this command's position. */
    record Open(long timeMillis, long timeoutMillis) implements SessionCommand {
        @Override
        public Bytes encode() {
            byte[] bytes = new byte[MARK.size() + 1 + 2 * Long.BYTES];
            header(OPEN, bytes).putLong(timeMillis).putLong(timeoutMillis);
            return Bytes.wrap(bytes);
        }
    }

    /** Opens a remote caller's session, whose ID is {@link CallerIds#session}. */
    record OpenForCaller(long timeMillis, long timeoutMillis, long tag) implements SessionCommand {
        @Override
        public Bytes encode() {
            byte[] bytes = new byte[MARK.size() + 1 + 3 * Long.BYTES];
            header(OPEN_FOR_CALLER, bytes)
                    .putLong(timeMillis)
                    .putLong(timeoutMillis)
                    .putLong(tag);
            return Bytes.wrap(bytes);
        }
    }

    /** Ends a remote caller's session, if it is open. */
    record CloseForCaller(long session) implements SessionCommand {
        @Override
        public Bytes encode() {
            byte[] bytes = new byte[MARK.size() + 1 + Long.BYTES];
            header(CLOSE_FOR_CALLER, bytes).putLong(session);
            return Bytes.wrap(bytes);
        }
    }

    /**
     * An application's command within a session.
     *
     * @param sequence its number in the session, from 1 up; the same in each retry
     * @param acknowledged the commands up to this number will not be sent again
     * @param isOrdered whether it runs only if the command before it has run, or is acknowledged
     */
    record Call(
            long timeMillis,
            long session,
            long sequence,
            long acknowledged,
            @Nullable Key key,
            Bytes command,
            boolean isOrdered)
            implements SessionCommand {

        /** A call without order, which every release applies. */
        public Call(long timeMillis, long session, long sequence, long acknowledged, @Nullable Key key, Bytes command) {
            this(timeMillis, session, sequence, acknowledged, key, command, false);
        }

        /** A call without effect, which lets the group forget the results up to its number. */
        static Call acknowledgement(long timeMillis, long session, long sequence) {
            return new Call(timeMillis, session, sequence, sequence, null, Bytes.EMPTY);
        }

        private byte kind() {
            if (isOrdered) {
                return key == null ? ORDERED_CALL : ORDERED_KEYED_CALL;
            }
            return key == null ? CALL : KEYED_CALL;
        }

        /** The bytes that the encoding adds to the application's command. */
        static int overhead(@Nullable Key key) {
            int plain = Long.BYTES + 1 + 3 * Long.BYTES + Short.BYTES;
            return key == null ? plain : plain + Long.BYTES + Integer.BYTES + 1 + key.name.size();
        }

        /**
         * Strips the session header from a decided call, leaving the decision that the application sees.
         *
         * @param key the call's idempotency key, which determines the size of the header
         */
        static Decision unwrap(Decision decision, @Nullable Key key) {
            Bytes call = decision.command();
            return new Decision(decision.position(), decision.epoch(), call.slice(overhead(key), call.size()));
        }

        /**
         * Whether {@code next} belongs to the same {@link Run} as this call. It must be a call without a key, with the
         * same time, session and acknowledged number, and with a sequence number that is higher by {@code distance}.
         */
        boolean isContinuedBy(Bytes next, int distance) {
            return next.size() >= overhead(null)
                    && isMarked(next)
                    && next.get(Long.BYTES) == (isOrdered ? ORDERED_CALL : CALL)
                    && number(next, 0) == timeMillis
                    && number(next, 1) == session
                    && number(next, 2) == sequence + distance
                    && acknowledgedBy(next) == acknowledged;
        }

        @Override
        public Bytes encode() {
            byte[] bytes = new byte[overhead(key) + command.size()];
            ByteBuffer out = header(kind(), bytes);
            out.putLong(timeMillis).putLong(session).putLong(sequence);
            out.putShort((short) (sequence - acknowledged));
            if (key != null) {
                out.putLong(key.lifetimeMillis).putInt(key.keysMax).put((byte) key.name.size());
                key.name.copyTo(out);
            }
            command.copyTo(out);
            return Bytes.wrap(bytes);
        }
    }

    /**
     * An idempotency key ({@code name}), with the submitting replica's {@link SubmitLimits} on the lifetime and the
     * number of such keys.
     */
    record Key(long lifetimeMillis, int keysMax, Bytes name) {
        /** Remote callers leave the last quarter of the keys to the replicas, or more by their {@link KeyShares}. */
        Key asSent(long millis, int countMax) {
            int allowed = CallerIds.isKey(name) ? Math.min(keysMax, countMax - countMax / 4) : countMax;
            return new Key(lifetimeMillis + millis, allowed, name);
        }

        /** The limit that {@link #asSent} was given. */
        int keysMaxOfGroup() {
            return CallerIds.isKey(name) ? (int) Math.min(Integer.MAX_VALUE, keysMax * 4L / 3) : keysMax;
        }

        /** Why a command with this key was refused, for a final outcome other than a result. */
        ConsensusError errorOf(Outcome.Kind kind) {
            if (kind != Outcome.Kind.KEY_REUSED) {
                return new ConsensusError.Overloaded("the number of idempotency keys", keysMax);
            }
            return new ConsensusError.Invalid("the idempotency key "
                    + (CallerIds.isKey(name) ? "" : "'" + name.toUtf8() + "' ")
                    + "was already used, and its first command has taken effect; a retry must have the same bytes");
        }
    }

    /** Whether a command or a result begins with {@link #MARK}. */
    static boolean isMarked(Bytes bytes) {
        return SessionMark.begins(bytes);
    }

    /** The number of decisions before the first session command. */
    static int countPlain(List<Decision> decisions) {
        int count = 0;
        while (count < decisions.size() && !isMarked(decisions.get(count).command())) {
            count++;
        }
        return count;
    }

    /** Writes {@link #MARK} and the kind byte, and returns a buffer for the rest of the bytes. */
    static ByteBuffer header(byte kind, byte[] bytes) {
        return ByteBuffer.wrap(bytes).putLong(MARK_BITS).put(kind);
    }

    /**
     * Decodes a command that begins with {@link #MARK}.
     *
     * @throws IllegalArgumentException if it is malformed, or a newer build wrote it. The replica must stop, not skip
     *     the command, because other replicas may apply it
     */
    static SessionCommand decode(Bytes command) {
        byte kind = kindOf(command);
        return switch (kind) {
            case BLANK -> new Blank();
            case OPEN -> {
                requireSize(command, MARK.size() + 1 + 2 * Long.BYTES);
                yield new Open(number(command, 0), number(command, 1));
            }
            case OPEN_FOR_CALLER -> {
                requireSize(command, MARK.size() + 1 + 3 * Long.BYTES);
                yield new OpenForCaller(number(command, 0), number(command, 1), number(command, 2));
            }
            case CLOSE_FOR_CALLER -> new CloseForCaller(number(requireSize(command, MARK.size() + 1 + Long.BYTES), 0));
            case CALL, KEYED_CALL -> decodeCall(command, kind == KEYED_CALL, false);
            case ORDERED_CALL, ORDERED_KEYED_CALL -> decodeCall(command, kind == ORDERED_KEYED_CALL, true);
            default ->
                throw new IllegalArgumentException(
                        "a session command of kind " + kind + " needs a newer version of Quorate");
        };
    }

    /** The byte after {@link #MARK}. */
    static byte kindOf(Bytes marked) {
        return requireSize(marked, MARK.size() + 1).get(MARK.size());
    }

    /** Refuses a command or an outcome with fewer bytes than its kind needs. */
    static Bytes requireSize(Bytes marked, int bytesMin) {
        if (marked.size() < bytesMin) {
            throw new IllegalArgumentException("a command or outcome of a session is cut short: " + marked);
        }
        return marked;
    }

    /** Reads the {@code long} with this index among those that follow the kind byte. */
    private static long number(Bytes command, int index) {
        return command.getLong(Long.BYTES + 1 + index * Long.BYTES);
    }

    private static Call decodeCall(Bytes command, boolean hasKey, boolean isOrdered) {
        requireSize(command, Call.overhead(null));
        Key key = hasKey ? readKey(command) : null;
        return new Call(
                number(command, 0),
                number(command, 1),
                number(command, 2),
                acknowledgedBy(command),
                key,
                command.slice(Call.overhead(key), command.size()),
                isOrdered);
    }

    /** Decodes {@link Call#acknowledged}, which is stored as its distance below the call's sequence number. */
    private static long acknowledgedBy(Bytes call) {
        int end = Call.overhead(null);
        return number(call, 2) - (call.get(end - 2) << Byte.SIZE | Byte.toUnsignedInt(call.get(end - 1)));
    }

    private static Key readKey(Bytes call) {
        int nameAt = Call.overhead(null) + Long.BYTES + Integer.BYTES + 1;
        ByteBuffer in = requireSize(call, nameAt).asByteBuffer().position(Call.overhead(null));
        long lifetimeMillis = in.getLong();
        int keysMax = in.getInt();
        byte[] name = new byte[Byte.toUnsignedInt(in.get())];
        requireSize(call, nameAt + name.length);
        in.get(name);
        return new Key(lifetimeMillis, keysMax, Bytes.wrap(name));
    }
}
