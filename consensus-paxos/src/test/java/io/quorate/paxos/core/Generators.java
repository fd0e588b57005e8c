package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** Generators that the property tests of the engine's codecs share. */
public final class Generators {

    private static final long NUMBER_MAX = 1L << 60;

    private Generators() {}

    /** Valid positions and counters: small ones, and any up to the largest that may be stored. */
    public static Arbitrary<Long> numbers() {
        return Arbitraries.oneOf(
                Arbitraries.longs().between(0, 300), Arbitraries.longs().between(0, NUMBER_MAX));
    }

    public static Arbitrary<Bytes> bytes() {
        return Arbitraries.bytes().array(byte[].class).ofMaxSize(200).map(Bytes::wrap);
    }

    /** One to seven members with ids up to 9; the first one is a voter. */
    public static Arbitrary<List<Member>> members() {
        return Combinators.combine(
                        Arbitraries.integers()
                                .between(1, 9)
                                .list()
                                .uniqueElements()
                                .ofMinSize(1)
                                .ofMaxSize(7),
                        Arbitraries.integers(),
                        Arbitraries.of("", "host", "h\u00f6st-\u4e16"))
                .as((ids, learners, host) -> {
                    List<Member> members = new ArrayList<>();
                    for (int id : ids) {
                        boolean votes = members.isEmpty() || (learners >> id & 1) == 0;
                        members.add(new Member(
                                NodeId.of(id), host + ":" + id, host, votes ? Member.Role.VOTER : Member.Role.LEARNER));
                    }
                    return members;
                });
    }

    /** Valid encodings with one byte replaced, inserted or removed, or cut off at any place. */
    public static Arbitrary<Bytes> damaged(Arbitrary<Bytes> valid) {
        return Combinators.combine(
                        valid,
                        Arbitraries.integers().between(0, 3),
                        Arbitraries.integers().between(0, 500),
                        Arbitraries.bytes())
                .as((bytes, kind, place, value) -> {
                    int at = place % bytes.size();
                    Bytes head = bytes.slice(0, at);
                    Bytes other = Bytes.wrap(new byte[] {value});
                    return switch (kind) {
                        case 0 -> head.concat(other).concat(bytes.slice(at + 1, bytes.size()));
                        case 1 -> head.concat(other).concat(bytes.slice(at, bytes.size()));
                        case 2 -> head.concat(bytes.slice(at + 1, bytes.size()));
                        default -> head;
                    };
                });
    }

    /** The decoded value, or empty if the decoder refuses the bytes in the one permitted way. */
    public static <T> Optional<T> decodeOrRefuse(Function<Bytes, T> decoder, Bytes bytes) {
        try {
            return Optional.of(decoder.apply(bytes));
        } catch (IllegalArgumentException refused) {
            assertThat(refused.getMessage()).isNotBlank();
            return Optional.empty();
        }
    }

    public static Arbitrary<Long> ballots() {
        return Combinators.combine(
                        Arbitraries.longs().between(1, (1L << 47) - 1),
                        Arbitraries.integers().between(1, NodeId.MAX))
                .as((round, node) -> Ballot.of(round, NodeId.of(node)));
    }

    /** Up to four values of any kind, each in a slot after its era. */
    public static Arbitrary<List<Item>> items() {
        Arbitrary<Value> values = Arbitraries.oneOf(
                Arbitraries.just(Value.NOOP),
                bytes().map(Value::command),
                ballots().map(Value::barrier),
                members()
                        .map(members ->
                                Configuration.of(1, 0, members, "majority").value()));
        return Combinators.combine(numbers().filter(slot -> slot > 0), ballots(), numbers(), values)
                .as((slot, ballot, era, value) -> new Item(slot, ballot, era % slot, value))
                .list()
                .ofMaxSize(4);
    }
}
