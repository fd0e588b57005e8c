package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.quorate.cli.Main;
import io.quorate.raft.SimulatedRaft;
import io.quorate.testkit.race.Contender;
import io.quorate.testkit.race.Course;
import io.quorate.testkit.race.Race;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CompareCommandTest {

    private record Ran(int exit, String out, String err) {}

    private static Ran run(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
        return new Ran(exit, out.toString(), err.toString());
    }

    @Test
    void bothEnginesRunACourseTheSameWayEveryTime() {
        Ran ran = run("compare", "--course", "four-nodes", "--times", "1");
        assertThat(ran.exit).isZero();
        assertThat(ran.out.lines()).allMatch(line -> line.length() <= 80);
        assertThat(ran.out).startsWith("four-nodes").contains("paxos ", "raft ");
        assertThat(run("compare", "--course", "four-nodes", "--times", "1").out).isEqualTo(ran.out);
    }

    private static JsonObject json(String words) {
        Ran ran = run(("compare --json " + words).split(" ", -1));
        assertThat(ran.exit).as(ran.err).isZero();
        return JsonParser.parseString(ran.out).getAsJsonObject();
    }

    /** A figure of each engine in the n-th course. */
    private static Map<String, Double> figures(JsonObject report, int course, String name) {
        Map<String, Double> figures = new TreeMap<>();
        for (JsonElement each :
                report.getAsJsonArray("courses").get(course).getAsJsonObject().getAsJsonArray("results")) {
            JsonObject row = each.getAsJsonObject();
            figures.put(row.get("engine").getAsString(), row.get(name).getAsDouble());
        }
        return figures;
    }

    @Test
    void readsFromAQuorumGoOnWhenTheLeaderIsDead() {
        Map<String, Double> pauses = figures(json("--course=reads-without-leader --times=1"), 0, "pauseMillis");

        assertThat(pauses.get("paxos, quorum reads")).isLessThan(10);
        assertThat(pauses.get("raft")).isGreaterThan(400);
    }

    @Test
    void onOrderedLinksAWriteTakesOneRoundTripAndOneSync() {
        JsonObject report = json("--course=fail-over-far --times=1");

        assertThat(figures(report, 0, "p50Millis").values())
                .hasSize(2)
                .allSatisfy(millis -> assertThat(millis).isBetween(41.0, 42.5));
    }

    /** One message to each follower and its reply, and a few heartbeats. */
    @Test
    void aCommandCostsFourMessagesWithEitherEngine() {
        JsonObject report = json("--course=plain --times=1");

        assertThat(figures(report, 0, "messages").values())
                .hasSize(2)
                .allSatisfy(messages -> assertThat(messages).isBetween(3.5, 4.1));
        assertThat(figures(report, 0, "bytes").values())
                .allSatisfy(bytes -> assertThat(bytes).isBetween(200.0, 330.0));
    }

    @Test
    void newMembersElectWithoutWaitingForATimeout() {
        JsonObject report = json("--course=replace-all --times=1");

        assertThat(figures(report, 0, "pauseMillis").values()).allMatch(millis -> millis < 200);
    }

    @Test
    void distantNodesReplaceASilentLeaderInOneElection() {
        JsonObject report = json("--rtt=600ms --sync=5ms --outstanding=1 --times=10");

        assertThat(figures(report, 2, "worstPauseMillis").values())
                .hasSize(2)
                .allSatisfy(millis -> assertThat(millis).isBetween(3_000.0, 5_500.0));
    }

    @Test
    void commandsThatWaitDuringAnOutageCount() {
        JsonObject report = json("--course=fail-over-silent --times=1");

        assertThat(figures(report, 0, "p99Millis").values()).allMatch(millis -> millis > 300);
        assertThat(figures(report, 0, "doneShare").values()).containsOnly(1.0);
    }

    @Test
    void ownLinksDisksAndSettingsDecideTheAnswer() {
        JsonObject report = json("--engines=paxos --rtt=10ms,50ms,50ms,50ms --sync=4ms --bandwidth=8Mbit/s"
                + " --sizes=2000 --outstanding=1 --times=2"
                + " --vary=quorum=majority,simple:4,2");

        // A command occupies its link for 2 ms.
        assertThat(figures(report, 0, "p50Millis").get("paxos quorum=majority")).isBetween(56.0, 57.0);
        assertThat(figures(report, 0, "p50Millis").get("paxos quorum=simple:4,2"))
                .isBetween(16.0, 17.0);
        assertThat(report.get("answer").toString())
                .contains("paxos quorum=simple:4,2 is better than paxos quorum=majority at latency (71 % lower)")
                .contains("quorum = \\\"simple:4,2\\\"");
    }

    @Test
    void anEngineBesideItselfShowsNoDifference() {
        Ran ran = run("compare", "--engines=raft,raft", "--rtt=30ms", "--outstanding=1", "--times=2");

        assertThat(ran.out)
                .startsWith("No difference was seen between raft and raft#2")
                .doesNotContain("is better");
    }

    /** With the seeds 1 to 3, Multi-Paxos happens to replace a dead machine 25 % sooner. */
    @Test
    void aRealDifferenceIsMarkedAndOneByChanceIsNot() {
        Ran ran = run("compare", "--rtt=1-2=10ms,1-3=70ms,2-3=80ms", "--sync=2ms", "--outstanding=1");

        assertThat(ran.out.lines().filter(line -> line.startsWith("fail-over pause ")))
                .satisfiesExactly(
                        line -> assertThat(line).contains("a dead process").endsWith("differs"),
                        line -> assertThat(line).contains("a dead machine").doesNotContain("differs"));
    }

    /** The cores of Raft, as another project would bring its own. */
    @Test
    void aContenderRunsWithItsOwnSettings() {
        Contender<?> contender = new SimulatedRaft().contender("majority").orElseThrow();
        Course course = Course.of(3).lasting(Duration.ofSeconds(1), Duration.ofMillis(10));

        assertThat(Race.run(course, contender, 1).latencyMillis(0.5)).isBetween(3.0, 3.5);
    }

    @Test
    void aLoadThatTheLinksCannotCarryFailsTheRun() {
        Ran ran = run(
                "compare",
                "--engines=raft",
                "--nodes=2",
                "--bandwidth=100kbit/s",
                "--sizes=1000",
                "--rates=100",
                "--times=1");

        assertThat(ran.exit).isEqualTo(1);
        assertThat(ran.out).contains("were LEFT WAITING");
    }

    @Test
    void aFailOverWithoutAnEndFailsTheRun() {
        Ran ran = run(
                "compare", "--engines=paxos", "--nodes=4", "--set=quorum=simple:4,2", "--outstanding=1", "--times=1");

        assertThat(ran.exit).as(ran.err).isEqualTo(1);
        assertThat(ran.out).contains("a dead process", "LEFT WAITING");
    }

    @Test
    void optionsWithoutAnEffectAreRefused() {
        assertThat(run("compare", "--course=plain", "--rtt=5ms").err).contains("--course has a network");
        assertThat(run("compare", "--rtt=5ms", "--set=compression=zstd").err)
                .contains("compression would have no effect");
    }

    @Test
    void allVotersAreReplaced() {
        Ran ran = run("compare", "--course", "replace-all", "--times", "1");
        assertThat(ran.out.lines().filter(line -> line.contains("all voters replaced")))
                .hasSize(2);
    }

    @Test
    void unknownCourseIsRefusedWithTheKnownOnes() {
        Ran ran = run("compare", "--course", "uphill");
        assertThat(ran.exit).isEqualTo(2);
        assertThat(ran.err).contains("no course 'uphill'", "fail-over");
    }
}
