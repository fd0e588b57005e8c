package io.quorate.simulation.groups;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.ReplacementStatus;
import io.quorate.api.ReplacementStatus.Reason;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A world in which a node with many groups is lost, and a new one replaces it while faults last. In half of the worlds,
 * the new node has the lost one's address. They are the last two processes.
 */
public final class ReplacementWorld implements SimServer {
    /** The lost node votes in the first two, and learns in the others. Each pair has both engines. */
    static final List<Integer> REPLACEABLE = List.of(0, 1, 2, 3);

    private static final int WITHOUT_QUORUM = 4;
    private static final int WITHOUT_LOST_NODE = 5;
    private static final int UNKNOWN = 6;
    private static final Map<Integer, Reason> FAILING = Map.of(
            WITHOUT_QUORUM, Reason.NO_QUORUM,
            WITHOUT_LOST_NODE, Reason.NOT_A_MEMBER,
            UNKNOWN, Reason.UNKNOWN_GROUP);

    static final Set<Integer> GROUPS = new TreeSet<>(List.of(0, 1, 2, 3, 4, 5, 6));

    /** The loss of a second disk would leave no quorum. */
    private static final SimOptions OPTIONS = SimOptions.DEFAULT
            .withNodes(4, 5)
            .withOperationsPerSecond(1)
            .withTurmoil(Duration.ofSeconds(9))
            .withFaults(
                    EnumSet.complementOf(EnumSet.of(Fault.BIT_ROT, Fault.AMNESIA, Fault.DISGUISE, Fault.SLOW_DISK)));

    final long lossMillis;
    private final boolean sharesAddress;
    private final Map<NodeId, ReplacementApplication> running = new TreeMap<>();
    private final Map<Integer, Ledger> ledgers = new TreeMap<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    /** The groups in which some replica has taken the new node for a voter. */
    private final Set<Integer> promoted = new TreeSet<>();

    private List<Member> nodes = List.of();
    boolean isLost;

    private ReplacementWorld(long seed) {
        this.sharesAddress = seed % 2 == 0;
        this.lossMillis = new SimRandom(seed).split("loss").between(500, 2_500);
    }

    /** Runs a world, and returns the rule that it breaks. */
    public static Optional<String> brokenRule(long seed) {
        return run(seed, 0).report().failure();
    }

    /** Runs a world, and keeps the last lines of its trace. */
    public static GroupWorlds.Run run(long seed, int traceLines) {
        ReplacementWorld world = new ReplacementWorld(seed);
        return new GroupWorlds.Run(GroupWorlds.trace(world, OPTIONS, seed, traceLines), world.counts);
    }

    @Override
    public Instance boot(SimHost host) {
        nodes = host.nodes();
        GROUPS.forEach(group -> ledgers.putIfAbsent(group, new Ledger("group " + group, host::fail)));
        ReplacementApplication application = new ReplacementApplication(this, host);
        running.put(host.id(), application);
        return application;
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    Ledger ledger(int group) {
        return ledgers.get(group);
    }

    Member lost() {
        return nodes.get(nodes.size() - 2);
    }

    Member successor() {
        Member last = nodes.get(nodes.size() - 1);
        return sharesAddress ? Member.voter(last.id(), lost().address()) : last;
    }

    /** The nodes that stay, and one more. */
    List<Member> survivorsAnd(Member other) {
        List<Member> all = new ArrayList<>(nodes.subList(0, nodes.size() - 2));
        all.add(other);
        return all;
    }

    List<Member> founders(int group) {
        return switch (group) {
            case WITHOUT_QUORUM -> List.of(nodes.get(0), lost());
            case WITHOUT_LOST_NODE -> nodes.subList(0, 2);
            case UNKNOWN -> List.of();
            default -> survivorsAnd(inRole(lost(), group));
        };
    }

    /** The members that a replaceable group has in the end. */
    List<Member> replaced(int group) {
        return survivorsAnd(inRole(successor(), group));
    }

    private static Member inRole(Member node, int group) {
        return new Member(
                node.id(), node.address(), node.clientAddress(), group < 2 ? Member.Role.VOTER : Member.Role.LEARNER);
    }

    Optional<ReplacementApplication> leader(int group) {
        return running.values().stream().filter(node -> node.leads(group)).findFirst();
    }

    /** The rule that these members of a replaceable group break. */
    Optional<String> problem(int group, Membership members) {
        Membership first = Membership.initial(founders(group));
        if (members.voters().contains(successor().id())) {
            promoted.add(group);
            return Optional.of("a voter replaces a learner")
                    .filter(rule -> first.learners().contains(lost().id()));
        }
        return Optional.of("the lost node has left before the new one could take its place")
                .filter(rule -> !sharesAddress
                        && (members.voters().size() < first.voters().size()
                                || members.members().size() < first.members().size()));
    }

    boolean isPromoted(int group) {
        return promoted.contains(group);
    }

    static boolean isExpected(ReplacementStatus result) {
        Map<Integer, Reason> reasons = new TreeMap<>();
        result.failed().forEach((group, failure) -> reasons.put(group, failure.reason()));
        return reasons.equals(FAILING) && result.done() == REPLACEABLE.size();
    }

    @Override
    public Optional<String> pendingGoal() {
        return running.values().stream()
                .flatMap(node -> node.pendingGoal().stream())
                .findFirst();
    }

    /** The cluster of the simulation only brings the faults, so its state is empty. */
    @Override
    public StateMachine newMachine() {
        return new Ledger("", rule -> {}).newState(() -> false);
    }

    @Override
    public boolean hasCanonicalSnapshots() {
        return false;
    }

    @Override
    public Bytes command(SimRandom unused, long nowMillis) {
        return Bytes.EMPTY;
    }

    @Override
    public Optional<String> decided(Bytes command, Bytes result) {
        return Optional.empty();
    }
}
