package io.quorate.simulation.groups;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.runtime.node.GroupNode;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.SimHost;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimServer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A world whose nodes each run a real {@link GroupNode}. While faults last, its groups are moved, and removed and added
 * again. Afterwards they must come to rest without being asked, and then serve a write on each replica.
 */
final class GroupWorld implements SimServer {
    static final List<Integer> GROUPS = List.of(0, 1, 2, 3, ReplicaNode.GROUP_MAX);
    static final List<String> ENGINES = List.of("raft", "paxos");

    private static final int REPLICAS = 3;
    private static final long CHANGE_MILLIS = 700;

    private final SimRandom random;
    private final Map<Integer, GroupPlan> plans = new TreeMap<>();
    private final Map<NodeId, NodeApplication> running = new TreeMap<>();

    /** The life of each group that a node may store. Like the plans, this survives crashes. */
    private final Map<NodeId, Map<Integer, GroupPlan>> stored = new TreeMap<>();

    private final List<LedgerPositions> lives = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private final boolean hasLeases;
    private final boolean mixesReleases;

    /** Whether each node's last process has behaved like one of 0.6.0. */
    private final Map<NodeId, Boolean> wasOld = new TreeMap<>();

    private long nextChangeMillis = CHANGE_MILLIS;
    private boolean isAsking;

    GroupWorld(long seed) {
        this.random = new SimRandom(seed).split("groups");
        this.hasLeases = seed % 2 == 0;
        this.mixesReleases = seed % 3 == 0;
    }

    boolean hasLeases() {
        return hasLeases;
    }

    /** Whether some processes behave like those of 0.6.0, which answer no rollcall. */
    boolean mixesReleases() {
        return mixesReleases;
    }

    /** Draws whether a node's next process behaves like one of 0.6.0. */
    NodeTransport.Version drawVersion(NodeId node) {
        boolean isOld = mixesReleases && random.chance(0.4);
        Boolean before = wasOld.put(node, isOld);
        if (before != null && before != isOld) {
            count(isOld ? "rollbacks" : "upgrades");
        }
        return isOld ? NodeTransport.Version.OF_0_6_0 : NodeTransport.Version.CURRENT;
    }

    /** How often something has happened, by its name. */
    Map<String, Integer> counts() {
        return counts;
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    Collection<GroupPlan> plans() {
        return List.copyOf(plans.values());
    }

    /** Whether the groups have come to rest, so that each replica is asked for a last write. */
    boolean isAsking() {
        return isAsking;
    }

    @Override
    public Instance boot(SimHost host) {
        GROUPS.forEach(number -> plans.computeIfAbsent(number, absent -> newLife(number, drawMembers(host), host)));
        isAsking = false;
        NodeApplication application =
                new NodeApplication(this, host, stored.computeIfAbsent(host.id(), id -> new TreeMap<>()));
        running.put(host.id(), application);
        return application;
    }

    private List<Member> drawMembers(SimHost host) {
        List<Member> members = new ArrayList<>(host.nodes());
        while (members.size() > REPLICAS) {
            members.remove(random.below(members.size()));
        }
        return members;
    }

    private GroupPlan newLife(int number, List<Member> founders, SimHost host) {
        count("lives");
        String name = "group " + number + " in life " + counts.get("lives");
        Ledger ledger = new Ledger(name, host::fail);
        LedgerPositions positions = new LedgerPositions(ledger, host::fail, this::count);
        lives.add(positions);
        return new GroupPlan(number, ENGINES.get(number % ENGINES.size()), founders, ledger, positions);
    }

    /** The positions of any life of any group. */
    LedgerPositions anyPositions(SimRandom drawn) {
        return lives.get(drawn.below(lives.size()));
    }

    /** Plans the next change, if one is due. */
    void advance(SimHost host) {
        if (host.haveFaultsStopped() || host.worldMillis() < nextChangeMillis) {
            return;
        }
        nextChangeMillis = host.worldMillis() + random.exponential(CHANGE_MILLIS);
        // Group 0 is left alone, to grow old.
        GroupPlan plan = plans.get(GROUPS.get(1 + random.below(GROUPS.size() - 1)));
        if (plan.move != null || plan.added.size() < plan.founders.size()) {
            return;
        }
        Member to = host.nodes().get(random.below(host.nodes().size()));
        boolean mayGetLost =
                to.id().value() == host.nodes().size() && (host.has(Fault.BIT_ROT) || host.has(Fault.AMNESIA));
        if (!plan.isVoter(to.id()) && !mayGetLost) {
            plan.move =
                    new GroupPlan.Move(plan.members.get(random.below(REPLICAS)).id(), to.id());
        } else if (random.chance(0.5)) {
            plans.put(plan.number, newLife(plan.number, random.chance(0.7) ? plan.founders : drawMembers(host), host));
        }
    }

    /** Whether a node runs, and believes that it leads a group. */
    boolean leads(NodeId node, int group) {
        return running.containsKey(node) && running.get(node).leads(group);
    }

    @Override
    public Optional<String> pendingGoal() {
        Optional<String> goal = running.values().stream()
                .flatMap(node -> node.pendingGoal().stream())
                .reduce((one, other) -> one + "; " + other);
        if (goal.isEmpty() && !isAsking) {
            isAsking = true;
            return pendingGoal();
        }
        return goal;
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
