package io.quorate.paxos.core;

import static io.quorate.paxos.core.Generators.bytes;
import static io.quorate.paxos.core.Generators.damaged;
import static io.quorate.paxos.core.Generators.decodeOrRefuse;
import static io.quorate.paxos.core.Generators.members;
import static io.quorate.paxos.core.Generators.numbers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Generated log records, configurations and snapshot headers, valid and damaged. */
class RecordsPropertiesTest {

    private record Promised(long ballot) {}

    private record Accepted(Item item) {}

    private record Chosen(Item item) {}

    private record Checkpoint(long promised, long trimmed, long decided) {}

    /** A record's bytes, and the calls that a reader must get for them. */
    private record Written(Bytes bytes, List<?> content) {}

    @Provide
    Arbitrary<Written> records() {
        return Arbitraries.oneOf(
                Generators.ballots()
                        .map(ballot -> new Written(Records.promised(ballot), List.of(new Promised(ballot)))),
                Generators.items()
                        .map(items -> new Written(
                                Records.accepted(items),
                                items.stream().map(Accepted::new).toList())),
                Generators.items()
                        .map(items -> new Written(
                                Records.chosen(items),
                                items.stream().map(Chosen::new).toList())),
                Combinators.combine(Generators.ballots(), numbers(), numbers())
                        .as((ballot, trimmed, more) -> new Written(
                                Records.checkpoint(ballot, trimmed, trimmed + more),
                                List.of(new Checkpoint(ballot, trimmed, trimmed + more)))));
    }

    @Provide
    Arbitrary<Bytes> damagedRecords() {
        return damaged(records().map(Written::bytes));
    }

    @Provide
    Arbitrary<Configuration> configurations() {
        return Combinators.combine(numbers(), numbers(), members())
                .as((version, previous, members) -> Configuration.of(version, previous, members, "majority"));
    }

    @Provide
    Arbitrary<Bytes> damagedHeaders() {
        return damaged(configurations().map(RecordsPropertiesTest::header));
    }

    @Property(seed = "1")
    void everyRecordSurvivesARoundTrip(@ForAll("records") Written record) {
        assertThat(read(record.bytes())).isEqualTo(record.content());
    }

    @Property(seed = "2", tries = 5_000)
    void aDamagedRecordIsRefusedOrIsReadToItsEnd(@ForAll("damagedRecords") Bytes bytes) {
        if (decodeOrRefuse(RecordsPropertiesTest::read, bytes).isPresent()) {
            assertThatThrownBy(() -> read(bytes.slice(0, bytes.size() - 1)))
                    .isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> read(bytes.concat(Bytes.wrap(new byte[1]))))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }

    @Property(seed = "3")
    void aSnapshotHeaderSurvivesARoundTrip(@ForAll("configurations") Configuration written) {
        Configuration read = Configurations.fromHeader(header(written));

        assertThat(read.membership()).isEqualTo(written.membership());
        assertThat(read.previous()).isEqualTo(written.previous());
        assertThat(read.quorums().name()).isEqualTo(written.quorums().name());
    }

    @Property(seed = "4", tries = 5_000)
    void aDamagedHeaderIsRefusedOrIsAValidOne(@ForAll("damagedHeaders") Bytes bytes) {
        decodeOrRefuse(Configurations::fromHeader, bytes).ifPresent(this::aSnapshotHeaderSurvivesARoundTrip);
    }

    private static Bytes header(Configuration configuration) {
        return new Configurations(configuration).header(configuration.version());
    }

    private static List<Object> read(Bytes record) {
        List<Object> content = new ArrayList<>();
        Records.read(record, new Records.Reader() {
            @Override
            public void promised(long ballot) {
                content.add(new Promised(ballot));
            }

            @Override
            public void accepted(Item item) {
                content.add(new Accepted(item));
            }

            @Override
            public void chosen(Item item) {
                content.add(new Chosen(item));
            }

            @Override
            public void checkpoint(long promised, long trimmed, long decided) {
                content.add(new Checkpoint(promised, trimmed, decided));
            }
        });
        return content;
    }
}
