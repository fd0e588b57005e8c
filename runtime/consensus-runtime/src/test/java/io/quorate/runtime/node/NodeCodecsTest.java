package io.quorate.runtime.node;

import static io.quorate.runtime.Values.bytes;
import static io.quorate.runtime.Values.ints;
import static io.quorate.runtime.Values.longs;
import static io.quorate.runtime.Values.nodes;
import static io.quorate.runtime.Values.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.ReplicaNode;
import io.quorate.runtime.Damage;
import io.quorate.runtime.support.Fields;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Messages between nodes, frames and catalog records survive encoding, and damage is handled. */
class NodeCodecsTest {

    @Property(seed = "1", tries = 300)
    void messagesSurviveEncoding(@ForAll("messages") NodeMessage message) {
        assertThat(NodeMessage.decode(message.kind(), Fields.write(message::writeTo)))
                .isEqualTo(message);
    }

    @Property(seed = "2", tries = 500)
    void damagedMessagesAreHandled(
            @ForAll("messages") NodeMessage message, @ForAll(supplier = Damage.Any.class) Damage damage) {
        damage.assertHandled(
                Fields.write(message::writeTo),
                IllegalArgumentException.class,
                bytes -> NodeMessage.decode(message.kind(), bytes));
    }

    @Example
    void theLayoutOfAClockStays() {
        assertThat(NodeMessage.decode(10, Bytes.wrap(new byte[] {0, 0, 0, 0, 0, 0, 1, 2})))
                .isEqualTo(new NodeMessage.Clock(258));
    }

    @Example
    void aHeartbeatCanReleaseAllGroupsOfANode() {
        List<Integer> all =
                IntStream.rangeClosed(0, ReplicaNode.GROUP_MAX).boxed().toList();
        NodeMessage heartbeat = new NodeMessage.Heartbeat(1, 0, List.of(), all);

        assertThat(NodeMessage.decode(heartbeat.kind(), Fields.write(heartbeat::writeTo)))
                .isEqualTo(heartbeat);
    }

    @Property(seed = "3", tries = 200)
    void framesSurviveEncoding(@ForAll("frames") GroupFrame frame) {
        assertThat(GroupFrame.decode(frame.encode())).isEqualTo(frame);
    }

    @Property(seed = "4", tries = 20)
    void aFrameWithoutItsWholeHeaderIsRefused(@ForAll("frames") GroupFrame frame) {
        for (int size = 0; size < GroupFrame.HEADER_BYTES; size++) {
            assertThat(GroupFrame.decode(frame.encode().slice(0, size))).isNull();
        }
    }

    @Property(seed = "5", tries = 200)
    void catalogEntriesSurviveEncoding(@ForAll("replicas") StoredReplica replica) {
        CatalogContents contents = new CatalogContents();

        contents.apply(CatalogContents.put(replica));

        assertThat(contents.all()).containsExactly(replica);
    }

    @Property(seed = "6", tries = 200)
    void aTruncatedCatalogRecordIsRefused(@ForAll("records") Bytes record, @ForAll int size) {
        Bytes truncated = record.slice(0, Math.floorMod(size, record.size()));

        assertThatThrownBy(() -> new CatalogContents().apply(truncated)).isInstanceOf(IllegalArgumentException.class);
    }

    @Property(seed = "7", tries = 100)
    void aRewriteRebuildsTheCatalogAfterAnySuffixOfItsHistory(@ForAll("histories") List<Bytes> history) {
        CatalogContents original = new CatalogContents();
        history.forEach(original::apply);

        for (int from = 0; from <= history.size(); from++) {
            CatalogContents rebuilt = new CatalogContents();
            history.subList(from, history.size()).forEach(rebuilt::apply);
            original.records().forEach(rebuilt::apply);

            assertThat(rebuilt.all()).containsExactlyInAnyOrderElementsOf(original.all());
            assertThat(rebuilt.records()).isEqualTo(original.records());
        }
    }

    @Provide
    Arbitrary<NodeMessage> messages() {
        Arbitrary<List<Integer>> lists = groups().list().ofMaxSize(3);
        Arbitrary<MembershipChange> changes = Combinators.combine(
                        Arbitraries.longs().greaterOrEqual(0), members(), flags())
                .as(MembershipChange::new);
        return Arbitraries.oneOf(
                Combinators.combine(longs(), ints(), lists, lists).as(NodeMessage.Heartbeat::new),
                Combinators.combine(groups(), longs(), lineages(), members().map(all -> all.get(1)))
                        .as(NodeMessage.Join::new),
                Combinators.combine(longs(), lineages(), foundings(), longs()).as(NodeMessage.Granted::new),
                Combinators.combine(longs(), texts()).as(NodeMessage.Refused::new),
                Combinators.combine(
                                Combinators.combine(groups(), lineages(), flags())
                                        .as(NodeMessage.Added.Entry::new)
                                        .list()
                                        .ofMaxSize(3),
                                flags())
                        .as(NodeMessage.Added::new),
                longs().map(NodeMessage.Absent::new),
                longs().map(NodeMessage.Clock::new),
                Combinators.combine(groups(), longs(), lineages(), changes).as(NodeMessage.Change::new),
                Combinators.combine(longs(), longs(), longs()).as(NodeMessage.Stale::new));
    }

    @Provide
    Arbitrary<GroupFrame> frames() {
        return Combinators.combine(groups(), lineages(), longs(), bytes()).as(GroupFrame::new);
    }

    @Provide
    Arbitrary<StoredReplica> replicas() {
        return Combinators.combine(
                        fewGroups(),
                        lineages(),
                        flags(),
                        longs(),
                        foundings(),
                        Arbitraries.maps(ints(), ints()).ofMaxSize(2),
                        Arbitraries.maps(ints(), bytes()).ofMaxSize(2))
                .as(StoredReplica::new);
    }

    @Provide
    Arbitrary<Bytes> records() {
        return Arbitraries.oneOf(
                replicas().map(CatalogContents::put),
                Combinators.combine(fewGroups(), lineages()).as(CatalogContents::remove));
    }

    @Provide
    Arbitrary<List<Bytes>> histories() {
        return records().list().ofMaxSize(8);
    }

    private static Arbitrary<Integer> groups() {
        return Arbitraries.integers().between(0, ReplicaNode.GROUP_MAX);
    }

    /** So few that the records of one history replace and remove each other's entries. */
    private static Arbitrary<Integer> fewGroups() {
        return Arbitraries.of(0, 1, ReplicaNode.GROUP_MAX);
    }

    private static Arbitrary<Boolean> flags() {
        return Arbitraries.of(true, false);
    }

    private static Arbitrary<Lineage> lineages() {
        return Combinators.combine(longs(), ints()).as(Lineage::new);
    }

    private static Arbitrary<Founding> foundings() {
        return Combinators.combine(texts(), Arbitraries.maps(texts(), texts()).ofMaxSize(2), members())
                .as(Founding::new);
    }

    private static Arbitrary<List<Member>> members() {
        return Combinators.combine(
                        nodes().list().uniqueElements().ofSize(2), texts(), Arbitraries.of(Member.Role.class))
                .as((ids, clientAddress, role) ->
                        List.of(Member.voter(ids.get(0), "a"), new Member(ids.get(1), "b", clientAddress, role)));
    }
}
