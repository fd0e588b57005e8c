package io.quorate.runtime;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import java.util.UUID;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generators for the values that several codecs contain. */
public final class Values {

    private Values() {}

    public static Arbitrary<Long> longs() {
        return Arbitraries.longs();
    }

    public static Arbitrary<Integer> ints() {
        return Arbitraries.integers();
    }

    public static Arbitrary<String> texts() {
        return Arbitraries.strings().ofMaxLength(8);
    }

    public static Arbitrary<Bytes> bytes() {
        return Arbitraries.bytes().array(byte[].class).ofMaxSize(24).map(Bytes::wrap);
    }

    public static Arbitrary<UUID> uuids() {
        return Combinators.combine(longs(), longs()).as(UUID::new);
    }

    public static Arbitrary<NodeId> nodes() {
        return Arbitraries.integers().between(1, NodeId.MAX).map(NodeId::of);
    }

    public static Arbitrary<SnapshotInfo> snapshots() {
        return Combinators.combine(
                        Arbitraries.longs().greaterOrEqual(1),
                        bytes(),
                        Arbitraries.longs().greaterOrEqual(0),
                        ints())
                .as(SnapshotInfo::new);
    }
}
