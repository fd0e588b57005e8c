package io.quorate.api;

import io.quorate.api.internal.FutureFailure;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link NamedQuery}s of a typed state machine, with their handlers. Thread-safe. */
final class DeclaredQueries {

    private record Declared<A extends @Nullable Object, V>(NamedQuery<A, V> query, Codec.Conversion<A, V> handler) {

        Supplier<EncodedResult> bind(Bytes encoded) {
            A argument = query.arguments().decode(encoded);
            return () -> {
                try {
                    return EncodedResult.of(handler.apply(argument), query.results()::encode);
                } catch (Throwable e) {
                    if (e instanceof ConsensusException stop && stop.error() instanceof ConsensusError.StorageFailed) {
                        throw stop;
                    }
                    return EncodedResult.thrown(FutureFailure.of(e));
                }
            };
        }
    }

    private final Map<String, Declared<?, ?>> byName = new ConcurrentHashMap<>();

    <A extends @Nullable Object, V> void add(NamedQuery<A, V> query, Codec.Conversion<A, V> handler) {
        if (byName.putIfAbsent(query.name(), new Declared<>(query, handler)) != null) {
            throw new IllegalArgumentException("the query '" + query + "' is declared twice");
        }
    }

    Supplier<EncodedResult> bind(String name, Bytes argument) {
        return find(name).bind(argument);
    }

    private Declared<?, ?> find(String name) {
        Declared<?, ?> found = byName.get(name);
        if (found == null) {
            throw new ConsensusError.Invalid("the state machine declares the queries %s, and not '%s'"
                            .formatted(new TreeSet<>(byName.keySet()), name))
                    .asException();
        }
        return found;
    }
}
