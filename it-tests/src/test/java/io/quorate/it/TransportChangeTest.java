package io.quorate.it;

import static io.quorate.it.NodeCluster.join;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ClusterId;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportChangeStatus;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.api.TransportStatus;
import io.quorate.runtime.dual.DualTransportProvider;
import io.quorate.testkit.net.CertificateAuthority;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application's replicas change their transport by rolling restarts. */
@Timeout(300)
class TransportChangeTest {

    private static final int OFFSET = 4;

    @TempDir
    Path folder;

    private final List<String> submitted = new ArrayList<>();
    private int step;

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"raft,thrift", "paxos,grpc"})
    void aGroupTurnsOnTlsUndoesAStepAndGainsAMemberMeanwhile(String engine, String old) throws IOException {
        Map<String, String> tls = certificates();
        List<Member> four = Member.voters(AdjacentPorts.addresses(OFFSET).toArray(String[]::new));
        try (ReplicaGroup group = new ReplicaGroup(folder, engine, old, builder -> atStep(builder, tls))) {
            for (int id = 1; id <= 3; id++) {
                group.startListing(id, four.subList(0, 3));
            }
            roll(group, four.subList(0, 3), 1);
            await(() -> isSafe(2, group.replica(1).transportChange()));
            assertThat(group.replica(1).concerns()).extracting(Concern::kind).contains("transport-change");
            assertThat(group.replica(1).transport()).isEqualTo(new TransportStatus(old, false));

            roll(group, four.subList(0, 1), 2, four.subList(0, 3));
            group.startListing(4, four);
            join(group.replica(2).admin().add(four.get(3)));
            await(() -> isSafe(2, group.replica(4).transportChange()));
            assertThat(group.replica(4).transportChange().orElseThrow().steps().values())
                    .extracting(OptionalInt::getAsInt)
                    .containsExactly(2, 1, 1, 2);

            roll(group, four.subList(0, 1), 1, four);
            roll(group, four, 2);
            await(() -> isSafe(3, group.replica(1).transportChange()));
            roll(group, four, 3);
            for (int id = 1; id <= 4; id++) {
                assertThat(group.commandsAt(id)).isEqualTo(submitted);
                assertThat(group.replica(id).transportChange()).isEmpty();
                assertThat(group.replica(id).transport()).isEqualTo(new TransportStatus("grpc", true));
            }
        }
    }

    private ReplicaBuilder atStep(ReplicaBuilder builder, Map<String, String> tls) {
        return switch (step) {
            case 0 -> builder;
            case 3 -> builder.transport("grpc", tls);
            default -> builder.transportChange(new TransportChange(step, "grpc", tls, OFFSET));
        };
    }

    private void roll(ReplicaGroup group, List<Member> members, int to) {
        roll(group, members, to, members);
    }

    /** Each restarted replica must serve, and all others must get its command. */
    private void roll(ReplicaGroup group, List<Member> restarted, int to, List<Member> listed) {
        step = to;
        for (Member member : restarted) {
            int id = member.id().value();
            group.stop(id);
            group.startListing(id, listed);
            submitted.add("step " + to + " at " + id);
            join(group.at(id).submit(submitted.get(submitted.size() - 1)));
            listed.forEach(
                    each -> assertThat(group.commandsAt(each.id().value())).isEqualTo(submitted));
        }
    }

    private static boolean isSafe(int next, Optional<TransportChangeStatus> status) {
        return status.orElseThrow().safeStep().equals(OptionalInt.of(next));
    }

    private Map<String, String> certificates() {
        TlsFixture files = new TlsFixture(folder);
        CertificateAuthority authority = new CertificateAuthority("test");
        authority.writeTo(files.trust());
        for (int id = 1; id <= 4; id++) {
            authority.issue(folder, "node-" + id, "quorate://quorate/node/" + id);
        }
        return files.settings();
    }

    @Test
    void aReplicaThatHasFailedIsUnknown() throws IOException {
        TransportChange change = new TransportChange(1, "inmemory", Map.of("seed", "2"), 30_000);
        try (ReplicaGroup group =
                new ReplicaGroup(folder, "raft", "inmemory", builder -> builder.transportChange(change))) {
            group.start(1, 2, 3);
            await(() -> isSafe(2, group.replica(1).transportChange()));

            group.replica(3).engine().stopFor(new ConsensusError.Invalid("stopped on purpose"));
            await(() -> group.replica(1).transportChange().orElseThrow().steps().containsValue(OptionalInt.empty()));
            assertThat(group.replica(1).transportChange().orElseThrow().safeStep())
                    .isEmpty();
        }
    }

    @Test
    void theSecondPortUsesTheGivenNameService() throws Exception {
        CompletableFuture<String> asked = new CompletableFuture<>();
        TransportProvider main = Providers.transports().named("inmemory");
        TransportContext context = new TransportContext(
                new Handshake(
                        new ClusterId("names"),
                        NodeId.of(1),
                        UUID.randomUUID(),
                        "raft",
                        1,
                        TransportLimits.DEFAULT.payloadBytesMax()),
                AdjacentPorts.addresses(1).get(0),
                List.of(Member.voter(
                        NodeId.of(2), AdjacentPorts.addresses(1).get(0).replace("127.0.0.1", "localhost"))),
                TransportLimits.DEFAULT,
                Settings.of(main, Map.of()),
                host -> {
                    asked.complete(host);
                    throw new UnknownHostException(host);
                });
        try (Transport dual =
                new DualTransportProvider(main, new TransportChange(1, "thrift", Map.of(), 1)).create(context)) {
            dual.start();
            assertThat(asked.get(1, TimeUnit.MINUTES)).isEqualTo("localhost");
        }
    }

    @Tag("slow")
    @Test
    void aNodeWithManyGroupsTakesEachStepForAllOfThem() throws IOException {
        try (NodeCluster nodes = new NodeCluster(folder, 3, "thrift", builder -> switch (step) {
            case 0 -> builder;
            case 3 -> builder.transport("grpc");
            default -> builder.transportChange(new TransportChange(step, "grpc", Map.of(), 3));
        })) {
            nodes.add(1, "raft", 1, 2, 3);
            nodes.add(2, "paxos", 1, 2, 3);
            for (step = 1; step <= 3; step++) {
                for (int id = 1; id <= 3; id++) {
                    nodes.stop(id);
                    nodes.reopen(id);
                    submitted.add(step + " at " + id);
                    join(nodes.submit(id, 1, step + " at " + id));
                    join(nodes.submit(id, 2, step + " at " + id));
                }
                if (step < 3) {
                    await(() -> isSafe(step + 1, nodes.node(1).transportChange()));
                    assertThat(nodes.replica(1, 2).concerns())
                            .extracting(Concern::kind)
                            .contains("transport-change");
                }
            }
            assertThat(nodes.commandsAt(1, 1)).isEqualTo(submitted);
            assertThat(nodes.commandsAt(2, 2)).isEqualTo(submitted);
            assertThat(nodes.replica(1, 2).concerns()).extracting(Concern::kind).doesNotContain("transport-change");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    grcp     | bind      | 100   | unknown transport 'grcp'
                    thrift   | tls_kye   | 100   | has no setting 'tls_kye'
                    thrift   | tls_key   | 100   | tls_certificate is missing
                    grpc     |           | 100   | nothing would change
                    inmemory |           | 100   | does not connect processes
                    thrift   |           | 1     | second port of node 1 at localhost:7002, an address of node 2
                    thrift   |           | 60000 | choose a lower port offset
                    """)
    void aMistakeIsNamedBeforeAnythingIsWritten(String to, @Nullable String key, int offset, String message) {
        ReplicaBuilder builder = Replica.builder(
                        NodeId.of(1),
                        Member.voters("localhost:7001", "localhost:7002"),
                        folder,
                        new ReplicaGroup.Journal())
                .engine("raft")
                .transport("grpc")
                .transportChange(new TransportChange(1, to, key == null ? Map.of() : Map.of(key, "x"), offset));

        assertThatThrownBy(builder::start)
                .isInstanceOf(ConsensusException.class)
                .hasMessageContaining(message);
        assertThat(folder).isEmptyDirectory();
    }
}
