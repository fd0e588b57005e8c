package io.quorate.api;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a typed state machine has answered to a command or a query. Internal.
 *
 * @param body what {@link Kind} says
 * @param cause what was thrown, if that was in this process
 * @hidden
 */
public record EncodedResult(Kind kind, Bytes body, @Nullable Throwable cause) {

    /**
     * The first byte of a stored result. Internal.
     *
     * @hidden
     */
    public enum Kind {
        /** The body is what the codec has written. */
        VALUE(0),
        /** The body is the name of the exception's class, a space, and its message. */
        THROWN(1),
        NULL(2),
        /** The body says why there is no value. */
        LOST(3);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }
    }

    /** The largest value of a command. The heap has room for one of this size with its copies. */
    static final long COMMAND_VALUE_BYTES_MAX =
            Math.max(32 << 20, Runtime.getRuntime().maxMemory() / 8);

    public static final EncodedResult NULL = new EncodedResult(Kind.NULL, Bytes.EMPTY);

    public EncodedResult(Kind kind, Bytes body) {
        this(kind, body, null);
    }

    public static EncodedResult value(Bytes encoded) {
        return new EncodedResult(Kind.VALUE, encoded);
    }

    public static EncodedResult thrown(String type, String message) {
        return new EncodedResult(Kind.THROWN, Bytes.utf8(type + " " + message));
    }

    static EncodedResult thrown(Throwable cause) {
        String type = cause.getClass().getName();
        return new EncodedResult(Kind.THROWN, thrown(type, Objects.toString(cause.getMessage(), type)).body, cause);
    }

    public static EncodedResult lost(String reason) {
        return new EncodedResult(Kind.LOST, Bytes.utf8(reason));
    }

    /** Encodes a result. Only an {@link Error} of the codec is thrown. */
    static <R> EncodedResult of(@Nullable R result, Codec<R> codec) {
        try {
            return result == null ? NULL : value(Objects.requireNonNull(codec.encode(result)));
        } catch (Throwable e) {
            ThrownExceptions.rethrowIfError(e);
            return lost(e.toString());
        }
    }

    /** As {@link #of}, for a command, whose result is lost if it is too large to be kept. */
    static <R> EncodedResult ofCommand(@Nullable R result, Codec<R> codec) {
        EncodedResult encoded = of(result, codec);
        int bytes = encoded.body.size();
        return bytes <= COMMAND_VALUE_BYTES_MAX
                ? encoded
                : lost(new ConsensusError.TooLarge("a result", bytes, COMMAND_VALUE_BYTES_MAX).message());
    }

    /** Reads what a typed state machine's {@code apply} has returned. */
    public static EncodedResult parse(Bytes stored) {
        Kind kind = switch (stored.get(0)) {
            case 0 -> Kind.VALUE;
            case 2 -> Kind.NULL;
            case 3 -> Kind.LOST;
            default -> Kind.THROWN;
        };
        return new EncodedResult(kind, stored.slice(1, stored.size()));
    }

    /** The form that {@link #parse} reads. */
    public Bytes stored() {
        byte[] stored = new byte[1 + body.size()];
        stored[0] = kind.code;
        body.copyTo(stored, 1);
        return Bytes.wrap(stored);
    }

    /** The exception of a result of the kind {@link Kind#THROWN}. */
    public CommandFailedException exception() {
        String[] typeAndMessage = body.toUtf8().split(" ", 2);
        CommandFailedException failure = new CommandFailedException(typeAndMessage[0], typeAndMessage[1]);
        if (cause != null) {
            failure.initCause(cause);
        }
        return failure;
    }

    /** As {@link AbstractTypedStateMachine#decodeResult}. */
    // The result is null only if the state machine has returned null.
    @SuppressWarnings("NullAway")
    public <R> R decode(Codec<R> codec) {
        return switch (kind) {
            case VALUE -> codec.decodeResult(body);
            case NULL -> null;
            case THROWN -> throw exception();
            case LOST ->
                throw new IllegalStateException(
                        "the command was applied, but its result cannot be encoded: " + body.toUtf8());
        };
    }

    /** As {@link #decode}, for the answer to a query. */
    public <R> R decodeAnswer(Codec<R> codec) {
        if (kind == Kind.LOST) {
            throw new IllegalStateException("the query has run, but its answer cannot be sent: " + body.toUtf8());
        }
        return decode(codec);
    }
}
