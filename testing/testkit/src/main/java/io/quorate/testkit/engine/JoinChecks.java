package io.quorate.testkit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.Effects;
import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.host.ReplicaEngine;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Checks the two duties that a core has toward a replica which joins a running group. The checks tell the core what its
 * host would, so they skip an engine that is no {@link ReplicaEngine}.
 */
final class JoinChecks {

    /** Virtual time, far beyond the election timeout of an {@link EngineWorld}. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final NodeId FOUNDER = NodeId.of(1);
    private static final NodeId NEWCOMER = NodeId.of(2);
    private static final long JOINED_AT = 1_000;

    private final EngineCluster cluster;
    private final EngineProvider engines;

    JoinChecks(EngineCluster cluster, EngineProvider engines) {
        this.cluster = cluster;
        this.engines = engines;
    }

    /**
     * The replica's first membership names its node as the only voter. If it elected itself, the group would have two
     * leaders, each with a log of its own.
     */
    void requireNoEarlyElection() {
        EngineCluster.Node node = cluster.create(FOUNDER);
        cluster.end(node);
        assertThat(leadsAfterJoining(specOf(node.engine())))
                .as("leads with an empty log, after ProtocolCore.joinedAt(%d)", JOINED_AT)
                .isFalse();
    }

    private <M> boolean leadsAfterJoining(EngineSpec<M> spec) {
        Membership alone = Membership.initial(List.of(cluster.voter(FOUNDER)));
        ProtocolCore<M> core = spec.cores().create(new CoreContext(FOUNDER, alone, 1, spec.tick()));
        AtomicLong appended = new AtomicLong();
        Effects<M> effects = countingRecords(appended);
        core.joinedAt(JOINED_AT);
        core.start(0, effects);
        long durable = 0;
        for (long left = PATIENCE.dividedBy(spec.tick()); left > 0; left--) {
            if (core.status().leading()) {
                return true;
            }
            if (appended.get() > durable) {
                durable = appended.get();
                core.step(new Input.Durable<>(durable), effects);
            }
            core.step(new Input.Tick<>(), effects);
            core.batchEnded(effects);
        }
        return false;
    }

    /** Effects that number the appended records, and do nothing else. */
    @SuppressWarnings("unchecked")
    private static <M> Effects<M> countingRecords(AtomicLong appended) {
        return (Effects<M>) Proxy.newProxyInstance(
                Effects.class.getClassLoader(),
                new Class<?>[] {Effects.class},
                (proxy, method, arguments) -> method.getName().equals("append") ? appended.incrementAndGet() : null);
    }

    /** The founder's log is so short that a core would send all of it, rather than a snapshot. */
    void requireInitialDataAtANewMember() {
        Member founder = cluster.voter(FOUNDER);
        EngineCluster.Node first = cluster.create(FOUNDER, List.of(founder), this::withInitialData);
        first.commands().beginWith("initial");
        cluster.start(FOUNDER, first);
        cluster.proposeUntilDecided("c0");
        ConsensusEngine leader = first.engine();
        leader.snapshot().toCompletableFuture().join();

        Member voter = cluster.voter(NEWCOMER);
        Member newcomer = leader.capabilities().contains(Capability.LEARNERS)
                ? new Member(NEWCOMER, voter.address(), voter.clientAddress(), Member.Role.LEARNER)
                : voter;
        List<Member> both = List.of(founder, newcomer);
        EngineCluster.Node second = cluster.create(NEWCOMER, both, this::withInitialData);
        cluster.start(NEWCOMER, second);
        long version = leader.status().membership().version();
        leader.changeMembership(new MembershipChange(version, both))
                .toCompletableFuture()
                .join();

        cluster.await(
                "the new member to catch up", () -> second.commands().all().contains("c0"));
        assertThat(second.commands().all())
                .as("the state of a new member, after ProtocolCore.mayHaveInitialData()")
                .containsExactly("initial", "c0");
    }

    private ConsensusEngine withInitialData(EngineContext context) {
        try (ConsensusEngine unstarted = engines.create(context)) {
            return ReplicaEngine.withThreads(withInitialData(specOf(unstarted)), context);
        }
    }

    private static <M> EngineSpec<M> withInitialData(EngineSpec<M> spec) {
        return new EngineSpec<>(
                spec.name(),
                spec.capabilities(),
                context -> {
                    ProtocolCore<M> core = spec.cores().create(context);
                    core.mayHaveInitialData();
                    return core;
                },
                spec.codec(),
                spec.commandOverheadBytesMax(),
                spec.tick());
    }

    private static EngineSpec<?> specOf(ConsensusEngine engine) {
        return engine instanceof ReplicaEngine<?> hosted
                ? hosted.spec()
                : abort("the engine does not run a core on the host");
    }
}
