package io.quorate.testkit.people;

import io.quorate.api.EngineProvider;
import io.quorate.api.FoundingRule;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.testkit.sim.Fleet;
import io.quorate.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A person who does right and wrong things to both sites, at any moment and in any order. Each world has some of the
 * acts, so that rare combinations of a few occur often.
 */
final class SiteOperator {

    private static final long MILLI = 1_000_000;

    private final PeopleWorld world;
    private final Fleet fleet;
    private final SimRandom random;
    private final List<Act> acts = new ArrayList<>();
    private final long meanIntervalNanos;
    private final List<Tally.Backup> backups = new ArrayList<>();
    private final Map<Site, Procedure> procedures = new LinkedHashMap<>();

    SiteOperator(PeopleWorld world, List<Act> allowed) {
        this.world = world;
        this.fleet = world.fleet();
        this.random = fleet.random("operator");
        double share = (1 + random.below(8)) / (double) allowed.size();
        allowed.stream().filter(act -> random.chance(share)).forEach(acts::add);
        acts.add(Lists.any(allowed, random));
        this.meanIntervalNanos = random.between(150 * MILLI, 1_200 * MILLI);
    }

    /** Starts the founders in any order, and begins to act during their founding or after it. */
    void start() {
        fleet.log("the operator's acts are " + acts);
        for (Site site : world.sites()) {
            for (Node node : site.founderNodes()) {
                later(random.chance(0.15) ? 5_000 * MILLI : 50 * MILLI, node::start);
            }
            world.software().all().stream()
                    .skip(1)
                    .forEach(next -> later(
                            1_000 * MILLI,
                            () -> changeEngine(site, next.provider().name())));
            if (site.rule() == FoundingRule.MANUAL) {
                fleet.after(500 * MILLI, () -> requestFirstFounding(site));
            }
        }
        fleet.after(random.chance(0.4) ? 0 : 2_000 * MILLI, this::act);
        keepCopies();
    }

    /** Gives up what is not finished. */
    void stop() {
        procedures.values().forEach(Procedure::abandon);
    }

    private void requestFirstFounding(Site site) {
        site.running().stream().findFirst().ifPresent(NodeReplica::requestFounding);
    }

    /** Does something after a random time with this mean, unless the faults have stopped. */
    private void later(long meanNanos, Runnable task) {
        fleet.after(random.exponential(meanNanos), () -> {
            if (!fleet.haveFaultsStopped()) {
                task.run();
            }
        });
    }

    /** Most mistakes are noticed after a while. */
    private void mayUndo(String what, Runnable undo) {
        if (random.chance(0.7)) {
            later(2_000 * MILLI, () -> {
                fleet.log("the operator corrects " + what);
                undo.run();
            });
        }
    }

    private void act() {
        Act act = Lists.any(acts, random);
        Node node = Lists.any(Lists.any(world.sites(), random).nodesInUse(), random);
        node.log("meets the operator: " + act);
        world.count(act.name());
        perform(act, node);
        later(meanIntervalNanos, this::act);
    }

    private void perform(Act act, Node node) {
        switch (act) {
            case STOP -> stopForAWhile(node);
            case WIPE -> wipe(node);
            case WIPE_SEVERAL -> someOf(node.site()).forEach(this::wipe);
            case ROLL_BACK -> rollBack(node);
            case ROLL_BACK_SEVERAL -> someOf(node.site()).forEach(this::rollBack);
            case COPY_FOLDER -> copyFolder(node);
            case SWAP_FOLDERS -> swapFolders(node);
            case CLONE_CLUSTER -> cloneCluster(node);
            case SWAP_ADDRESSES -> swapAddresses(node);
            case MOVE_TO_OTHER_CLUSTER -> moveToOtherCluster(node);
            case MISDIRECT -> misdirect(node);
            case EDIT_LISTS -> editLists(node);
            case EDIT_SETTINGS -> editSettings(node);
            case EDIT_QUORUMS -> editQuorums(node);
            case RESTORE_BACKUP -> restoreBackup(node);
            case REQUEST_FOUNDING -> node.running().ifPresent(NodeReplica::requestFounding);
            case ADD -> add(node);
            case REMOVE -> remove(node);
            case REPLACE -> replace(node);
        }
    }

    private List<Node> someOf(Site site) {
        double share = random.between(0.4, 1.2);
        return site.nodesInUse().stream().filter(node -> random.chance(share)).toList();
    }

    // ---- processes and folders ----

    private void stopForAWhile(Node node) {
        if (node.isWanted()) {
            node.stop();
            later(3_000 * MILLI, node::start);
        }
    }

    /** Copies the folders of running and of stopped nodes, and takes backups. */
    private void keepCopies() {
        Node node = Lists.any(Lists.any(world.sites(), random).nodesInUse(), random);
        node.running()
                .map(process -> process.tally().backup())
                .filter(backup -> backup.count() > 0)
                .ifPresent(backups::add);
        if (random.chance(0.4)) {
            node.endProcess();
        }
        node.log("has its folder copied");
        world.shelve(node, node.copyFolder());
        later(500 * MILLI, this::keepCopies);
    }

    private void put(Node node, Folder.Copy folder, String what) {
        node.log("gets " + what);
        Folder.Copy former = node.exchangeFolder(folder);
        world.shelve(node, former);
        if (random.chance(0.4)) {
            mayUndo("the folder of " + node, () -> world.shelve(node, node.exchangeFolder(former)));
        }
    }

    private void wipe(Node node) {
        put(node, Folder.Copy.empty(), "an empty folder");
    }

    private void rollBack(Node node) {
        List<Folder.Copy> copies = world.shelfOf(node);
        if (!copies.isEmpty()) {
            put(node, Lists.any(copies, random), "an old copy of its folder");
        }
    }

    /** Mostly the node's twin, whose folder has the right ID. */
    private Node otherThan(Node node) {
        Node any = Lists.any(node.site().nodesInUse(), random);
        return random.chance(0.8) || any == node ? node.twin() : any;
    }

    private void copyFolder(Node from) {
        if (random.chance(0.5)) {
            from.endProcess();
        }
        put(otherThan(from), from.copyFolder(), "a copy of the folder of " + from);
    }

    private void swapFolders(Node one) {
        Node other = otherThan(one);
        Runnable swap = () -> {
            one.log("swaps folders with " + other);
            one.endProcess();
            one.exchangeFolder(other.exchangeFolder(one.copyFolder()));
        };
        swap.run();
        mayUndo("the swap", swap);
    }

    private void cloneCluster(Node any) {
        List<Node> nodes = any.site().nodesInUse();
        Lineage lineage = any.folder().lineage();
        boolean isWhole = world.nodes().stream()
                .filter(node -> node.folder().lineage() == lineage)
                .allMatch(node -> nodes.contains(node) && node.isIntact());
        boolean isCloned = lineage.isCloneOf(any.twin().folder().lineage());
        if (!isWhole || !lineage.hasDecided() || (isCloned && random.chance(0.8))) {
            return;
        }
        world.count("clones");
        Lineage clone = lineage.cloned();
        boolean restarts = random.chance(0.7);
        for (Node node : nodes) {
            Node twin = node.twin();
            twin.stop();
            twin.configure(node.config());
            if (node.folder().lineage() == lineage) {
                twin.exchangeFolder(new Folder.Copy(
                        node.folder().copyInto(clone), node.disk().image()));
                twin.start();
            }
            if (restarts) {
                node.endProcess();
            }
        }
    }

    private void restoreBackup(Node any) {
        if (backups.isEmpty() || !world.software().isServer()) {
            return;
        }
        Site site = any.site();
        Tally.Backup meant = Lists.any(backups, random);
        List<Node> nodes = random.chance(0.5) ? site.nodesInUse() : someOf(site);
        for (Node node : nodes) {
            Tally.Backup backup = random.chance(0.7) ? meant : Lists.any(backups, random);
            node.configure(site.config(node.id(), site.founders()));
            if (site.founderNodes().contains(node) && random.chance(0.85)) {
                world.count("restored folders");
                put(node, new Tools(world).restored(node, backup), "the backup " + backup.count());
            } else {
                wipe(node);
            }
        }
    }

    // ---- addresses ----

    private void redirect(String what, Runnable toggle) {
        toggle.run();
        mayUndo(what, toggle);
    }

    private void swapAddresses(Node node) {
        redirect("the address of " + node, () -> world.nodes().forEach(each -> each.redirect(node.id())));
    }

    private void moveToOtherCluster(Node node) {
        redirect("the place of " + node, () -> {
            for (Node each : world.nodes()) {
                each.redirect(node.id());
                if (each.site() == node.site()) {
                    node.redirect(each.id());
                    node.twin().redirect(each.id());
                }
            }
        });
    }

    private void misdirect(Node node) {
        NodeId peer = Lists.any(node.site().nodesInUse(), random).id();
        redirect("the address of node " + peer + " at " + node, () -> node.redirect(peer));
    }

    // ---- configs ----

    private void edit(List<Node> nodes, Function<Node, Config> edit) {
        for (Node node : nodes) {
            node.configure(edit.apply(node));
            if (random.chance(0.7)) {
                node.start();
            }
        }
        mayUndo("the configs of " + nodes, () -> nodes.forEach(SiteOperator::correctConfig));
    }

    private static void correctConfig(Node node) {
        node.configure(node.site().config(node.id(), node.site().members()));
    }

    private void editLists(Node any) {
        Site site = any.site();
        List<Member> list = List.of();
        for (Node node : random.chance(0.25) ? List.of(any) : someOf(site)) {
            boolean learns = random.chance(0.1);
            list = Lists.with(list, node.id(), learns ? Member.Role.LEARNER : Member.Role.VOTER);
        }
        List<Member> edited = Lists.with(list, any.id(), Member.Role.VOTER);
        edit(someOf(site), node -> node.config().withList(node.id(), edited));
    }

    private void editSettings(Node any) {
        EngineProvider engine = world.software().provider();
        edit(someOf(any.site()), node -> node.config().withOtherSettings(engine, random));
    }

    private void editQuorums(Node any) {
        EngineProvider engine = world.software().provider();
        edit(List.of(any), node -> node.config().withOtherQuorums(engine, node.id(), random));
    }

    // ---- members ----

    private void add(Node any) {
        Member.Role listedAs = random.chance(0.5) ? Member.Role.VOTER : Member.Role.LEARNER;
        begin(any, false, (node, lineage) -> Procedure.add(world, node, lineage, listedAs));
    }

    private void remove(Node any) {
        begin(any, true, (node, lineage) -> Procedure.remove(world, node, lineage));
    }

    private void replace(Node any) {
        begin(any, true, (node, lineage) -> Procedure.replace(world, node, lineage));
    }

    // ---- engines ----

    /** Asks for an engine until the site has it. */
    private void changeEngine(Site site, String engine) {
        for (NodeReplica leader : site.leaders()) {
            if (!leader.hasChangedEngine()) {
                leader.run(() -> leader.generations()
                        .changeEngine(EngineChange.to(engine).from(0)));
            }
        }
        later(500 * MILLI, () -> changeEngine(site, engine));
    }

    /** Begins a procedure for a member, or for another node, and gives up the one before. */
    private void begin(Node any, boolean isMember, BiFunction<Node, Lineage, Procedure> procedure) {
        Site site = any.site();
        Procedure last = procedures.get(site);
        if (site.leaders().isEmpty() || (last != null && !last.isDone() && random.chance(0.7))) {
            return;
        }
        NodeReplica leader = Lists.any(site.leaders(), random);
        Membership members = leader.engine().status().membership();
        List<Node> nodes = site.nodesInUse().stream()
                .filter(node -> members.contains(node.id()) == isMember)
                .toList();
        if (!nodes.isEmpty()) {
            if (last != null) {
                last.abandon();
            }
            procedures.put(site, procedure.apply(Lists.any(nodes, random), leader.lineage()));
        }
    }
}
