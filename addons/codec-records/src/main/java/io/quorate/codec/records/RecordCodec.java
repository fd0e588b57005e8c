package io.quorate.codec.records;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The codec of a record, or of a sealed interface of records. Keep it in a constant that the state machine and its
 * clients share. Any thread may use it.
 *
 * <pre>{@code
 * sealed interface ShopCommand<R> extends Command<R> {
 *     RecordCodec<ShopCommand<?>> CODEC = RecordCodec.of(ShopCommand.class);
 *
 *     record Reserve(String seat) implements ShopCommand<Long> {}
 *
 *     record Pay(long order) implements ShopCommand<Boolean> {}
 * }
 *
 * Shop() {
 *     super(ShopCommand.CODEC, ShopCommand.CODEC.results());
 * }
 * }</pre>
 *
 * <p>Equal values have equal bytes in every JVM, and in every release. Components may be reordered; a new one needs
 * {@link Since}, and a renamed one {@link StoredAs}. Decoding creates only the declared types, through their
 * constructors, and throws an {@link IllegalArgumentException} for bytes that other types have written. A constructor
 * runs at each replica and in each replay, so it must accept for ever what it has accepted once.
 *
 * <p>Decoded collections are mutable, and iterate in the same order on every replica. {@link #decode} refuses a record
 * whose constructor replaces a set or a map by one without a defined order, as {@code Set.copyOf} does.
 *
 * @param <T> the type of the values
 */
public final class RecordCodec<T> implements Codec<T> {

    private final Declared type;
    private final UnionType root;
    private final int newestVersion;
    private @Nullable RecordCodec<Object> results;

    private RecordCodec(Declared type, UnionType root) {
        this.type = type;
        this.root = root;
        this.newestVersion = root.newestVersion(new HashSet<>());
    }

    /**
     * The codec of a record, a sealed interface, an enum, a data class of Kotlin, or a type such as {@code UUID}.
     *
     * @param type the class of {@code T}, which lacks the wildcard of a type such as {@code ShopCommand<?>}
     * @throws IllegalArgumentException if it may contain a type that cannot be stored; the message names the component
     */
    public static <T> RecordCodec<T> of(Class<? super T> type) {
        return of(Declared.of(type));
    }

    /** As {@link #of(Class)}, for a list, such as the answer to a query. */
    public static <E> RecordCodec<List<E>> listOf(Class<? super E> element) {
        return ofContainer(List.class, element);
    }

    /** As {@link #of(Class)}, for a map. */
    public static <K, V> RecordCodec<Map<K, V>> mapOf(Class<? super K> key, Class<? super V> value) {
        return ofContainer(Map.class, key, value);
    }

    /** As {@link #of(Class)}, for an optional value. A result or an answer may also simply be null. */
    public static <E> RecordCodec<Optional<E>> optionalOf(Class<? super E> content) {
        return ofContainer(Optional.class, content);
    }

    private static <T> RecordCodec<T> ofContainer(Class<?> container, Class<?>... arguments) {
        return of(new Declared(
                container, Arrays.stream(arguments).map(Declared::of).toList()));
    }

    private static <T> RecordCodec<T> of(Declared type) {
        return new RecordCodec<>(type, Schema.ofValue(type));
    }

    /**
     * The codec of all the results that these commands declare through {@link Command}. A command with the result
     * {@code Void} returns null.
     *
     * @throws IllegalArgumentException if a command declares no result, or one that cannot be stored
     */
    public synchronized Codec<Object> results() {
        if (results == null) {
            results = new RecordCodec<>(Declared.of(Object.class), Schema.ofResults(type));
        }
        return results;
    }

    @Override
    public Bytes encode(T value) {
        Objects.requireNonNull(value, "only a component, a result or an answer may be null");
        try {
            return root.encode(value);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot encode " + value.getClass().getName() + ": " + e, e);
        }
    }

    @Override
    public T decode(Bytes bytes) {
        return read(bytes, false);
    }

    @Override
    public T decodeResult(Bytes bytes) {
        return read(bytes, true);
    }

    // The root has only kinds of T.
    @SuppressWarnings("unchecked")
    private T read(Bytes bytes, boolean skipsNewer) {
        try {
            return (T) root.readRoot(new FieldReader(bytes, skipsNewer));
        } catch (CodecException e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw new IllegalArgumentException("cannot decode " + bytes + ": " + e, e);
        }
    }

    /** The highest {@link Since} of the command's kind, of its components that are set, and of all within them. */
    @Override
    public int versionRequiredBy(T command) {
        return newestVersion == 0 ? 0 : root.versionOf(command);
    }

    @Override
    public int newestVersion() {
        return newestVersion;
    }
}
