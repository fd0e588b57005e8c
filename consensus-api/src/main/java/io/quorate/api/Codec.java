package io.quorate.api;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Converts the commands or results of a {@link TypedStateMachine} to bytes and back. Any thread may use it. Commands
 * stay in the log, so later versions of an application must still decode them.
 *
 * <pre>{@code
 * Codec<Transfer> protobuf = Codec.of(Transfer::toByteArray, Transfer::parseFrom);
 * Codec<Long> decimal = Codec.text(Long::valueOf);
 * }</pre>
 */
public interface Codec<T extends @Nullable Object> {

    /** Strings, as UTF-8. */
    Codec<String> STRING = text(text -> text);

    /** Numbers, as decimal text. */
    Codec<Long> LONG = text(Long::valueOf);

    /** Encodes a value. */
    Bytes encode(T value);

    /**
     * Decodes what {@link #encode} returned.
     *
     * @throws RuntimeException if the bytes are malformed
     */
    T decode(Bytes bytes);

    /**
     * The lowest {@linkplain VersionedStateMachine#stateMachineVersion version} of the state machine that can decode
     * this command. A typed state machine requires it by itself. Returns 0 by default, for every version.
     */
    default int versionRequiredBy(T command) {
        return 0;
    }

    /** The highest version that this codec knows. A replica whose state machine has a lower one does not start. */
    default int newestVersion() {
        return 0;
    }

    /** Decodes a result or a query's answer. Unlike a command, it may have newer fields, which a caller can skip. */
    default T decodeResult(Bytes bytes) {
        return decode(bytes);
    }

    /** A function that may throw a checked exception, as those of Protobuf and Jackson do. */
    @FunctionalInterface
    interface Conversion<A extends @Nullable Object, B> {
        B apply(A value) throws Exception;
    }

    /** A codec from a pair of functions. The encoder must return a new array each time. */
    static <T> Codec<T> of(Conversion<T, byte[]> encoder, Conversion<byte[], T> decoder) {
        return new FunctionCodec<>(encoder, decoder);
    }

    /** A codec that writes a value's {@code toString} as UTF-8, and parses that text. */
    static <T> Codec<T> text(Conversion<String, T> parser) {
        return of(
                value -> value.toString().getBytes(StandardCharsets.UTF_8),
                bytes -> parser.apply(new String(bytes, StandardCharsets.UTF_8)));
    }
}
