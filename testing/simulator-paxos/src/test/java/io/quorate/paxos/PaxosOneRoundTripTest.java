package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.paxos.core.PaxosConfig;
import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.PaxosInvariant;
import io.quorate.paxos.core.PaxosLogFormat;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.paxos.core.PaxosMessage.Accept;
import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Promise;
import io.quorate.paxos.core.PaxosMessage.ReadIndex;
import io.quorate.paxos.core.PaxosMessage.ReadIndexReply;
import io.quorate.paxos.core.SearchedPaxos;
import io.quorate.paxos.core.WitnessedCore;
import io.quorate.runtime.CoreFactory;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.MessageCodec;
import io.quorate.runtime.ProtocolCore;
import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.mutant.MutantClassLoader;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.search.Prologue;
import io.quorate.testkit.search.Search;
import io.quorate.testkit.search.SearchBounds;
import io.quorate.testkit.search.SearchReport;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.LinkRule;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.Simulation;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Between sites, a follower's read or write takes one round trip, and no shortcut to that is safe. */
@Tag("slow")
class PaxosOneRoundTripTest {

    private static final int WORLDS = Integer.getInteger("quorate.far.worlds", 4);
    private static final int WORLDS_FOR_A_SHORTCUT = 100;
    private static final String SHARED = "../../runtime/consensus-host/src/main/java/io/quorate/runtime/core";
    private static final String CORE = "../../consensus-paxos/src/main/java/io/quorate/paxos/core";
    private static final int DEEP = Boolean.getBoolean("quorate.soak") ? 1 : 0;
    private static final SearchBounds READ = SearchBounds.NONE.withProposals(0).withReads(1);

    /** Node 1 leads three nodes, and its barrier is chosen. */
    private static final Prologue SETTLED = replicate(elect(Prologue.NONE, 1, 2), 1, 2, 3);

    private static Prologue elect(Prologue before, int leader, int... voters) {
        Prologue after = before.election(leader);
        for (int voter : voters) {
            after = after.delivery(leader, voter, Prepare.class).delivery(voter, leader, Promise.class);
        }
        return after;
    }

    private static Prologue replicate(Prologue before, int leader, int... followers) {
        Prologue after = before;
        for (int follower : followers) {
            after = after.delivery(leader, follower, Accept.class);
        }
        for (int follower : followers) {
            after = after.delivery(follower, leader, Accepted.class);
        }
        return after;
    }

    /** Where a search begins, and how far it goes. */
    // Prologues and bounds are immutable, though nothing says so to the compiler.
    @SuppressWarnings("ImmutableEnumChecker")
    enum Scope {
        /** A command and a read. */
        WRITE(SETTLED, READ.withSteps(6).withProposals(1).withElections(DEEP)),
        /** A command on slow disks. */
        DISKS(SETTLED, READ.withSteps(5).withProposals(1).withSlowSyncs(2).withCrashes(1)),
        /** A command and a read, with one slow disk. */
        PEERS(SETTLED, READ.withSteps(7).withProposals(1).withSlowSyncs(1)),
        /** Node 2 leads after node 1, and does not know what that has decided. */
        SUCCESSOR(elect(SETTLED, 2, 3), READ.withSteps(5 + DEEP).withProposals(1)),
        /** Node 2 has decided in a later ballot, and an old request of node 3 is on its way to node 1. */
        DEPOSED(
                replicate(elect(SETTLED.read(3), 2, 3), 2, 3),
                READ.withSteps(4 + DEEP).withProposals(1)),
        /** Node 1 follows node 2, and still has a value of its own ballot where that has its barrier. */
        FORK(
                replicate(replicate(elect(SETTLED.proposal(1), 2, 3), 2, 3).pulse(2), 2, 1),
                READ.withSteps(4).withProposals(1)),
        /**
         * Of five nodes, 1 and 2 do not know that 3 has decided in a later ballot, and 2 has asked 1 for a read index.
         */
        FIVE(
                replicate(elect(replicate(elect(Prologue.NONE, 1, 2, 3), 1, 2, 3, 4, 5), 3, 4, 5), 3, 4, 5)
                        .read(2)
                        .delivery(2, 1, ReadIndex.class),
                READ.withNodes(5).withSteps(4 + DEEP).withProposals(1));

        private final Prologue prologue;
        private final SearchBounds bounds;

        Scope(Prologue prologue, SearchBounds bounds) {
            this.prologue = prologue;
            this.bounds = bounds;
        }
    }

    /** Worlds whose nodes believe that they are far apart. */
    enum Mix {
        /** All faults, snapshots, transfers, and changes of the members. */
        USUAL,
        /** The same, with messages as nodes of release 0.6.0 send and read them. */
        OLDER,
        /** Members that come and go while leaders do. */
        REMOVALS,
        /** A learner beside leaders that are cut off. */
        LEARNER,
        LEASES
    }

    private static SearchReport search(Scope scope) {
        SearchedPaxos protocol = new SearchedPaxos(
                context -> far(new PaxosCore(context, SearchedPaxos.CONFIG), context), new PaxosCodec());
        return Search.of(protocol, scope.bounds, scope.prologue).run();
    }

    private static Simulation<PaxosMessage> worlds(Mix mix, long seed) {
        PaxosConfig config = PaxosSimulation.config();
        // From four voters on, the leader and any follower are an accept quorum.
        boolean isFlexible = seed % 2 == 0;
        CoreFactory<PaxosMessage> cores = context -> new WitnessedCore(
                context,
                config,
                voters -> isFlexible && voters.size() > 3 ? "simple:" + (voters.size() - 1) + ",2" : "majority");
        return switch (mix) {
            case USUAL -> PaxosSimulation.of(withAllFaults(), cores).repairing(new PaxosLogFormat());
            case OLDER ->
                Simulation.of(withAllFaults(), cores, new PartlyOlderCodec()).withInvariant(PaxosInvariant::new);
            case REMOVALS ->
                PaxosSimulation.of(
                        harsh(5, Fault.CRASH, Fault.POWER_LOSS, Fault.PARTITION, Fault.LOSS)
                                .withOperator(),
                        cores);
            case LEARNER ->
                PaxosSimulation.of(
                        harsh(4, Fault.PARTITION, Fault.ONE_WAY_CUT, Fault.PAUSE),
                        context -> cores.create(withVoters(3, context)));
            case LEASES ->
                PaxosSimulation.of(
                        harsh(3, Fault.PARTITION, Fault.DELAY).withLeases(),
                        context -> new WitnessedCore(
                                context, config.withLeases(PaxosSimulation.LEASE_PERCENT), voters -> "majority"));
        };
    }

    private static Simulation<PaxosMessage> onLinks(int voters, int learners, LinkRule rule) {
        Settings settings = Settings.defaults(new PaxosEngineProvider());
        PaxosConfig config = PaxosSettings.config(settings, 8 << 20);
        SimOptions options = SimOptions.DEFAULT
                .withNodes(voters + learners, voters + learners)
                .withFaults(Set.of())
                .withTurmoil(Duration.ZERO)
                .withTick(PaxosSettings.tick(settings));
        return Simulation.of(options, context -> new PaxosCore(withVoters(voters, context), config), new PaxosCodec())
                .onLinks(rule);
    }

    @ParameterizedTest
    @EnumSource
    void everyScheduleKeepsEveryRule(Scope scope) {
        SearchReport report = search(scope);
        System.out.println(scope + ": " + report);
        assertThat(report.story()).isEmpty();
        assertThat(report.exhausted()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    @Seeded
    void everyWorldKeepsEveryRule(Mix mix, Seeds seeds) {
        seeds.each(WORLDS, seed -> worlds(mix, seed).check(seed, 1));
    }

    @ParameterizedTest
    @CsvSource({"3, 0, READ_ANYWHERE", "5, 0, READ_ANYWHERE", "3, 1, READ_ANYWHERE", "3, 0, WRITE_AT_FOLLOWER"})
    @Seeded
    void aRequestTakesOneRoundTrip(int voters, int learners, LinkRule rule, Seeds seeds) {
        seeds.each(2, seed -> onLinks(voters, learners, rule).check(seed, 1));
    }

    @ParameterizedTest
    @MethodSource("shortcuts")
    void aShortcutIsFound(Shortcut shortcut) throws Exception {
        Path source = Path.of(shortcut.folder(), shortcut.file() + ".java");
        Method finder = MutantClassLoader.of(
                        source,
                        shortcut.right(),
                        shortcut.wrong(),
                        type -> type.matches("io\\.quorate\\.(runtime\\.core|paxos)\\..*") && !type.contains(".v1."))
                .loadClass(PaxosOneRoundTripTest.class.getName())
                .getDeclaredMethod("brokenRule", String.class, long.class);
        finder.setAccessible(true);
        String where = shortcut.where().name();
        KnownSeeds.Finding found = KnownSeeds.of(PaxosOneRoundTripTest.class)
                .find(shortcut.name(), shortcut.where() instanceof Scope ? 1 : WORLDS_FOR_A_SHORTCUT, seed ->
                        (Optional<?>) finder.invoke(null, where, seed));
        System.out.println(shortcut + ": " + found);
        if (shortcut.where() instanceof Mix) {
            assertThat(brokenRule(where, found.seed()))
                    .as("without the shortcut")
                    .isEmpty();
        }
    }

    /** By the name of a scope or a mix, for another class loader. */
    static Optional<String> brokenRule(String where, long seed) {
        for (Scope scope : Scope.values()) {
            if (scope.name().equals(where)) {
                List<String> story = search(scope).story();
                return story.isEmpty() ? Optional.empty() : Optional.of(story.getLast());
            }
        }
        return worlds(Mix.valueOf(where), seed).run(seed).failure();
    }

    private static ProtocolCore<PaxosMessage> far(ProtocolCore<PaxosMessage> core, CoreContext context) {
        core.onRoundTrip(1, null);
        for (NodeId voter : context.initialMembers().voters()) {
            core.onPeerRoundTrip(voter, 1, null);
        }
        return core;
    }

    private static CoreContext withVoters(int voters, CoreContext context) {
        List<Member> members = context.initialMembers().members().stream()
                .map(member -> member.id().value() <= voters
                        ? member
                        : new Member(member.id(), member.address(), "", Member.Role.LEARNER))
                .toList();
        return new CoreContext(context.self(), Membership.initial(members), context.seed(), context.tick());
    }

    private static SimOptions harsh(int nodes, Fault... faults) {
        return SimOptions.DEFAULT
                .withNodes(nodes, nodes)
                .withFaults(EnumSet.of(Fault.DISTANCE, faults))
                .harshly()
                .withOperationsPerSecond(200);
    }

    private static SimOptions withAllFaults() {
        return SimOptions.DEFAULT.withNodes(3, 5).withDistance().withOperator();
    }

    /** A rule that looks needless, as a change of the sources, and where a test finds that it is not. */
    record Shortcut(String name, Enum<?> where, String folder, String file, String right, String wrong) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Shortcut> shortcuts() {
        return Stream.of(
                new Shortcut(
                        "reads keep the commit index",
                        Scope.WRITE,
                        SHARED,
                        "WaitingFollowers",
                        "Math.max(leader.committed(), highestEarly)",
                        "leader.committed()"),
                new Shortcut(
                        "lease reads keep the commit index",
                        Mix.LEASES,
                        SHARED,
                        "WaitingFollowers",
                        "|| hasLeases ||",
                        "||"),
                new Shortcut(
                        "a leader reads before its first entry is committed",
                        Scope.SUCCESSOR,
                        SHARED,
                        "WaitingFollowers",
                        "if (!leader.isSettled() ||",
                        "if ("),
                new Shortcut(
                        "any two nodes confirm a read",
                        Scope.FIVE,
                        SHARED,
                        "WaitingFollowers",
                        "leader.isQuorumWith(peer::equals) &&",
                        ""),
                new Shortcut(
                        "any two nodes commit",
                        Scope.FIVE,
                        SHARED,
                        "WaitingFollowers",
                        "|| !leader.isQuorumWith(peer::equals)",
                        ""),
                new Shortcut(
                        "a follower confirms a read without a quorum",
                        Scope.FIVE,
                        SHARED,
                        "ForwardedReads",
                        "&& isQuorum.test(answer.read().witnesses)",
                        ""),
                new Shortcut(
                        "the proposal counts as the leader's vote",
                        Scope.DISKS,
                        CORE,
                        "LeaderView",
                        "flights.durable()",
                        "leadership.nextSlot() - 1"),
                new Shortcut(
                        "a follower counts its unsynced copy",
                        Scope.DISKS,
                        CORE,
                        "Learner",
                        "&& acceptor.isDurable(slot.lsn)",
                        ""),
                new Shortcut(
                        "followers learn from each other",
                        Scope.PEERS,
                        CORE,
                        "Voting",
                        "if (newPromise || !accepted.isEmpty()) {",
                        """
if (accept.seq() == 0) {
    learner.committedEarly(ballot, accept.early().position());
    learner.advance(effects);
    return;
}
for (NodeId id : node.configurations().current().quorums().voters()) {
    if (!accepted.isEmpty() && accepted.getLast() > 1 && !id.equals(from) && !id.equals(node.self())) {
        var early = new io.quorate.runtime.core.EarlyCommit(accepted.getLast(), 1);
        effects.sendWhenDurable(id, new Accept(ballot, 0, accept.base(), 0, List.of(), early));
    }
}
if (newPromise || !accepted.isEmpty()) {
"""),
                new Shortcut(
                        "an early commit covers another ballot",
                        Scope.FORK,
                        CORE,
                        "Learner",
                        "slot.ballot == earlyBallot &&",
                        ""),
                new Shortcut(
                        "a witness's ballot is unchecked",
                        Scope.FIVE,
                        SHARED,
                        "ForwardedReads",
                        "if (epoch == read.epoch)",
                        "if (epoch >= read.epoch)"));
    }

    /** Loses the fields that release 0.6.0 neither sends nor reads, in some messages. */
    private static final class PartlyOlderCodec implements MessageCodec<PaxosMessage> {
        private final PaxosCodec codec = new PaxosCodec();

        @Override
        public Bytes encode(PaxosMessage message) {
            Bytes bytes = codec.encode(message);
            return Math.floorMod(bytes.hashCode(), 3) == 0 ? codec.encode(older(message)) : bytes;
        }

        @Override
        public PaxosMessage decode(Bytes bytes) {
            return codec.decode(bytes);
        }

        private static PaxosMessage older(PaxosMessage message) {
            return switch (message) {
                case Accept accept ->
                    new Accept(accept.ballot(), accept.seq(), accept.base(), accept.committed(), accept.items());
                case Accepted reply ->
                    new Accepted(
                            reply.ballot(),
                            reply.seq(),
                            reply.ranges(),
                            reply.decided(),
                            reply.promiseMillis(),
                            reply.mayLead(),
                            0);
                case ReadIndex request -> new ReadIndex(request.bootId(), request.id(), 0, false);
                case ReadIndexReply reply -> new ReadIndexReply(reply.bootId(), reply.id(), reply.position());
                default -> message;
            };
        }
    }
}
