package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.etcd.EtcdWorlds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.EngineChanges;
import io.quorate.testkit.sim.Fault;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Transactions, watches, leases and compactions of etcd's API against a model, under all faults. */
@Tag("slow")
class EtcdWorldsTest {

    private static final int WORLDS = WorldRange.size("quorate.sim.worlds", 7, 16);
    private static final MistakeSearch SEARCH = new MistakeSearch(
            EtcdWorldsTest.class,
            Path.of("kv/etcd"),
            300,
            List.of("io.quorate.kv.etcd.program.", "io.quorate.kv.etcd.store.", "io.quorate.simulation.etcd."));

    static final List<PlantedMistake> MISTAKES = List.of(
            in("program/Head", "a request without a change takes a revision")
                    .was("if (openEvents > 0) {")
                    .is("if (openEvents >= 0) {"),
            in("program/KeyOperations", "a nested transaction is checked after its first write")
                    .was("check(nested.next());")
                    .is("")
                    .soakOnly(),
            in("program/KeyOperations", "readers see the steps of a long deletion")
                    .was("head.deletion.isPresent() ? head.present() : head.next()")
                    .is("head.next()")
                    .soakOnly(),
            in("program/KeyOperations", "a put leaves its key with the old lease")
                    .was("leases.move(key, previousLease, lease);")
                    .is("leases.move(key, 0, lease);")
                    .soakOnly(),
            in("program/KeyHistory", "an old read goes back only one version")
                    .was("while (former.isPresent()")
                    .is("if (former.isPresent()")
                    .soakOnly(),
            in("program/KeyHistory", "a sweep deletes a key that was created again")
                    .was("KeyRow.decode(row).place().equals(place)")
                    .is("true")
                    .soakOnly(),
            in("program/Sweeper", "a sweep deletes the compacted revision too")
                    .was("Place limit = Place.startOf(head.sweepLimit);")
                    .is("Place limit = Place.after(head.sweepLimit);"),
            in("program/Leases", "a renewal is forgotten")
                    .was("if (deadlineOf(lease) > now) {")
                    .is("if (head.recoveredMillis + 3_000 > now) {"),
            in("program/Leases", "leases have no grace after an outage")
                    .was("head.recoveredMillis = context.timeMillis();")
                    .is("")
                    .soakOnly(),
            in("store/RangeCounts", "counts are reused at another revision")
                    .was("base.with(keys.created(), keys.deleted())")
                    .is("base")
                    .soakOnly(),
            in("store/Routes", "a stale read misses the node's own write")
                    .was("revisions.applied() < revisions.known()")
                    .is("false"),
            in("store/Routes", "a stale read goes back after a crash")
                    .was("!revisions.isConfirmed() ||")
                    .is("")
                    .soakOnly(),
            in("store/Routes", "a stale read refuses a revision that another node has returned")
                    .was("result == Result.Refusal.FUTURE_REVISION")
                    .is("false")
                    .soakOnly(),
            in("store/Revisions", "a node trusts its revisions after a crash")
                    .was("boolean isConfirmed;")
                    .is("boolean isConfirmed = true;")
                    .soakOnly(),
            in("store/ServedStream", "progress ignores a lagging watcher")
                    .was("live == watchers.size()")
                    .is("true"),
            in("store/ServedStream", "progress falls behind an event that was sent")
                    .was("floor = Math.max(floor, watcher.floor);")
                    .is("")
                    .soakOnly(),
            in("store/WatchFeed", "a slow watcher loses the revision that did not fit")
                    .was("watcher.next = unsent;")
                    .is("watcher.next = unsent + 1;"),
            in("store/WatchFeed", "a watcher joins the feed a revision early")
                    .was("waiting.tailMap(fed, false)")
                    .is("waiting.tailMap(fed, true)")
                    .soakOnly(),
            in("store/AppliedEvents", "live watchers miss a run that was left out")
                    .was("begin.getAsLong() != last + 1 ||")
                    .is("last == 0 ||")
                    .soakOnly(),
            in("store/SpanEvents", "a watcher that has caught up gets events twice")
                    .was("chunks(watcher.form, watcher.next, revisions)")
                    .is("chunks(watcher.form, 0, revisions)")
                    .soakOnly());

    @Test
    @Seeded
    void responsesAndWatchesEqualTheModelUnderAllFaults(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> check(seed, EtcdWorlds.FAULTS),
                "a compacted watch",
                "a deletion in steps",
                "a merged entry",
                "a slow watch",
                "an expiry",
                "an outage with leases",
                "progress of a stream");
    }

    private static Set<String> check(long seed, Set<Fault> faults) {
        Set<String> seen = new TreeSet<>();
        EtcdWorlds.simulation(seed, faults, seen).check(seed, 1);
        return seen;
    }

    @Test
    @Seeded
    void responsesAndWatchesEqualTheModelWhileEnginesChange(Seeds seeds) {
        WorldRange.reach(
                seeds,
                Math.max(1, WORLDS / 4),
                seed -> {
                    EngineChanges changes = EngineChangeWorlds.changes(seed);
                    EtcdWorlds.on(EngineChangeWorlds.of(seed, changes), seed, EtcdWorlds.FAULTS, new TreeSet<>())
                            .check(seed, 1);
                    return changes.counts().keySet();
                },
                "changed");
    }

    @Test
    void worldDependsOnItsSeedAlone() {
        assertThat(hashOfWorld(1)).isEqualTo(hashOfWorld(1));
    }

    private static long hashOfWorld(long seed) {
        return EtcdWorlds.simulation(seed, EtcdWorlds.FAULTS, new TreeSet<>())
                .run(seed)
                .hash();
    }

    @Test
    @Seeded
    void noRequestFailsWithoutFaults(Seeds seeds) {
        Set<String> seen = WorldRange.reach(
                seeds, WorldRange.IS_SOAK ? 2 : 1, seed -> check(seed, EnumSet.noneOf(Fault.class)), "an expiry");
        assertThat(seen).doesNotContain("an unavailable store");
    }

    @ParameterizedTest
    @FieldSource("MISTAKES")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, EtcdWorlds.class);
    }
}
