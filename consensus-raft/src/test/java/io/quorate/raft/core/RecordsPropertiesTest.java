package io.quorate.raft.core;

import static io.quorate.raft.core.Generators.bytes;
import static io.quorate.raft.core.Generators.damaged;
import static io.quorate.raft.core.Generators.decodeOrRefuse;
import static io.quorate.raft.core.Generators.members;
import static io.quorate.raft.core.Generators.numbers;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Generated log records and snapshot headers, valid and damaged. */
class RecordsPropertiesTest {

    private record Beginning(long index, long term) {}

    /** What a configuration consists of, in a form that can be compared. */
    private record Members(List<Member> incoming, Membership all, boolean joint, Bytes encoded) {
        Members(Configuration of) {
            this(of.members(), of.membership(), of.isJoint(), of.encode());
        }
    }

    /** A record's bytes, and the content that a reader must get for them. */
    private record Written(Bytes bytes, Object content) {

        static Written of(Entry entry) {
            return new Written(entry.encoded(), entry);
        }

        static Written of(HardState state) {
            return new Written(Records.hardState(state), state);
        }

        static Written of(long index, long term) {
            return new Written(Records.beginning(index, term), new Beginning(index, term));
        }

        static Written of(Configuration first) {
            return new Written(Records.bootstrap(first), new Members(first));
        }
    }

    private static Arbitrary<Configuration> configurations() {
        Arbitrary<List<Member>> outgoing = Arbitraries.oneOf(members(), Arbitraries.just(List.of()));
        return Combinators.combine(numbers(), members(), outgoing).as(Configuration::new);
    }

    @Provide
    Arbitrary<Written> records() {
        Arbitrary<Long> positive = numbers().filter(number -> number > 0);
        Arbitrary<Optional<NodeId>> votes =
                Arbitraries.integers().between(1, NodeId.MAX).map(NodeId::of).optional();
        return Arbitraries.oneOf(
                Combinators.combine(positive, positive, Arbitraries.of(Entry.Kind.class), bytes())
                        .as(Entry::of)
                        .map(Written::of),
                Combinators.combine(numbers(), votes, numbers())
                        .as(HardState::new)
                        .map(Written::of),
                Combinators.combine(numbers(), numbers()).as(Written::of),
                configurations().map(Written::of));
    }

    @Provide
    Arbitrary<Bytes> damagedRecords() {
        return damaged(records().map(Written::bytes));
    }

    @Provide
    Arbitrary<SnapshotHeader> headers() {
        return Combinators.combine(numbers(), configurations()).as(SnapshotHeader::new);
    }

    @Provide
    Arbitrary<Bytes> damagedHeaders() {
        return damaged(headers().map(SnapshotHeader::encode));
    }

    @Property(seed = "1")
    void everyRecordSurvivesARoundTrip(@ForAll("records") Written record) {
        assertThat(read(record.bytes()).content()).isEqualTo(record.content());
    }

    @Property(seed = "2", tries = 5_000)
    void aDamagedRecordIsRefusedOrIsAValidOne(@ForAll("damagedRecords") Bytes bytes) {
        decodeOrRefuse(RecordsPropertiesTest::read, bytes).ifPresent(this::everyRecordSurvivesARoundTrip);
    }

    @Property(seed = "3")
    void aSnapshotHeaderSurvivesARoundTrip(@ForAll("headers") SnapshotHeader written) {
        SnapshotHeader read = SnapshotHeader.decode(written.encode());

        assertThat(read.term()).isEqualTo(written.term());
        assertThat(new Members(read.configuration())).isEqualTo(new Members(written.configuration()));
    }

    @Property(seed = "4", tries = 5_000)
    void aDamagedHeaderIsRefusedOrIsAValidOne(@ForAll("damagedHeaders") Bytes bytes) {
        decodeOrRefuse(SnapshotHeader::decode, bytes).ifPresent(this::aSnapshotHeaderSurvivesARoundTrip);
    }

    /** Reads a record, and writes its content again. */
    private static Written read(Bytes record) {
        List<Written> read = new ArrayList<>();
        Records.read(record, new Records.Reader() {
            @Override
            public void onEntry(Entry entry) {
                read.add(Written.of(Entry.of(entry.index(), entry.term(), entry.kind(), entry.command())));
            }

            @Override
            public void onHardState(HardState state) {
                read.add(Written.of(state));
            }

            @Override
            public void onBeginning(long index, long term) {
                read.add(Written.of(index, term));
            }

            @Override
            public void onBootstrap(Configuration configuration) {
                read.add(Written.of(configuration));
            }
        });
        assertThat(read).hasSize(1);
        return read.get(0);
    }
}
