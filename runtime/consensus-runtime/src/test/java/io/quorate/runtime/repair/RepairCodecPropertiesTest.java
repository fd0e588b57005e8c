package io.quorate.runtime.repair;

import static io.quorate.runtime.Values.bytes;
import static io.quorate.runtime.Values.ints;
import static io.quorate.runtime.Values.longs;
import static io.quorate.runtime.Values.snapshots;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.runtime.Damage;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Repair messages survive encoding, and damaged bytes never make the decoder throw. */
class RepairCodecPropertiesTest {

    @Property(seed = "1", tries = 300)
    void messagesSurviveEncoding(@ForAll("messages") RepairMessage message) {
        assertThat(RepairCodec.decode(RepairCodec.encode(message))).contains(message);
    }

    @Property(seed = "2", tries = 500)
    void damageNeverThrowsAndTruncationIsRefused(
            @ForAll("messages") RepairMessage message, @ForAll(supplier = Damage.Any.class) Damage damage) {
        Optional<RepairMessage> decoded = RepairCodec.decode(damage.applyTo(RepairCodec.encode(message)));

        if (damage.kind() == Damage.Kind.TRUNCATE) {
            assertThat(decoded).isEmpty();
        }
    }

    @Provide
    Arbitrary<RepairMessage> messages() {
        Arbitrary<RepairMessage.Run> runs =
                Combinators.combine(longs(), longs(), longs()).as(RepairMessage.Run::new);
        Arbitrary<CommandId> ids = Combinators.combine(longs(), longs()).as(CommandId::new);
        Arbitrary<SortedMap<CommandId, Bytes>> commands =
                Arbitraries.maps(ids, bytes()).ofMaxSize(3).map(TreeMap::new);
        return Arbitraries.oneOf(
                Combinators.combine(ints(), longs(), longs(), runs.list().ofMaxSize(3))
                        .as(RepairMessage.Search::new),
                Combinators.combine(ints(), longs(), longs(), snapshots().optional(), commands)
                        .as(RepairMessage.Found::new),
                Combinators.combine(ints(), longs(), longs()).as(RepairMessage.Fetch::new),
                Combinators.combine(ints(), longs(), longs(), bytes()).as(RepairMessage.Chunk::new));
    }
}
