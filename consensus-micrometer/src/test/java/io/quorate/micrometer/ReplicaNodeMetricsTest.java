package io.quorate.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Election;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.process.UnusedPorts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ReplicaNodeMetricsTest {

    @TempDir Path folder;

    private final MockClock clock = new MockClock();
    private final MeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
    private Member self;
    private ReplicaNode node;
    private ReplicaNodeMetrics metrics;

    @BeforeEach
    void startAlone() throws IOException {
        self = member(1);
        node =
                ReplicaNode.builder(self.id(), List.of(self), folder)
                        .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                        .start();
        metrics = new ReplicaNodeMetrics(node);
        metrics.bindTo(registry);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void groupsAreCountedAndAddNoMeters() {
        int meters = registry.getMeters().size();

        for (int group = 0; group < 5; group++) {
            addAndSubmit(group);
        }
        node.replica(0).orElseThrow().close();

        assertThat(gauge("groups.stored")).isEqualTo(5);
        assertThat(List.of(gauge("groups.open"), gauge("groups.leading"))).containsOnly(4.0);
        assertThat(List.of(gauge("groups.failed"), gauge("failed"))).containsOnly(0.0);
        assertThat(registry.getMeters()).hasSize(meters);
    }

    @Test
    void countersKeepWhatARemovedGroupHasCounted() {
        addAndSubmit(1);
        double ofFirst = proposals();
        assertThat(ofFirst).isPositive();

        node.destroy(1);
        System.gc();
        assertThat(proposals()).isEqualTo(ofFirst);

        addAndSubmit(1);
        assertThat(proposals()).isGreaterThan(ofFirst);
    }

    @Test
    void metersOfANewPeerAppearAndCloseRemovesAll() throws Exception {
        node.add(1, List.of(self, member(2)), Election.emptyStateMachine());

        while (registry.find("quorate.node.link.connects").tag("peer", "2").meter() == null) {
            assertThat(gauge("groups.leaderless")).isEqualTo(1);
            Thread.sleep(5);
        }
        node.close();
        assertThat(gauge("groups.leading")).isZero();
        metrics.close();

        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void concernsAreCountedByKindAtTheNodeAndAtTheReplica() throws InterruptedException {
        Replica replica = node.add(1, List.of(self), new Unsavable());
        new ReplicaMetrics(replica).bindTo(registry);
        replica.submit(Bytes.utf8("first")).toCompletableFuture().join();
        assertThat(gauge("concerns.all")).isZero();

        replica.admin().snapshot();

        for (String name : List.of("quorate.node.concerns", "quorate.concerns")) {
            while (registry.get(name + ".all").gauge().value() == 0
                    || registry.find(name).gauge() == null) {
                clock.addSeconds(1);
                Thread.sleep(5);
            }
            assertThat(registry.get(name).tag("kind", "snapshot-failure").gauge().value()).isOne();
        }
    }

    private static final class Unsavable extends TypedStateMachine<String, String> {
        Unsavable() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            return command;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            throw new IOException("planted");
        }

        @Override
        protected void load(DataInputStream in) {}
    }

    private void addAndSubmit(int group) {
        Replica replica = node.add(group, List.of(self), Election.emptyStateMachine());
        replica.submit(Bytes.utf8("first")).toCompletableFuture().join();
    }

    private double proposals() {
        clock.addSeconds(1);
        return registry.get("quorate.node.engine.proposals").functionCounter().count();
    }

    private double gauge(String name) {
        clock.addSeconds(1);
        return registry.get("quorate.node." + name).gauge().value();
    }

    private static Member member(int id) throws IOException {
        return Member.voter(NodeId.of(id), "127.0.0.1:" + UnusedPorts.find(1).get(0));
    }
}
