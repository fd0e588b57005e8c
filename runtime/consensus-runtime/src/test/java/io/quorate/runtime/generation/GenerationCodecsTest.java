package io.quorate.runtime.generation;

import static io.quorate.runtime.Values.bytes;
import static io.quorate.runtime.Values.ints;
import static io.quorate.runtime.Values.longs;
import static io.quorate.runtime.Values.nodes;
import static io.quorate.runtime.Values.snapshots;
import static io.quorate.runtime.Values.texts;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Damage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Control messages, seals and the stored chain survive encoding, and damaged bytes are refused. */
class GenerationCodecsTest {

    private static final String ONE = "0000000000000001";
    private static final String TWO = "0000000000000002";
    private static final String SETTINGS = "00000001" + "00016b" + "000176";
    private static final String MEMBERS = ONE + "00000001" + "00000007" + "000161" + "0000" + "01";
    private static final String GENERATION =
            "00000003" + "000165" + SETTINGS + MEMBERS + TWO + ONE + TWO + ONE + "00016f";
    private static final Bytes A = Bytes.utf8("a");

    @Example
    void controlMessagesKeepTheirKindsAndBytes() {
        Membership members = new Membership(1, List.of(Member.voter(NodeId.of(7), "a")));
        Generation generation = new Generation(3, "e", Map.of("k", "v"), members, 2, 1, 2, 1, "o");

        assertEncoding(
                new ControlMessage.PrecheckRequest(2, 3, "e", 4, Map.of("k", "v"), members, A),
                0,
                TWO + "00000003" + "000165" + "00000004" + SETTINGS + MEMBERS + "0000000161");
        assertEncoding(new ControlMessage.PrecheckResponse(2, "p", true), 1, TWO + "000170" + "01");
        assertEncoding(new ControlMessage.GenerationRequest(3), 2, "00000003");
        assertEncoding(new ControlMessage.GenerationReport(generation, null), 3, GENERATION + "00");
        assertEncoding(
                new ControlMessage.GenerationReport(generation, new SnapshotInfo(2, A, 1, 4)),
                3,
                GENERATION + "01" + TWO + "0000000161" + ONE + "00000004");
        assertEncoding(new ControlMessage.Fetch(2, 1), 4, TWO + ONE);
        assertEncoding(new ControlMessage.Chunk(2, 1, A), 5, TWO + ONE + "0000000161");
    }

    private static void assertEncoding(ControlMessage message, int kind, String hex) {
        assertThat(message.kind()).isEqualTo(kind);
        assertThat(message.encode().toHex()).isEqualTo(hex);
    }

    @Property(seed = "1", tries = 300)
    void controlMessagesSurviveEncoding(@ForAll("messages") ControlMessage message) {
        assertThat(ControlMessage.decode(message.kind(), message.encode())).isEqualTo(message);
    }

    @Property(seed = "2", tries = 500)
    void damagedControlMessagesAreHandled(
            @ForAll("messages") ControlMessage message, @ForAll(supplier = Damage.Any.class) Damage damage) {
        damage.assertHandled(
                message.encode(),
                IllegalArgumentException.class,
                bytes -> ControlMessage.decode(message.kind(), bytes));
    }

    @Property(seed = "3", tries = 200)
    void sealsSurviveEncoding(@ForAll("seals") Seal seal) {
        assertThat(Seal.isSeal(seal.encode())).isTrue();
        assertThat(Seal.decode(seal.encode())).isEqualTo(seal);
    }

    @Property(seed = "4", tries = 300)
    void damagedSealsAreHandled(@ForAll("seals") Seal seal, @ForAll(supplier = Damage.Any.class) Damage damage) {
        Bytes encoded = seal.encode();
        damage.assertHandled(
                encoded.slice(Seal.MARK.size(), encoded.size()),
                IllegalArgumentException.class,
                fields -> Seal.decode(Seal.MARK.concat(fields)));
    }

    @Property(seed = "5", tries = 100)
    void chainsSurviveEncoding(@ForAll("chains") GenerationChain chain) {
        assertThat(GenerationChain.of(Optional.of(chain.encode()))).contains(chain);
    }

    @Property(seed = "6", tries = 200)
    void damagedChainsAreHandled(
            @ForAll("chains") GenerationChain chain, @ForAll(supplier = Damage.Any.class) Damage damage) {
        damage.assertHandled(chain.encode(), ConsensusException.class, bytes -> GenerationChain.of(Optional.of(bytes)));
    }

    @Property(seed = "21", tries = 200)
    void joinPointsSurviveEncoding(@ForAll("joinPoints") JoinPoint point) {
        assertThat(JoinPoint.decode(point.encode())).isEqualTo(point);
    }

    @Property(seed = "22", tries = 300)
    void damagedJoinPointsAreHandled(
            @ForAll("joinPoints") JoinPoint point, @ForAll(supplier = Damage.Any.class) Damage damage) {
        damage.assertHandled(point.encode(), IllegalArgumentException.class, JoinPoint::decode);
    }

    @Provide
    Arbitrary<JoinPoint> joinPoints() {
        return Combinators.combine(generations(), snapshots(), longs()).as(JoinPoint::new);
    }

    @Provide
    Arbitrary<ControlMessage> messages() {
        return Arbitraries.oneOf(
                Combinators.combine(longs(), ints(), texts(), ints(), settings(), memberships(), bytes())
                        .as(ControlMessage.PrecheckRequest::new),
                Combinators.combine(longs(), texts(), Arbitraries.of(true, false))
                        .as(ControlMessage.PrecheckResponse::new),
                ints().map(ControlMessage.GenerationRequest::new),
                Combinators.combine(generations(), snapshots().injectNull(0.3))
                        .as(ControlMessage.GenerationReport::new),
                Combinators.combine(longs(), longs()).as(ControlMessage.Fetch::new),
                Combinators.combine(longs(), longs(), bytes()).as(ControlMessage.Chunk::new));
    }

    @Provide
    Arbitrary<Seal> seals() {
        return Arbitraries.oneOf(
                Combinators.combine(texts(), settings(), nodes().list().ofMaxSize(3))
                        .as(Seal.Close::new),
                Combinators.combine(longs(), memberships().map(Membership::members), longs(), longs())
                        .as(Seal.Open::new),
                Combinators.combine(longs(), texts()).as(Seal.Reopen::new),
                Arbitraries.just(new Seal.Blank()));
    }

    @Provide
    Arbitrary<GenerationChain> chains() {
        return Combinators.combine(generations(), generations().list().ofMaxSize(2))
                .as(GenerationChain::new);
    }

    private static Arbitrary<Generation> generations() {
        return Combinators.combine(
                        ints(),
                        texts(),
                        settings(),
                        memberships(),
                        longs().list().ofSize(4),
                        texts())
                .as((number, engine, settings, members, n, origin) -> new Generation(
                        number, engine, settings, members, n.get(0), n.get(1), n.get(2), n.get(3), origin));
    }

    private static Arbitrary<Map<String, String>> settings() {
        return Arbitraries.maps(texts(), texts()).ofMaxSize(2);
    }

    private static Arbitrary<Membership> memberships() {
        return Combinators.combine(
                        Arbitraries.longs().greaterOrEqual(0),
                        nodes().list().uniqueElements().ofSize(2),
                        texts(),
                        Arbitraries.of(Member.Role.class))
                .as((version, ids, clientAddress, role) -> new Membership(
                        version,
                        List.of(Member.voter(ids.get(0), "a"), new Member(ids.get(1), "b", clientAddress, role))));
    }
}
