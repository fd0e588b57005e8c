package io.quorate.testkit.people;

import io.quorate.api.FoundingRule;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.BootTokens;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRandom;
import io.quorate.testkit.sim.SimReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * One world: two sites with the same cluster name and node IDs, their clients, and an operator. First the operator acts
 * among the faults of machines. Then both stop, and each site must recover.
 */
final class PeopleWorld {

    private static final List<Integer> FOUNDERS = List.of(1, 2, 3, 3, 3, 3, 4, 5);

    private static final List<FoundingCheck.Rule> RULES = List.of(
            FoundingCheck.Rule.UNNAMED,
            FoundingCheck.Rule.UNNAMED,
            FoundingCheck.Rule.named(FoundingRule.MAJORITY),
            FoundingCheck.Rule.named(FoundingRule.MANUAL));

    /** The operator destroys data on purpose, and the state machines keep nothing anyway. */
    private static final Set<Fault> LEFT_OUT = Set.of(Fault.BIT_ROT, Fault.AMNESIA, Fault.STATE_LOSS);

    private final Fleet fleet;
    private final Software software;
    private final SimRandom ids;
    private final Saboteur saboteur;
    private final BlindSpots blindSpots = new BlindSpots(this);
    private final List<Site> sites = new ArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final List<Boot> boots = new ArrayList<>();
    private final Map<UUID, NodeReplica> byToken = new HashMap<>();

    /** The folders that each node has had, and the copies made of them. */
    private final Map<Node, List<Folder.Copy>> shelf = new HashMap<>();

    private final SortedMap<String, Integer> counts = new TreeMap<>();

    PeopleWorld(List<PeopleSimulation.Engine> engines, long seed, int traceLines) {
        SimRandom random = new SimRandom(seed).split("people");
        int founders = Lists.any(FOUNDERS, random);
        int perSite = Math.max(3, founders + 1) + 1;
        Set<Fault> faults = EnumSet.copyOf(Fault.usual());
        faults.removeAll(LEFT_OUT);
        SimOptions options =
                SimOptions.DEFAULT.withNodes(2 * perSite, 2 * perSite).withFaults(faults);
        this.fleet = new Fleet(options, seed, traceLines);
        this.software = new Software(engines, random.chance(0.7), random.chance(0.5));
        this.saboteur = new Saboteur(this);
        this.ids = random.split("ids");
        for (String name : List.of("production", "staging")) {
            FoundingCheck.Rule rule = Lists.any(RULES, random);
            Site site = new Site(this, name, Lists.voters(founders), rule);
            sites.add(site);
            for (int i = 0; i < perSite; i++) {
                nodes.add(site.addNode(nodes.size()));
            }
        }
    }

    SimReport run(Duration turmoil, List<Act> acts) {
        SiteOperator operator = new SiteOperator(this, acts);
        fleet.start(nodes);
        operator.start();
        new Clients(this).start();
        fleet.runUntil(() -> false, turmoil);
        operator.stop();
        fleet.stopFaults();
        nodes.forEach(Node::correctAddresses);
        for (Site site : sites) {
            if (!fleet.isBroken()) {
                new Recovery(this, site).check();
            }
            site.nodes().forEach(Node::stop);
        }
        return fleet.report();
    }

    Fleet fleet() {
        return fleet;
    }

    Software software() {
        return software;
    }

    BlindSpots blindSpots() {
        return blindSpots;
    }

    Saboteur saboteur() {
        return saboteur;
    }

    List<Site> sites() {
        return sites;
    }

    Site otherThan(Site site) {
        return sites.get(1 - sites.indexOf(site));
    }

    List<Node> nodes() {
        return nodes;
    }

    UUID newId() {
        return new UUID(ids.nextLong(), ids.nextLong());
    }

    Boot newBoot(Folder folder, NodeId node) {
        Boot boot = folder.open(boots.size(), node, newId());
        boots.add(boot);
        return boot;
    }

    List<Boot> boots() {
        return boots;
    }

    List<Boot> bootsOf(NodeId node) {
        return boots.stream().filter(boot -> boot.node().equals(node)).toList();
    }

    void onStarting(NodeReplica process) {
        byToken.put(BootTokens.of(process.boot().id()), process);
    }

    /** The replica, running or not, that presents a token; empty for the token of a rejoin. */
    Optional<NodeReplica> senderOf(UUID token) {
        return Optional.ofNullable(byToken.get(token));
    }

    void shelve(Node node, Folder.Copy folder) {
        shelfOf(node).add(folder);
    }

    List<Folder.Copy> shelfOf(Node node) {
        return shelf.computeIfAbsent(node, _ -> new ArrayList<>());
    }

    void count(String what) {
        counts.merge(what, 1, Integer::sum);
    }

    SortedMap<String, Integer> counts() {
        return counts;
    }
}
