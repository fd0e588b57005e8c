package io.quorate.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Tags;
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
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ReplicaNodeMetricsTest {

    @TempDir
    Path folder;

    private final MockClock clock = new MockClock();
    private final MeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
    private Member self;
    private ReplicaNode node;
    private ReplicaNodeMetrics metrics;

    @BeforeEach
    void startAlone() throws IOException {
        self = member(1);
        node = ReplicaNode.builder(self.id(), List.of(self), folder)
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
            assertThat(registry.get(name)
                            .tag("kind", "snapshot-failure")
                            .gauge()
                            .value())
                    .isOne();
        }
    }

    @Test
    void onlyTheLastRejectionHasAGaugeAndTheCounterOutlivesItsGroup() throws InterruptedException {
        Replica first = node.add(1, List.of(self), new Failing());
        Replica second = node.add(2, List.of(self), new Failing());
        new ReplicaMetrics(second).bindTo(registry);

        reject(first, "io");
        awaitRejection("quorate.node.", Tags.of("group", "1", "exception", "java.io.UncheckedIOException"));
        node.destroy(1);
        reject(second, "io");
        awaitRejection("quorate.", Tags.of("exception", "java.io.UncheckedIOException"));
        long position = reject(second, "error");

        Tags error = Tags.of("exception", "java.lang.AssertionError");
        assertThat(awaitRejection("quorate.", error)).isEqualTo((double) position);
        assertThat(awaitRejection("quorate.node.", error.and("group", "2"))).isEqualTo((double) position);
        assertThat(List.of(rejected("quorate."), rejected("quorate.node."))).containsExactly(2.0, 3.0);
        metrics.close();
        assertThat(registry.getMeters())
                .noneMatch(meter -> meter.getId().getName().startsWith("quorate.node."));
    }

    @Test
    void aGroupThatWaitsIsCountedAndNamesItsPosition() throws Exception {
        Replica replica = node.add(1, List.of(self), new Failing());
        new ReplicaMetrics(replica).bindTo(registry);
        Member absent = new Member(NodeId.of(2), member(2).address(), "", Member.Role.LEARNER);
        replica.submit(Bytes.utf8("first")).toCompletableFuture().join();
        replica.admin().add(absent).toCompletableFuture().join();
        Gauge waiting = registry.get("quorate.failed.commands.waiting.position").gauge();
        assertThat(List.of(waiting.value(), gauge("groups.waiting"))).containsOnly(0.0);

        CompletableFuture<Bytes> result = replica.submit(Bytes.utf8("error")).toCompletableFuture();
        while (gauge("groups.waiting") == 0) {
            Thread.sleep(5);
        }
        replica.admin()
                .rejectCommand((long) waiting.value())
                .toCompletableFuture()
                .join();

        result.handle((value, failure) -> "answered").join();
        assertThat(List.of(waiting.value(), gauge("groups.waiting"))).containsOnly(0.0);
        assertThat(rejected("quorate.node.")).isOne();
    }

    private static long reject(Replica replica, String command) {
        replica.submit(Bytes.utf8(command))
                .handle((value, failure) -> "answered")
                .toCompletableFuture()
                .join();
        return replica.admin().failedCommands().lastRejected().orElseThrow().position();
    }

    /** Scrapes until the gauge of the last rejection has these tags, and returns its value. */
    private double awaitRejection(String prefix, Tags tags) throws InterruptedException {
        String name = prefix + "failed.commands.rejected.position";
        while (rejected(prefix) == 0 || registry.find(name).tags(tags).gauge() == null) {
            Thread.sleep(5);
        }
        assertThat(registry.find(name).gauges()).hasSize(1);
        return registry.get(name).gauge().value();
    }

    private double rejected(String prefix) {
        clock.addSeconds(1);
        return registry.get(prefix + "failed.commands.rejected")
                .functionCounter()
                .count();
    }

    private static final class Failing extends TypedStateMachine<String, String> {
        Failing() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            return switch (command) {
                case "io" -> throw new UncheckedIOException(new IOException("planted"));
                case "error" -> throw new AssertionError("planted");
                default -> command;
            };
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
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
