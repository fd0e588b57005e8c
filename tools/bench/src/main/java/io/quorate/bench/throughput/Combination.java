package io.quorate.bench.throughput;

import io.quorate.bench.setup.Variant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names of the engine, transport and storage that a cluster is built from, and their settings.
 *
 * @param storage the storage of the log; for key-value servers, the store instead
 * @param copy 1, or a higher number if the same parts are measured again to compare them with themselves
 * @param nodes the size of the cluster; null if the run has only one size
 */
public record Combination(
        String engine,
        String transport,
        String storage,
        int copy,
        Variant variant,
        @Nullable Integer nodes) {

    /** Parts with their default settings. */
    public Combination(String engine, String transport, String storage, int copy) {
        this(engine, transport, storage, copy, Variant.DEFAULTS, null);
    }

    /** Each engine with each transport and each storage. */
    public static List<Combination> all(List<String> engines, List<String> transports, List<String> storages) {
        List<Combination> all = new ArrayList<>();
        for (String transport : transports) {
            for (String storage : storages) {
                for (int i = 0; i < engines.size(); i++) {
                    int copy = Collections.frequency(engines.subList(0, i + 1), engines.get(i));
                    all.add(new Combination(engines.get(i), transport, storage, copy));
                }
            }
        }
        return all;
    }

    Combination with(Variant settings) {
        return new Combination(engine, transport, storage, copy, settings, nodes);
    }

    public Combination withNodes(int count) {
        return new Combination(engine, transport, storage, copy, variant, count);
    }

    /**
     * Whether the two may be compared: they differ only in one of engine, transport, storage, size and settings, or
     * they are two measurements of the same.
     */
    public boolean isComparable(Combination other) {
        int differences = (engine.equals(other.engine) ? 0 : 1)
                + (transport.equals(other.transport) ? 0 : 1)
                + (storage.equals(other.storage) ? 0 : 1)
                + (Objects.equals(nodes, other.nodes) ? 0 : 1)
                + (variant.isAlternativeTo(other.variant) ? 1 : 0);
        return differences == 0 || (differences == 1 && copy == other.copy);
    }

    /** The name without the transport and the storage, if all of these combinations share them. */
    String nameAmong(List<Combination> all) {
        return name(Stream.<Function<Combination, String>>of(Combination::transport, Combination::storage)
                .filter(part -> all.stream().map(part).distinct().count() > 1)
                .map(part -> "/" + part.apply(this))
                .collect(Collectors.joining("", engine, "")));
    }

    /** For example {@code raft/grpc/wal}, or {@code raft/grpc/wal#2} for a second copy. */
    @Override
    public String toString() {
        return name(engine + "/" + transport + "/" + storage);
    }

    private String name(String parts) {
        return variant.labelled(parts + (copy == 1 ? "" : "#" + copy) + (nodes == null ? "" : " nodes=" + nodes));
    }
}
