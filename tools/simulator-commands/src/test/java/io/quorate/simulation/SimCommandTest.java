package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Main;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class SimCommandTest {

    private record Ran(int exit, String out, String err) {}

    @Test
    void bothEnginesRunAndPrintTheirNumbers() {
        for (String engine : new String[] {"raft", "paxos"}) {
            Ran ran = run("sim", "--engine", engine, "--seeds", "3", "--nodes", "3");
            assertThat(ran.err).doesNotContain("quorate:");
            assertThat(ran.exit).isZero();
            assertThat(ran.out)
                    .contains(engine + ": seeds 3, ", "virtual hours a minute", "events/s")
                    .contains("messages dropped", "every rule was kept");
        }
    }

    @Test
    void oneSeedIsReplayedWithItsEvents() {
        Ran once = run("sim", "--engine", "raft", "--seed", "7", "--lines", "50");
        assertThat(once.exit).isZero();
        assertThat(once.out).contains(" ms  ", "takes ", "seeds 1,");
    }

    @Test
    void worldsWithPeopleHaveAnOperatorAndTheirOwnSizes() {
        Ran ran = run("sim", "--engine=paxos", "--people", "--seed=3", "--turmoil=3", "--lines=99999");
        assertThat(ran.exit).isZero();
        assertThat(ran.out).contains("the operator's acts are", "every rule was kept");
        assertThat(run("sim", "--engine=raft", "--people", "--nodes=3").err)
                .contains("--nodes is not possible with --people");
    }

    @Test
    void optionsThatAnotherMakesVoidAreReported() {
        assertThat(run("sim", "--engine=canary", "--seed=1", "--seeds=9").err.lines())
                .containsExactly("warning: --seeds has no effect with --seed");
        assertThat(run("sim", "--engine=canary", "--seeds=1", "--lines=9").err.lines())
                .containsExactly("warning: --lines has no effect without --seed");
        Ran search = run("sim", "--engine=paxos", "--exhaustive", "--depth=1", "--quorum=grid:2x2");
        assertThat(search.exit).isEqualTo(2);
        assertThat(search.err).contains("--quorum is not possible with --exhaustive");
    }

    @Test
    void aPipeGetsNoProgress() {
        assertThat(run("sim", "--engine=raft", "--exhaustive", "--depth=2").err).isEmpty();
    }

    private static Ran onTerminal(String... words) {
        System.setProperty("quorate.terminal", "true");
        try {
            return run(words);
        } finally {
            System.clearProperty("quorate.terminal");
        }
    }

    @Test
    void jsonIsOneObject() {
        Ran ran = run("sim", "--engine", "paxos", "--seeds", "2", "--json");
        assertThat(ran.exit).isZero();
        assertThat(ran.out.strip())
                .startsWith("{\"engine\":\"paxos\",\"seeds\":2,")
                .endsWith("}");
        assertThat(ran.out).contains("\"messages_sent\":", "\"events_per_second\":");
    }

    @Test
    void aBrokenRuleEndsWithTheSeedAndTheCommandThatReplaysIt() {
        Ran ran = run("sim", "--engine", "canary", "--seeds", "5", "--first", "40");
        assertThat(ran.exit).isEqualTo(1);
        assertThat(ran.out)
                .contains("seed 42 broke a rule: ", "the canary sings")
                .contains("replay it: ./quorate sim --engine canary --seed 42");
        Ran replayed = run("sim", "--engine", "canary", "--seed", "42", "--json");
        assertThat(replayed.exit).isEqualTo(1);
        assertThat(replayed.out).contains("\"failed_seed\":42", "the canary sings");
    }

    @Test
    void bothEnginesAreSearched() {
        for (String engine : new String[] {"raft", "paxos"}) {
            Ran ran = onTerminal("sim", "--engine", engine, "--exhaustive", "--depth", "4");
            assertThat(ran.exit).isZero();
            assertThat(ran.err).contains("depth 4, ");
            assertThat(ran.out)
                    .contains("3 nodes, at most 4 steps, 2 elections", " transitions, depth 4, ")
                    .contains("every schedule of at most 4 steps keeps every rule");
        }
        Ran small = run("sim", "--engine", "raft", "--exhaustive", "--depth", "5", "--states", "50");
        assertThat(small.out).contains("gave up at depth");
        assertThat(small.exit).isOne();
        Ran json = run("sim", "--engine", "raft", "--exhaustive", "--depth", "3", "--json");
        assertThat(json.out.strip())
                .startsWith("{\"engine\":\"raft\",\"nodes\":3,")
                .endsWith("}");
        assertThat(json.exit).isZero();
        assertThat(json.out).contains("\"steps_max\":3,", "\"exhausted\":true,");
        assertThat(run("sim", "--engine", "raft", "--exhaustive", "--depth", "0").err)
                .contains("steps: 0 is not within 1 to 1000");
        assertThat(run("sim", "--engine", "raft", "--depth", "3").exit).isEqualTo(2);
    }

    @Test
    void aSearchThatFindsAViolationPrintsTheSchedule() {
        Ran ran = run("sim", "--engine", "canary", "--exhaustive");
        assertThat(ran.exit).isEqualTo(1);
        assertThat(ran.out)
                .contains("  1  node 1 has an election timeout")
                .contains("after 1 steps a rule is broken: the canary sings");
    }

    @Test
    void invalidOptionsAreReported() {
        assertThat(run("sim").exit).isEqualTo(2);
        assertThat(run("sim", "--engine", "raft", "--nodes", "99").err).contains("--nodes: 99 is not within 1 to 15");
        Ran unknown = run("sim", "--engine", "viewstamped");
        assertThat(unknown.exit).isEqualTo(2);
        assertThat(unknown.err).contains("unknown simulated engine 'viewstamped'", "paxos", "raft");
        Ran quorum = run("sim", "--engine", "raft", "--quorum", "simple:3,2");
        assertThat(quorum.exit).isEqualTo(2);
        assertThat(quorum.err).contains("no other quorums than majorities");
    }

    @Test
    void theCommandIsInTheHelp() {
        assertThat(run("--help").out).contains("sim ", "simulated worlds");
    }

    private static Ran run(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit = Main.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
        return new Ran(exit, out.toString(), err.toString());
    }
}
