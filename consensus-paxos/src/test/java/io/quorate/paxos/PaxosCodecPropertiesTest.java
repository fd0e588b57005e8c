package io.quorate.paxos;

import static io.quorate.paxos.core.Generators.bytes;
import static io.quorate.paxos.core.Generators.damaged;
import static io.quorate.paxos.core.Generators.decodeOrRefuse;
import static io.quorate.paxos.core.Generators.members;
import static io.quorate.paxos.core.Generators.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.paxos.core.Configuration;
import io.quorate.paxos.core.Generators;
import io.quorate.paxos.core.Item;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.runtime.core.EarlyCommit;
import java.util.List;
import java.util.function.Function;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Generated messages of every type, valid and damaged. */
class PaxosCodecPropertiesTest {

    private final PaxosCodec codec = new PaxosCodec();

    @Provide
    Arbitrary<PaxosMessage> messages() {
        return Combinators.combine(
                        numbers().array(long[].class).ofSize(4),
                        Generators.ballots().array(long[].class).ofSize(2),
                        Arbitraries.of(true, false),
                        Generators.items(),
                        members())
                .flatAs((n, b, flag, items, members) -> Arbitraries.of(ofEveryType(n, b, flag, items, members)));
    }

    private static List<PaxosMessage> ofEveryType(
            long[] n, long[] ballots, boolean flag, List<Item> items, List<Member> members) {
        long ballot = ballots[0];
        long other = ballots[1];
        int priority = (int) (n[0] % 101);
        Bytes configuration = n[3] == 0
                ? Bytes.EMPTY
                : Configuration.of(n[3], 0, members, "majority").payload();
        List<PaxosMessage> all = List.of(
                new PaxosMessage.Probe(ballot, n[0]),
                new PaxosMessage.ProbeReply(ballot, flag, other, n[0]),
                new PaxosMessage.Prepare(ballot, n[0], other),
                new PaxosMessage.Promise(
                        ballot,
                        n[0],
                        n[1],
                        n[2],
                        n[3],
                        configuration,
                        map(
                                items,
                                item -> new PaxosMessage.Report(item.slot(), item.ballot(), item.era(), -n[0], flag))),
                new PaxosMessage.Nack(ballot, other),
                new PaxosMessage.Fetch(ballot, map(items, item -> new PaxosMessage.Wanted(item.slot(), item.ballot()))),
                new PaxosMessage.Values(ballot, items),
                new PaxosMessage.Accept(
                        ballot,
                        n[0],
                        n[1],
                        n[2],
                        map(items, item -> new Item(item.slot(), ballot, item.era(), item.value())),
                        new EarlyCommit(n[3], -n[0])),
                new PaxosMessage.Accepted(
                        ballot,
                        n[0],
                        map(items, item -> new PaxosMessage.Range(item.era(), item.slot())),
                        n[1],
                        n[2],
                        flag,
                        -n[3]),
                new PaxosMessage.Learn(n[0], n[1]),
                new PaxosMessage.Learned(items, n[0]),
                new PaxosMessage.SnapshotNote(n[0]),
                new PaxosMessage.LeadNow(ballot, flag),
                new PaxosMessage.PriorityQuery(ballot, priority),
                new PaxosMessage.PriorityReply(ballot, priority),
                new PaxosMessage.ReadIndex(-n[0], n[1], ballot, n[2] % 2 == 0),
                new PaxosMessage.ReadIndexReply(-n[0], n[1], n[2] - 1, ballot, n[3], n[0]),
                new PaxosMessage.QuorumRead(-n[0], n[1]),
                new PaxosMessage.QuorumReadReply(-n[0], n[1], n[2]));
        assertThat(all).hasSameSizeAs(PaxosMessage.class.getPermittedSubclasses());
        return all;
    }

    private static <T> List<T> map(List<Item> items, Function<Item, T> mapper) {
        return items.stream().map(mapper).toList();
    }

    @Provide
    Arbitrary<Bytes> damagedMessages() {
        return damaged(messages().map(codec::encode));
    }

    @Property(seed = "1")
    void everyMessageSurvivesARoundTrip(@ForAll("messages") PaxosMessage message) {
        assertThat(codec.decode(codec.encode(message))).isEqualTo(message);
    }

    @Property(seed = "2", tries = 5_000)
    void damagedBytesAreRefusedOrAreAValidMessage(@ForAll("damagedMessages") Bytes bytes) {
        decodeOrRefuse(codec::decode, bytes).ifPresent(this::everyMessageSurvivesARoundTrip);
    }
}
