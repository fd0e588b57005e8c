package io.quorate.runtime.host;

import static io.quorate.runtime.Values.bytes;
import static io.quorate.runtime.Values.longs;
import static io.quorate.runtime.Values.nodes;
import static io.quorate.runtime.Values.snapshots;
import static io.quorate.runtime.Values.uuids;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.Damage;
import io.quorate.runtime.host.link.Boot;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.HostMessages.Chunk;
import io.quorate.runtime.host.link.HostMessages.Fetch;
import io.quorate.runtime.host.link.HostMessages.Introduction;
import io.quorate.runtime.host.link.HostMessages.IntroductionAck;
import io.quorate.runtime.host.link.HostMessages.Offer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Host messages and the stored boots survive encoding, and damaged bytes are refused. */
class HostCodecsTest {

    private static final Bytes A = Bytes.utf8("a");

    /** A value with its encoding and its decoder. */
    record Encoded(Object value, Bytes bytes, Function<Bytes, Object> decoder) {}

    @Example
    void messagesKeepTheirKindsAndBytes() {
        Boot boot = new Boot(new UUID(1, 2), 3, new UUID(4, 5), 6);

        assertThat(List.of(
                        HostMessages.MESSAGE,
                        HostMessages.OFFER,
                        HostMessages.FETCH,
                        HostMessages.CHUNK,
                        HostMessages.RECEIVED,
                        HostMessages.DECLINED,
                        HostMessages.INTRODUCTION,
                        HostMessages.INTRODUCTION_ACK,
                        HostMessages.DATA_LOST))
                .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8);
        assertThat(HostMessages.offer(new Offer(new SnapshotInfo(1, A, 2, 3), Bytes.utf8("b")))
                        .toHex())
                .isEqualTo(hex(1, 2) + "00000003" + "0000000161" + "0000000162");
        assertThat(HostMessages.fetch(new Fetch(1, 2)).toHex()).isEqualTo(hex(1, 2));
        assertThat(HostMessages.chunk(new Chunk(1, 2, A)).toHex()).isEqualTo(hex(1, 2) + "c1d04330" + "61");
        assertThat(HostMessages.position(1).toHex()).isEqualTo(hex(1));
        assertThat(HostMessages.introduction(new Introduction(boot, new UUID(7, 8)))
                        .toHex())
                .isEqualTo(hex(1, 2, 3, 4, 5, 6, 7, 8));
        assertThat(HostMessages.ack(new IntroductionAck(new UUID(7, 8), boot)).toHex())
                .isEqualTo(hex(7, 8, 1, 2, 3, 4, 5, 6));
    }

    @Example
    void storedBootsKeepTheirBytes() {
        KnownBoots boots = new KnownBoots();
        boots.recordBoot(new UUID(7, 8));
        boots.establish();
        boots.markDataLost(NodeId.of(9));
        boots.remember(NodeId.of(2), new Boot(new UUID(1, 2), 3, new UUID(4, 5), 6));

        assertThat(boots.encode().toHex())
                .isEqualTo("0101"
                        + hex(1)
                        + "00000009"
                        + "00000001"
                        + hex(7, 8)
                        + "00000001"
                        + "00000002"
                        + hex(1, 2, 3, 4, 5, 6));
    }

    @Property(seed = "1", tries = 300)
    void messagesSurviveEncoding(@ForAll("messages") Encoded message) {
        assertThat(message.decoder().apply(message.bytes())).isEqualTo(message.value());
    }

    @Property(seed = "2", tries = 500)
    void damagedMessagesAreHandled(
            @ForAll("messages") Encoded message, @ForAll(supplier = Damage.Any.class) Damage damage) {
        damage.assertHandled(message.bytes(), IllegalArgumentException.class, message.decoder()::apply);
    }

    @Property(seed = "3", tries = 200)
    void storedBootsSurviveEncoding(@ForAll("ownBoots") List<UUID> own, @ForAll("peerBoots") Map<NodeId, Boot> peers) {
        KnownBoots decoded = KnownBoots.decode(encode(own, peers));

        assertThat(decoded.bootCount()).isEqualTo(own.size());
        for (int i = 0; i < own.size(); i++) {
            assertThat(decoded.isOwnBoot(new Boot(own.get(i), i + 1, own.get(i), 0)))
                    .isTrue();
        }
        peers.forEach((peer, boot) -> assertThat(decoded.known(peer)).isEqualTo(boot));
    }

    @Property(seed = "4", tries = 300)
    void damagedStoredBootsAreHandled(
            @ForAll("ownBoots") List<UUID> own,
            @ForAll("peerBoots") Map<NodeId, Boot> peers,
            @ForAll(supplier = Damage.Any.class) Damage damage) {
        damage.assertHandled(encode(own, peers), ConsensusException.class, KnownBoots::decode);
    }

    @Provide
    Arbitrary<Encoded> messages() {
        return Arbitraries.oneOf(
                encoded(
                        Combinators.combine(snapshots(), bytes()).as(Offer::new),
                        HostMessages::offer,
                        HostMessages::readOffer),
                encoded(
                        Combinators.combine(longs(), longs()).as(Fetch::new),
                        HostMessages::fetch,
                        HostMessages::readFetch),
                encoded(
                        Combinators.combine(longs(), longs(), bytes().map(A::concat))
                                .as(Chunk::new),
                        HostMessages::chunk,
                        HostMessages::readChunk),
                encoded(longs(), HostMessages::position, HostMessages::readPosition),
                encoded(
                        Combinators.combine(boots(), uuids()).as(Introduction::new),
                        HostMessages::introduction,
                        HostMessages::readIntroduction),
                encoded(
                        Combinators.combine(uuids(), boots()).as(IntroductionAck::new),
                        HostMessages::ack,
                        HostMessages::readAck));
    }

    @Provide
    Arbitrary<List<UUID>> ownBoots() {
        return uuids().list().ofMaxSize(3);
    }

    @Provide
    Arbitrary<Map<NodeId, Boot>> peerBoots() {
        return Arbitraries.maps(nodes(), boots()).ofMaxSize(3);
    }

    private static Arbitrary<Boot> boots() {
        return Combinators.combine(uuids(), longs(), uuids(), longs()).as(Boot::new);
    }

    private static <T> Arbitrary<Encoded> encoded(
            Arbitrary<T> values, Function<T, Bytes> encoder, Function<Bytes, Object> decoder) {
        return values.map(value -> new Encoded(value, encoder.apply(value), decoder));
    }

    private static Bytes encode(List<UUID> own, Map<NodeId, Boot> peers) {
        KnownBoots boots = new KnownBoots();
        own.forEach(boots::recordBoot);
        peers.forEach(boots::remember);
        return boots.encode();
    }

    private static String hex(long... numbers) {
        return Arrays.stream(numbers).mapToObj(HexFormat.of()::toHexDigits).collect(Collectors.joining());
    }
}
