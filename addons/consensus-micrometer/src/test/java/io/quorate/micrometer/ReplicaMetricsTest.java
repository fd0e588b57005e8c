package io.quorate.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.Bytes;
import io.quorate.api.Election;
import io.quorate.api.Member;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class ReplicaMetricsTest {

    @TempDir
    Path folder;

    private final MeterRegistry registry = new SimpleMeterRegistry();
    private Member self;
    private Replica replica;

    @BeforeEach
    void startAlone() throws IOException {
        self = Member.voter(NodeId.of(1), address());
        replica = Replica.builder(self.id(), List.of(self), folder, Election.emptyStateMachine())
                .limits(SubmitLimits.DEFAULT.withTimeout(Duration.ofMinutes(1)))
                .start();
        replica.submit(Bytes.utf8("first")).toCompletableFuture().join();
    }

    @AfterEach
    void close() {
        replica.close();
    }

    @Test
    void metersShowThePresentValues() throws InterruptedException {
        new ReplicaMetrics(replica).bindTo(registry);
        System.gc();
        double proposals =
                registry.get("quorate.engine.proposals").functionCounter().count();

        long position = replica.propose(Bytes.utf8("second"))
                .toCompletableFuture()
                .join()
                .orElseThrow()
                .position();

        await(() -> gauge("applied.position") >= position);
        assertThat(registry.get("quorate.engine.proposals").functionCounter().count())
                .isGreaterThan(proposals);
        assertThat(List.of(gauge("running"), gauge("leading"), gauge("leader"), gauge("voters")))
                .containsOnly(1.0);

        replica.close();
        assertThat(List.of(gauge("running"), gauge("leading"), gauge("leader"))).containsOnly(0.0);
    }

    @Test
    void metersOfAPeerComeAndGoWithIt() throws Exception {
        new ReplicaMetrics(replica).bindTo(registry);
        assertThat(hasPeer()).isFalse();

        changeTo(self, new Member(NodeId.of(2), address(), "", Member.Role.LEARNER));
        await(this::hasPeer);
        await(() ->
                registry.get("quorate.link.connected").tag("peer", "2").gauge().value() == 0);

        changeTo(self);
        await(() -> !hasPeer());
    }

    @Test
    void closingRemovesOnlyTheMetersWithItsTags() {
        ReplicaMetrics first = new ReplicaMetrics(replica, Tags.of("group", "a"));
        first.bindTo(registry);
        int meters = registry.getMeters().size();
        new ReplicaMetrics(replica, Tags.of("group", "b")).bindTo(registry);

        first.close();
        replica.close();

        assertThat(registry.getMeters())
                .hasSize(meters)
                .allMatch(meter -> "b".equals(meter.getId().getTag("group")));
    }

    private void changeTo(Member... members) {
        long version = replica.engine().status().membership().version();
        replica.engine()
                .changeMembership(new MembershipChange(version, List.of(members)))
                .toCompletableFuture()
                .join();
    }

    private boolean hasPeer() {
        return registry.find("quorate.peer.lag.positions").tag("peer", "2").gauge() != null;
    }

    private double gauge(String name) {
        return registry.get("quorate." + name).gauge().value();
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(5);
        }
    }

    private static String address() throws IOException {
        return "127.0.0.1:" + UnusedPorts.find(1).get(0);
    }
}
