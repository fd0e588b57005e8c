package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.resp.RespWorlds;
import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimStats;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Redis commands behave like their model under all faults, and the model finds mistakes. */
@Tag("slow")
class RespWorldsTest {

    private static final int WORLDS = WorldRange.size("quorate.sim.worlds", 10, 16);

    /** A search ends with the first world that shows what it is for. */
    private static final int SEARCHED_WORLDS = 300;

    private static final String THREE_LEVELS = "a tree of three levels";

    /** In this world, the leader corrects the time while an entry of a stream is pending. */
    private static final long SEED_OF_A_CORRECTED_TIME = 99;

    private static final List<String> ABOVE_THE_SERVER =
            List.of("io.quorate.kv.resp.", "io.quorate.kv.protocol.batch.", "io.quorate.simulation.");
    private static final List<String> ABOVE_THE_STATE =
            List.of("io.quorate.kv.", "io.quorate.admin.", "io.quorate.server.", "io.quorate.simulation.");

    private static final String RESP = "kv/resp/";
    private static final String CALLS = "kv/protocol/batch/";
    private static final String STATE = "kv/state/";

    static final List<PlantedMistake> IN_THE_PROGRAM = List.of(
            in(RESP + "program/data/Tree", "a merged page keeps its old count")
                    .was("parent.setCount(cell, left.total());")
                    .is("")
                    .soakOnly(),
            in(RESP + "program/data/Tree", "a merged page stays in the store")
                    .was("pages.delete(id, parent.child(cell + 1));")
                    .is(""),
            in(RESP + "program/data/Page", "a split inner page gives its parent a wrong bound")
                    .was("if (!isLeaf()) { return first; }")
                    .is("if (!isLeaf()) { return next.key(1); }")
                    .soakOnly(),
            in(RESP + "program/data/PageStore", "the pages of an expired key are not swept")
                    .was("schedule(deadline, tree, key(PAGE, tree, 0).concat(owner));")
                    .is("")
                    .soakOnly(),
            in(RESP + "program/data/PageStore", "a key is swept at a deadline that it no longer has")
                    .was("rows.delete(key(SWEEP, deadline, tree));")
                    .is("")
                    .soakOnly(),
            in(RESP + "program/data/PageStore", "a flush sweeps the keys that are created after it")
                    .was("rows.put(flushIdKey(table), encode(id));")
                    .is("")
                    .soakOnly(),
            in(RESP + "program/data/PageStore", "a sweep ends after its first step")
                    .was("key -> rows.put(sweep, key)")
                    .is("key -> rows.delete(sweep)")
                    .soakOnly(),
            in(RESP + "program/data/Database", "a write to a collection clears its deadline")
                    .was("root, old == null ? Keyspace.NEVER : old.deadline()")
                    .is("root, Keyspace.NEVER")
                    .soakOnly(),
            in(RESP + "program/data/Database", "a new list wakes no client")
                    .was("return type == Type.LIST ||")
                    .is("return"),
            in(RESP + "program/string/StringCommands", "GETDEL keeps the key")
                    .was("writeTo(reply); db.deleteAndAnnounce(request.get(1));")
                    .is("writeTo(reply);"),
            in(RESP + "program/hash/Hash", "a hash without fields keeps its key")
                    .was("if (existed && tree.size() == 1) {")
                    .is("if (existed && tree.size() == 0) {")
                    .soakOnly(),
            in(RESP + "program/list/ListCommands", "LINSERT AFTER inserts before")
                    .was("list.insert(pivot + offset,")
                    .is("list.insert(pivot,")
                    .soakOnly(),
            in(RESP + "program/set/SetCommands", "an empty result of a set keeps the old target")
                    .was("db.replace(key, Type.SET, result);")
                    .is("if (!result.isEmpty()) { db.replace(key, Type.SET, result); }")
                    .soakOnly(),
            in(RESP + "program/zset/SortedSet", "a member keeps its old score beside the new one")
                    .was("removeScoreCell(member, old); } addScoreCell(")
                    .is("} addScoreCell(")
                    .soakOnly(),
            in(RESP + "program/stream/ConsumerGroup", "a claimed entry stays with its old consumer")
                    .was("pendingOf(oldConsumer).remove(id);")
                    .is("")
                    .soakOnly(),
            in(RESP + "program/UnitRunner", "a transaction runs although its key has changed")
                    .was("if (!holds(watch)) {")
                    .is("if (false) {"),
            in(RESP + "program/IsolatedUnits", "a refused transaction is not undone")
                    .was("context.discardChanges();")
                    .is(""));

    static final List<PlantedMistake> AROUND_THE_PROGRAM = List.of(
            in(RESP + "batch/Pipeline", "a pipeline is in two batches at once")
                    .was("!scheduled && !jobs.isEmpty()")
                    .is("!jobs.isEmpty()"),
            in(CALLS + "ProgramCalls", "each attempt of a batch has a new sequence number")
                    .was("if (request == null) {")
                    .is("if (true) {")
                    .soakOnly(),
            in(RESP + "blocking/Tickets", "an element is lost with a client that has left")
                    .was("returns.undo(ticket.waiter, reply);")
                    .is("")
                    .soakOnly(),
            in(RESP + "program/blocking/Handover", "a parcel is lost with a client or node that has left")
                    .was("ticket.request().takeBack(databases.get(ticket.database()), parcel);")
                    .is("")
                    .soakOnly(),
            in(RESP + "program/blocking/Handover", "a move is undone when its client has left")
                    .was("return !isLasting();")
                    .is("return true;")
                    .soakOnly(),
            in(RESP + "program/key/KeyCommands", "a popped element returns to a deleted key")
                    .was("Loans.onDeletion(db, key);")
                    .is("")
                    .soakOnly(),
            in(RESP + "subscriber/Subscriptions", "a subscriber that has left still counts")
                    .was("node.counts().add(kind, name, -1);")
                    .is("")
                    .soakOnly(),
            in(RESP + "tracking/TrackingTable", "a change leaves a cached key valid")
                    .was("invalidateReaders(key, moment, changed.writer());")
                    .is("")
                    .soakOnly(),
            in(RESP + "subscriber/Subscriptions", "messages stay in the queue of a subscriber")
                    .was("reached.add(subscriber);")
                    .is(""),
            in(STATE + "ProgramEvents", "a batch's events come in reverse order")
                    .was("pending.add(() -> deliver(program")
                    .is("pending.add(0, () -> deliver(program")
                    .soakOnly(),
            in(STATE + "Sessions", "the retry of a merged write runs again")
                    .was("table.renew(call.session(), call.sequence(), new Rows(changes));")
                    .is("")
                    .soakOnly(),
            in(STATE + "Sessions", "a retry runs again")
                    .was("if (outcome != null) {")
                    .is("if (false) {"));

    @Test
    @Seeded
    void allRepliesEventsAndPagesAreThoseOfTheModel(Seeds seeds) {
        List<RespWorlds.Report> reports = new ArrayList<>();
        seeds.each(WORLDS, seed -> {
            RespWorlds.Report report = RespWorlds.run(seed);
            assertThat(report.failure()).isEmpty();
            reports.add(report);
        });
        SimStats stats = new SimStats();
        reports.forEach(report -> stats.add(report.stats()));
        long commands = reports.stream().mapToLong(RespWorlds.Report::commands).sum();
        System.out.println(commands + " replies were compared in " + WORLDS + " worlds");

        assertThat(commands).isGreaterThan(WORLDS * 100L);
        assertThat(List.of(Metric.CRASHES, Metric.POWER_LOSSES, Metric.PARTITIONS, Metric.SNAPSHOTS_INSTALLED))
                .allMatch(metric -> stats.get(metric) > 0);
        assertThat(reports.stream().flatMap(report -> report.seen().stream()))
                .contains(
                        "a handover",
                        "a parcel that a flush has voided",
                        "an invalidation",
                        "a merged entry",
                        "a message",
                        "a pop with an element",
                        "a pop without an element",
                        "a read outside the log",
                        "a retry",
                        "an element that was put back");
    }

    /** Cases that few worlds have, so the seed of one is kept. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                THREE_LEVELS,
                "a parcel that a deletion has voided",
                "a parcel that was taken back",
                "a move that stays without its client"
            })
    void aRareCaseIsThatOfTheModel(String rare) throws Exception {
        KnownSeeds.of(RespWorldsTest.class).find("the case of " + rare, SEARCHED_WORLDS, seed -> {
            RespWorlds.Report report = RespWorlds.run(seed);
            assertThat(report.failure()).as("seed %d", seed).isEmpty();
            boolean hasIt = rare.equals(THREE_LEVELS)
                    ? report.levels() >= 3
                    : report.seen().contains(rare);
            return hasIt ? Optional.of(rare) : Optional.empty();
        });
    }

    @Test
    void idleTimesOfStreamsFollowACorrectionOfTheTime() {
        RespWorlds.Report report = RespWorlds.run(SEED_OF_A_CORRECTED_TIME);

        assertThat(report.failure()).isEmpty();
        assertThat(report.seen()).contains("a correction of the time");
    }

    @Test
    @Seeded
    void worldsOfOneNodeKeepTheSameRules(Seeds seeds) {
        seeds.each(5, seed -> assertThat(RespWorlds.OfOneNode.brokenRule(seed)).isEmpty());
    }

    @Test
    void worldDependsOnItsSeedAlone() {
        assertThat(RespWorlds.run(5).hash()).isEqualTo(RespWorlds.run(5).hash());
    }

    @ParameterizedTest
    @FieldSource("IN_THE_PROGRAM")
    void aMistakeInTheProgramIsFound(PlantedMistake mistake) throws Exception {
        find(mistake, RespWorlds.OfOneNode.class);
    }

    @ParameterizedTest
    @FieldSource("AROUND_THE_PROGRAM")
    void aMistakeAroundTheProgramIsFound(PlantedMistake mistake) throws Exception {
        find(mistake, RespWorlds.class);
    }

    private static void find(PlantedMistake mistake, Class<?> worlds) throws Exception {
        List<String> reloaded = mistake.file().startsWith(STATE) ? ABOVE_THE_STATE : ABOVE_THE_SERVER;
        new MistakeSearch(RespWorldsTest.class, Path.of(""), SEARCHED_WORLDS, reloaded).find(mistake, worlds);
    }
}
