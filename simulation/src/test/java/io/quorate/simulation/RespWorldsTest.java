package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.simulation.resp.RespWorlds;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimStats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The Redis commands behave like their model under all faults, and the model finds mistakes. */
class RespWorldsTest {

    private static final int WORLDS = Integer.getInteger("quorate.sim.worlds", 15);

    /** The search for a mistake ends with the first world that shows it. */
    private static final int WORLDS_FOR_A_MISTAKE = 300;

    private static final List<String> RELOADED =
            List.of("io.quorate.kv.", "io.quorate.testkit.kv.", "io.quorate.simulation.");

    private static final String RESP = "kv-resp/src/main/java/io/quorate/kv/resp/";
    private static final String STATE = "kv-storage-api/src/main/java/io/quorate/kv/state/";

    private static final List<PlantedMistake> MISTAKES =
            List.of(
                    in(RESP + "data/Tree", "a merged page keeps its old count")
                            .was("parent.setCount(cell, left.total());")
                            .is(""),
                    in(RESP + "data/Tree", "a merged page stays in the store")
                            .was("pages.delete(id, parent.child(cell + 1));")
                            .is(""),
                    in(RESP + "data/Page", "a split inner page gives its parent a wrong bound")
                            .was("if (!isLeaf()) { return first; }")
                            .is("if (!isLeaf()) { return next.key(1); }"),
                    in(RESP + "data/PageStore", "the pages of an expired key are not swept")
                            .was("schedule(deadline, tree, key(PAGE, tree, 0).concat(owner));")
                            .is(""),
                    in(
                                    RESP + "data/PageStore",
                                    "a key is swept at a deadline that it no longer has")
                            .was("rows.delete(key(SWEEP, deadline, tree));")
                            .is(""),
                    in(RESP + "data/PageStore", "a flush sweeps the keys that are created after it")
                            .was("rows.put(flushIdKey(table), encode(id));")
                            .is(""),
                    in(RESP + "data/PageStore", "a sweep ends after its first step")
                            .was("key -> rows.put(sweep, key)")
                            .is("key -> rows.delete(sweep)"),
                    in(RESP + "data/Database", "a write to a collection clears its deadline")
                            .was("root, old == null ? Keyspace.NEVER : old.deadline()")
                            .is("root, Keyspace.NEVER"),
                    in(RESP + "data/Database", "a new list wakes no client")
                            .was("return type == Type.LIST ||")
                            .is("return"),
                    in(RESP + "string/StringCommands", "GETDEL keeps the key")
                            .was(
                                    "reply.bulk(db.value(request.get(1))); db.deleteAndAnnounce(request.get(1));")
                            .is("reply.bulk(db.value(request.get(1)));"),
                    in(RESP + "hash/Hash", "a hash without fields keeps its key")
                            .was("if (existed && tree.size() == 1) {")
                            .is("if (existed && tree.size() == 0) {"),
                    in(RESP + "list/ListCommands", "LINSERT AFTER inserts before")
                            .was("list.insert(pivot + offset,")
                            .is("list.insert(pivot,"),
                    in(RESP + "set/SetCommands", "an empty result of a set keeps the old target")
                            .was("db.replace(key, Type.SET, result);")
                            .is("if (!result.isEmpty()) { db.replace(key, Type.SET, result); }"),
                    in(RESP + "zset/SortedSet", "a member keeps its old score beside the new one")
                            .was("tree.remove(scoreKey(decode(old), member)); } addScoreCell(")
                            .is("} addScoreCell("),
                    in(RESP + "stream/ConsumerGroup", "a claimed entry stays with its old consumer")
                            .was("pendingOf(oldConsumer).remove(id);")
                            .is(""),
                    in(
                                    RESP + "program/Interpreter",
                                    "a transaction runs although its key has changed")
                            .was("if (!holds(watch)) {")
                            .is("if (false) {"),
                    in(RESP + "program/IsolatedUnits", "a refused transaction is not undone")
                            .was("context.discardChanges();")
                            .is(""),
                    in(STATE + "ProgramEvents", "a batch's events come in reverse order")
                            .was("pending.add(new Emitted(")
                            .is("pending.add(0, new Emitted("),
                    in(STATE + "Sessions", "a retry runs again")
                            .was("if (outcome != null) {")
                            .is("if (false) {"));

    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void allRepliesEventsAndPagesAreThoseOfTheModel(String engine) {
        List<RespWorlds.Report> reports =
                LongStream.rangeClosed(1, WORLDS)
                        .parallel()
                        .mapToObj(seed -> RespWorlds.run(engine, seed))
                        .toList();
        SimStats stats = new SimStats();
        reports.forEach(report -> stats.add(report.stats()));
        long commands = reports.stream().mapToLong(RespWorlds.Report::commands).sum();
        System.out.println(
                engine + ": " + commands + " replies were compared in " + WORLDS + " worlds");

        assertThat(reports.stream().flatMap(report -> report.failure().stream())).isEmpty();
        assertThat(commands).isGreaterThan(WORLDS * 100L);
        assertThat(
                        List.of(
                                Metric.CRASHES,
                                Metric.POWER_LOSSES,
                                Metric.PARTITIONS,
                                Metric.SNAPSHOTS_INSTALLED))
                .allMatch(metric -> stats.get(metric) > 0);
    }

    /** About one world in twenty ends with so deep a tree, so this test searches for one. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aTreeOfThreeLevelsIsThatOfTheModel(String engine) {
        Optional<RespWorlds.Report> first =
                LongStream.rangeClosed(1, WORLDS_FOR_A_MISTAKE)
                        .mapToObj(seed -> RespWorlds.run(engine, seed))
                        .filter(report -> report.levels() >= 3 || report.failure().isPresent())
                        .findFirst();

        assertThat(first).hasValueSatisfying(report -> assertThat(report.failure()).isEmpty());
    }

    @Test
    void plantedMistakesAreFound() {
        assertThat(
                        MISTAKES.parallelStream()
                                .filter(mistake -> !isFound(mistake))
                                .map(PlantedMistake::name)
                                .toList())
                .isEmpty();
    }

    private boolean isFound(PlantedMistake mistake) {
        try {
            Optional<String> found =
                    MistakenClasses.with(
                                    mistake,
                                    Path.of(".."),
                                    Files.createTempDirectory(directory, "mistake"),
                                    RELOADED)
                            .firstFailure(RespWorlds.class, WORLDS_FOR_A_MISTAKE);
            System.out.println(mistake.name() + ": " + found.orElse("NOT FOUND"));
            return found.isPresent();
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException(mistake.name(), e);
        }
    }
}
