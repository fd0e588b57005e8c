package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.raft.core.RaftConfig;
import io.quorate.raft.core.RaftCore;
import io.quorate.raft.core.RaftInvariant;
import io.quorate.raft.core.RaftLogFormat;
import io.quorate.raft.core.RaftMessage;
import io.quorate.raft.core.RaftMessage.AppendEntries;
import io.quorate.raft.core.RaftMessage.AppendEntriesReply;
import io.quorate.raft.core.RaftMessage.ReadIndex;
import io.quorate.raft.core.RaftMessage.RequestVote;
import io.quorate.raft.core.RaftMessage.RequestVoteReply;
import io.quorate.raft.core.SearchedRaft;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Between sites, a follower's read or write takes one round trip, and no shortcut to that is safe. */
@Tag("slow")
class RaftOneRoundTripTest {

    private static final int WORLDS = Integer.getInteger("quorate.far.worlds", 4);
    private static final int WORLDS_FOR_A_SHORTCUT = 100;
    private static final String SHARED = "../../runtime/consensus-host/src/main/java/io/quorate/runtime/core";
    private static final String CORE = "../../consensus-raft/src/main/java/io/quorate/raft/core";
    private static final int DEEP = Boolean.getBoolean("quorate.soak") ? 1 : 0;
    private static final SearchBounds READ = SearchBounds.NONE.withProposals(0).withReads(1);

    /** Node 1 leads three nodes, and has committed its no-op. */
    private static final Prologue SETTLED = replicate(elect(Prologue.NONE, 1, 2), 1, 2, 3);

    private static Prologue elect(Prologue before, int leader, int... voters) {
        Prologue after = before.election(leader);
        for (int voter : voters) {
            after = after.delivery(leader, voter, RequestVote.class).delivery(voter, leader, RequestVoteReply.class);
        }
        return after;
    }

    private static Prologue replicate(Prologue before, int leader, int... followers) {
        Prologue after = before;
        for (int follower : followers) {
            after = after.delivery(leader, follower, AppendEntries.class)
                    .delivery(follower, leader, AppendEntriesReply.class);
        }
        return after;
    }

    /** Where a search begins, and how far it goes. */
    // Prologues and bounds are immutable, though nothing says so to the compiler.
    @SuppressWarnings("ImmutableEnumChecker")
    enum Scope {
        /** A command and a read. */
        WRITE(SETTLED, READ.withSteps(7).withProposals(1).withElections(DEEP)),
        /** A command on slow disks. */
        DISKS(
                SETTLED,
                READ.withSteps(5 + DEEP).withProposals(1).withSlowSyncs(2).withCrashes(1)),
        /** A command and a read, with one slow disk. */
        PEERS(SETTLED, READ.withSteps(7).withProposals(1).withSlowSyncs(1)),
        /** Node 2 leads after node 1, and does not know what that has committed. */
        SUCCESSOR(elect(SETTLED, 2, 3), READ.withSteps(6).withProposals(1)),
        /** Node 2 has committed in a later term, and an old request of node 3 is on its way to node 1. */
        DEPOSED(replicate(elect(SETTLED.read(3), 2, 3), 2, 3), READ.withSteps(6).withProposals(1)),
        /** Of five nodes, 1 and 2 do not know that 3 has committed in a later term. */
        FIVE(
                replicate(elect(replicate(elect(Prologue.NONE, 1, 2, 3), 1, 2, 3, 4, 5), 3, 4, 5), 3, 4, 5),
                READ.withNodes(5).withSteps(5).withProposals(1)),
        /**
         * Figure 8 of the paper: node 1 leads term 3, and node 3 has got its entry of term 1, which node 2 may replace.
         */
        FIGURE_8(
                replicate(
                                elect(elect(elect(Prologue.NONE, 1, 2), 2, 3).delivery(2, 1, RequestVote.class), 1, 3),
                                1,
                                3,
                                3)
                        .delivery(1, 2, RequestVote.class)
                        .proposal(1),
                SearchBounds.NONE
                        .withSteps(7)
                        .withProposals(0)
                        .withElections(1)
                        .withSlowSyncs(1)
                        .withCrashes(1));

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
        LEASES,
        /** Nodes that lose their disks, and then get old messages. */
        WIPED
    }

    private static SearchReport search(Scope scope) {
        SearchedRaft protocol = new SearchedRaft(context -> far(SearchedRaft.core(context), context), new RaftCodec());
        return Search.of(protocol, scope.bounds, scope.prologue).run();
    }

    private static Simulation<RaftMessage> worlds(Mix mix, long seed) {
        RaftConfig shortLog = RaftSimulation.config(2, 12, 24, true, 4, 400, 12, 1);
        RaftConfig restless = RaftSimulation.config(1, 5, 7, true, 4, 400, 400, 40);
        RaftConfig unaware = RaftSimulation.config(1, 5, 7, false, 4, 400, 400, 40);
        return switch (mix) {
            case USUAL ->
                RaftSimulation.of(withAllFaults(), seed % 2 == 0 ? shortLog : restless)
                        .repairing(new RaftLogFormat());
            case OLDER ->
                Simulation.of(withAllFaults(), context -> new RaftCore(context, shortLog), new PartlyOlderCodec())
                        .withInvariant(RaftInvariant::new);
            case REMOVALS ->
                RaftSimulation.of(
                        harsh(5, Fault.CRASH, Fault.POWER_LOSS, Fault.PARTITION).withOperator(), restless);
            case LEARNER -> of(harsh(4, Fault.PARTITION, Fault.ONE_WAY_CUT, Fault.PAUSE), 3, unaware);
            case LEASES -> of(harsh(3, Fault.PARTITION, Fault.DELAY).withLeases(), 3, RaftSimulation.USUAL);
            case WIPED ->
                RaftSimulation.of(
                        harsh(3, Fault.REPLAY, Fault.PARTITION, Fault.CLOG, Fault.CRASH, Fault.AMNESIA), unaware);
        };
    }

    private static Simulation<RaftMessage> onLinks(int voters, int learners, LinkRule rule) {
        SimOptions options = SimOptions.DEFAULT
                .withNodes(voters + learners, voters + learners)
                .withFaults(Set.of())
                .withTurmoil(Duration.ZERO);
        return of(options, voters, RaftSettings.config(Settings.defaults(new RaftEngineProvider()), 8 << 20))
                .onLinks(rule);
    }

    private static Simulation<RaftMessage> of(SimOptions options, int voters, RaftConfig config) {
        return Simulation.of(options, context -> new RaftCore(withVoters(voters, context), config), new RaftCodec())
                .withInvariant(RaftInvariant::new);
    }

    @ParameterizedTest
    @EnumSource
    void everyScheduleKeepsEveryRule(Scope scope) {
        assumeTrue(scope != Scope.FIGURE_8 || DEEP > 0, "only the soak has time for it");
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

    /** In this world, a wiped node campaigns for term 1 again, and a vote from before the loss arrives. */
    @Test
    void aWipedNodeCountsNoVoteForItsEarlierBoot() {
        assertThat(brokenRule(Mix.WIPED.name(), 329)).isEmpty();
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
                        type -> type.matches("io\\.quorate\\.(runtime\\.core|raft)\\..*") && !type.contains(".v1."))
                .loadClass(RaftOneRoundTripTest.class.getName())
                .getDeclaredMethod("brokenRule", String.class, long.class);
        finder.setAccessible(true);
        String where = shortcut.where().name();
        KnownSeeds.Finding found = KnownSeeds.of(RaftOneRoundTripTest.class)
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

    private static ProtocolCore<RaftMessage> far(ProtocolCore<RaftMessage> core, CoreContext context) {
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
                        "the append counts as the leader's vote",
                        Scope.DISKS,
                        CORE,
                        "LeaderView",
                        "node.log().durableIndex()",
                        "node.log().lastIndex()"),
                new Shortcut(
                        "a follower counts its unsynced copy",
                        Scope.DISKS,
                        CORE,
                        "Follower",
                        "Math.min(earlyCommit, log.durableIndex())",
                        "earlyCommit"),
                new Shortcut(
                        "followers learn from each other",
                        Scope.PEERS,
                        CORE,
                        "Follower",
                        "public void onDurable(Effects<RaftMessage> effects) {",
                        """
public void onAppendEntriesReply(NodeId from, AppendEntriesReply reply, Effects<RaftMessage> effects) {
    long both = Math.min(reply.matchIndex(), log.durableIndex());
    if (reply.session() == 0 && log.matches(both, node.term()) && node.configuration().quorum()
            .isReachedBy(id -> id.equals(from) || id.equals(node.self()))) {
        node.commitTo(both, effects);
    }
}
public void onDurable(Effects<RaftMessage> effects) {
    for (NodeId id : node.configuration().membership().voters()) {
        if (leader.isPresent() && !id.equals(leader.get()) && !id.equals(node.self())
                && log.term(log.durableIndex()) == node.term()) {
            effects.send(id, new AppendEntriesReply(node.term(), true, 0, log.durableIndex(), 0, 0, 0, 0, 0));
        }
    }
"""),
                new Shortcut(
                        "an early commit covers an older term",
                        Scope.FIGURE_8,
                        SHARED,
                        "WaitingFollowers",
                        "|| !leader.isSettled() ||",
                        "||"),
                new Shortcut(
                        "a follower's request confirms later reads",
                        Scope.DEPOSED,
                        CORE,
                        "Leader",
                        "boolean isConfirmed = answer == Answer.CONFIRMED;",
                        "boolean isConfirmed = answer == Answer.CONFIRMED; reads.confirmed(isConfirmed ? Long.MAX_VALUE : 0, effects);"));
    }

    /** Loses the fields that release 0.6.0 neither sends nor reads, in some messages. */
    private static final class PartlyOlderCodec implements MessageCodec<RaftMessage> {
        private final RaftCodec codec = new RaftCodec();

        @Override
        public Bytes encode(RaftMessage message) {
            Bytes bytes = codec.encode(message);
            return Math.floorMod(bytes.hashCode(), 3) == 0 ? codec.encode(older(message)) : bytes;
        }

        @Override
        public RaftMessage decode(Bytes bytes) {
            return codec.decode(bytes);
        }

        private static RaftMessage older(RaftMessage message) {
            return switch (message) {
                case AppendEntries append ->
                    new AppendEntries(
                            append.term(),
                            append.prevLogIndex(),
                            append.prevLogTerm(),
                            append.leaderCommit(),
                            append.entries(),
                            append.session(),
                            append.sequence());
                case AppendEntriesReply reply ->
                    new AppendEntriesReply(
                            reply.term(),
                            reply.success(),
                            reply.prevLogIndex(),
                            reply.matchIndex(),
                            reply.conflictIndex(),
                            reply.conflictTerm(),
                            reply.session(),
                            reply.sequence(),
                            reply.promiseMillis(),
                            reply.priority(),
                            0);
                case ReadIndex request -> new ReadIndex(request.term(), request.bootCount(), request.id(), false);
                default -> message;
            };
        }
    }
}
