package io.quorate.server.placement.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PlacementTest {

    private static final int SEEDS = 400;
    private static final long MIB = 1 << 20;

    private static Site open(int node, String zone) {
        return new Site(NodeId.of(node), zone, Site.State.OPEN, Long.MAX_VALUE, 1_000);
    }

    private static List<Site> open(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(node -> open(node, "")).toList();
    }

    private static List<NodeId> ids(int... nodes) {
        return IntStream.of(nodes).mapToObj(NodeId::of).toList();
    }

    private static PlacedGroup group(int number, long bytes, List<NodeId> nodes) {
        return new PlacedGroup(number, bytes, 1, nodes, Set.of(), false);
    }

    /** Groups as they are placed while they are empty, with the sizes that they grow to. */
    private static List<PlacedGroup> grown(List<Site> sites, long... sizes) {
        List<PlacedGroup> groups = new ArrayList<>();
        for (int number = 0; number < sizes.length; number++) {
            groups.add(group(number, 0, List.of()));
            groups.set(number, group(number, 0, Placement.resize(sites, groups, number, 3)));
        }
        return groups.stream()
                .map(each -> group(each.group(), sizes[each.group()], each.nodes()))
                .toList();
    }

    private static List<PlacedGroup> rebalanced(List<Site> sites, List<PlacedGroup> groups) {
        Map<Integer, List<NodeId>> moved = Placement.rebalance(sites, groups);
        return groups.stream()
                .map(each -> {
                    List<NodeId> nodes = moved.getOrDefault(each.group(), each.nodes());
                    return new PlacedGroup(
                            each.group(),
                            each.bytes(),
                            1,
                            nodes,
                            each.joining().stream().filter(nodes::contains).collect(Collectors.toSet()),
                            each.isFixed());
                })
                .toList();
    }

    private static List<PlacedGroup> at(Site site, List<PlacedGroup> groups) {
        return groups.stream()
                .filter(each -> each.nodes().contains(site.node()))
                .toList();
    }

    private static List<PlacedGroup> gained(Site site, List<PlacedGroup> before, List<PlacedGroup> after) {
        return at(site, after).stream()
                .filter(each -> !before.get(each.group()).nodes().contains(site.node()))
                .toList();
    }

    private static long bytes(List<PlacedGroup> groups) {
        return groups.stream().mapToLong(PlacedGroup::bytes).sum();
    }

    private static long zones(List<Site> sites, List<NodeId> nodes) {
        return sites.stream()
                .filter(site -> nodes.contains(site.node()))
                .map(Site::zone)
                .distinct()
                .count();
    }

    private static List<Site> anySites(Random random) {
        return IntStream.rangeClosed(1, 5 + random.nextInt(5))
                .mapToObj(node -> new Site(
                        NodeId.of(node),
                        "z" + random.nextInt(4),
                        random.nextInt(3) > 0
                                ? Site.State.OPEN
                                : List.of(Site.State.values()).get(random.nextInt(4)),
                        random.nextInt(4) > 0 ? Long.MAX_VALUE : random.nextInt(500) * MIB,
                        3 + random.nextInt(40)))
                .toList();
    }

    /** Some are on a node that is no longer a site. */
    private static List<PlacedGroup> anyGroups(Random random, int sites) {
        List<NodeId> nodes = new ArrayList<>(
                ids(IntStream.rangeClosed(1, sites + random.nextInt(2)).toArray()));
        return IntStream.range(0, random.nextInt(25))
                .mapToObj(number -> {
                    Collections.shuffle(nodes, random);
                    return new PlacedGroup(
                            number,
                            1L << random.nextInt(32),
                            1,
                            nodes.subList(0, 1 + 2 * random.nextInt(3)),
                            random.nextInt(5) > 0 ? Set.of() : Set.of(nodes.get(0)),
                            random.nextInt(10) == 0);
                })
                .toList();
    }

    @Test
    void anyPlanKeepsTheRulesAndLeavesNothingForASecond() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Site> sites = anySites(random);
            List<PlacedGroup> before = anyGroups(random, sites.size());
            List<PlacedGroup> after = rebalanced(sites, before);
            String name = "seed " + seed;
            List<Site> filled = new ArrayList<>();
            for (Site site : sites) {
                List<PlacedGroup> gained = gained(site, before, after);
                if (!gained.isEmpty()) {
                    assertThat(site.state()).as(name).isEqualTo(Site.State.OPEN);
                    assertThat(bytes(gained)).as(name).isLessThanOrEqualTo(site.freeBytes());
                    assertThat(at(site, after)).as(name).hasSizeLessThanOrEqualTo((int) site.heapBytes());
                }
                filled.add(new Site(
                        site.node(), site.zone(), site.state(), site.freeBytes() - bytes(gained), site.heapBytes()));
            }
            before.forEach(
                    old -> checkGroup(name, sites, old, after.get(old.group()).nodes()));
            assertThat(Placement.rebalance(filled, after)).as(name).isEmpty();
        }
    }

    private static void checkGroup(String name, List<Site> sites, PlacedGroup old, List<NodeId> nodes) {
        assertThat(nodes).as(name).doesNotHaveDuplicates().hasSameSizeAs(old.nodes());
        List<Site> mayKeep = sites.stream()
                .filter(site -> old.nodes().contains(site.node()) && site.state() != Site.State.DRAINED)
                .filter(site ->
                        site.state() == Site.State.OPEN || !old.joining().contains(site.node()))
                .toList();
        assertThat(zones(sites, nodes)).as(name).isGreaterThanOrEqualTo(zones(mayKeep, old.nodes()));
        mayKeep.stream()
                .filter(site -> old.isFixed() || site.state() == Site.State.DOWN)
                .forEach(site -> assertThat(nodes).as(name).contains(site.node()));
        if (old.isFixed()) {
            assertThat(nodes).as(name).isEqualTo(old.nodes());
        }
    }

    @Test
    void eachNodeEndsWithAboutItsShareAlsoWithVeryUnequalSizes() {
        for (int seed = 0; seed < SEEDS; seed++) {
            long[] sizes = new Random(seed)
                    .doubles(12)
                    .mapToLong(power -> (long) (Math.pow(1_000, power) * MIB))
                    .toArray();
            List<PlacedGroup> groups = rebalanced(open(6), grown(open(5), sizes));
            checkShares(seed, open(6), groups);
            checkShares(seed, open(6).subList(1, 6), rebalanced(open(6).subList(1, 6), groups));
        }
    }

    /** Groups cannot be divided, so the measure is what placing them from scratch, the largest first, achieves. */
    private static void checkShares(int seed, List<Site> sites, List<PlacedGroup> groups) {
        long[] loads = new long[sites.size()];
        for (PlacedGroup group : groups.stream()
                .sorted(Comparator.comparingLong(each -> -each.bytes()))
                .toList()) {
            IntStream.range(0, 3).forEach(least -> loads[least] += group.bytes());
            Arrays.sort(loads);
        }
        assertThat(sites.stream().mapToInt(site -> at(site, groups).size()).sum())
                .isEqualTo(3 * groups.size());
        sites.forEach(site ->
                assertThat(bytes(at(site, groups))).as("seed %d", seed).isLessThan(loads[loads.length - 1] * 5 / 4));
    }

    @Test
    void aNewNodeGetsItsCountOfEmptyGroupsAndNothingElseMoves() {
        List<PlacedGroup> before = grown(open(5), new long[12]);
        assertThat(Placement.rebalance(open(5), before)).isEmpty();
        List<PlacedGroup> after = rebalanced(open(6), before);
        assertThat(open(6)).extracting(site -> at(site, after).size()).containsOnly(6);
        assertThat(open(5)).allMatch(site -> gained(site, before, after).isEmpty());
    }

    @Test
    void sizesThatChangeALittleCauseNoFurtherMoves() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<PlacedGroup> later =
                    rebalanced(
                                    open(6),
                                    grown(
                                            open(5),
                                            random.longs(12, MIB, 100 * MIB).toArray()))
                            .stream()
                            .map(each -> group(
                                    each.group(), each.bytes() + random.nextLong(each.bytes() / 100), each.nodes()))
                            .toList();
            assertThat(Placement.rebalance(open(6), later)).as("seed %d", seed).isEmpty();
        }
    }

    @Test
    void zonesComeBeforeSizes() {
        List<Site> sites = List.of(open(1, "a"), open(2, "a"), open(3, "b"), open(4, "c"), open(5, "a"));
        PlacedGroup heavy = group(0, 1_000 * MIB, ids(4));
        assertThat(Placement.resize(sites, List.of(heavy, group(1, 0, ids())), 1, 3))
                .isEqualTo(ids(1, 3, 4));
        assertThat(Placement.rebalance(sites, List.of(heavy, group(1, 0, ids(1, 2, 3))))
                        .get(1))
                .containsAll(ids(3, 4));
        assertThat(Placement.resize(sites, List.of(heavy, group(1, 0, ids(1, 2, 3, 4, 5))), 1, 3))
                .containsAll(ids(3, 4));
    }

    @Test
    void aNodeThatIsDownLosesOnlyTheReplicasThatItWasJoining() {
        List<Site> sites = new ArrayList<>(open(3));
        sites.add(new Site(NodeId.of(4), "", Site.State.DOWN, 0, 0));
        PlacedGroup moving = new PlacedGroup(1, MIB, 1, ids(2, 3, 4), Set.of(NodeId.of(4)), false);
        assertThat(Placement.rebalance(sites, List.of(group(0, MIB, ids(2, 3, 4)), moving)))
                .isEqualTo(Map.of(1, ids(1, 2, 3)));
        assertThat(Placement.resize(sites, List.of(group(0, MIB, ids(2, 3, 4))), 0, 1))
                .doesNotContain(NodeId.of(4));
    }

    @Test
    void aGroupGoesOnlyWhereTheHeapOfAllFits() {
        List<Site> sites = List.of(
                new Site(NodeId.of(1), "", Site.State.OPEN, Long.MAX_VALUE, 9),
                new Site(NodeId.of(2), "", Site.State.OPEN, Long.MAX_VALUE, 10));
        List<PlacedGroup> groups = List.of(
                new PlacedGroup(1, 0, 6, ids(1, 2), Set.of(), false), new PlacedGroup(2, 0, 4, ids(), Set.of(), false));

        assertThat(Placement.resize(sites, groups, 2, 2)).isEqualTo(ids(2));
    }
}
