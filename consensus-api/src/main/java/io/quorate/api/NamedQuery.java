package io.quorate.api;

import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A query that callers ask for by its name, also from other processes. Keep it in a constant that the state machine and
 * its clients share.
 *
 * <pre>{@code
 * static final NamedQuery<String, Long> BALANCE =
 *         NamedQuery.of("balance", Codec.STRING, Codec.LONG);
 *
 * Bank() {
 *     super(TRANSFERS, Codec.LONG);
 *     declareQuery(BALANCE, account -> balances.get(account));
 * }
 * }</pre>
 *
 * @param <A> the type of its argument
 * @param <V> the type of its result
 */
public final class NamedQuery<A extends @Nullable Object, V> {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    // NullAway does not follow a nullable type argument.
    @SuppressWarnings("NullAway")
    private static final Codec<@Nullable Void> NO_ARGUMENT = new Codec<@Nullable Void>() {
        @Override
        public Bytes encode(@Nullable Void none) {
            return Bytes.EMPTY;
        }

        @Override
        public @Nullable Void decode(Bytes bytes) {
            if (!bytes.isEmpty()) {
                throw new IllegalArgumentException("the query takes no argument");
            }
            return null;
        }
    };

    private final String name;
    private final Codec<A> arguments;
    private final Codec<V> results;

    private NamedQuery(String name, Codec<A> arguments, Codec<V> results) {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("a query's name has 1 to 64 letters, digits, '.', '_' or '-': " + name);
        }
        this.name = name;
        this.arguments = Objects.requireNonNull(arguments, "arguments");
        this.results = Objects.requireNonNull(results, "results");
    }

    /**
     * A query with an argument.
     *
     * @param name 1 to 64 letters, digits, dots, underscores or hyphens
     */
    public static <A, V> NamedQuery<A, V> of(String name, Codec<A> arguments, Codec<V> results) {
        return new NamedQuery<>(name, arguments, results);
    }

    /** A query without an argument. Where one is asked for, it is null. */
    public static <V> NamedQuery<@Nullable Void, V> of(String name, Codec<V> results) {
        return new NamedQuery<@Nullable Void, V>(name, NO_ARGUMENT, results);
    }

    public String name() {
        return name;
    }

    public Codec<A> arguments() {
        return arguments;
    }

    public Codec<V> results() {
        return results;
    }

    @Override
    public String toString() {
        return name;
    }
}
