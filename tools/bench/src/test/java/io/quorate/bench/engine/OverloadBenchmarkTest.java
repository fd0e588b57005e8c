package io.quorate.bench.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.bench.engine.OverloadReport.Step;
import io.quorate.bench.load.Outcomes;
import io.quorate.cli.Cli;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

class OverloadBenchmarkTest {

    @Test
    @Tag("slow")
    void measuresAndPlotsEachCurve(@TempDir Path folder) throws Exception {
        Path plot = folder.resolve("plot.svg");
        String words =
                "bench --overload=2 --engines=raft --writes=submit,forward --seconds=0.05 --rounds=1 --warm-up=0 --plot=";

        Cli bench = Cli.run((words + plot).split(" ", -1));

        assertThat(bench.out())
                .as(bench.err())
                .contains("500 commands a second")
                .containsPattern("submit +0.5 ")
                .containsPattern("forward +10.0 ");
        Document svg = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(plot.toFile());
        assertThat(svg.getElementsByTagName("polyline").getLength()).isEqualTo(2);
    }

    @Test
    void stateMachineNeverExceedsItsCapacity() {
        EchoMachine machine = new EchoMachine(Duration.ofMillis(1));
        long begin = System.nanoTime();
        for (int i = 0; i < 50; i++) {
            machine.execute(Bytes.EMPTY);
        }
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThanOrEqualTo(Duration.ofMillis(50));
    }

    @Test
    void overloadedIsCountedApartFromOtherFailures() {
        Throwable overloaded = new ConsensusError.Overloaded("commands", 1).asException();
        Outcomes outcomes = new Outcomes();
        outcomes.add(LocalReplica.outcome(overloaded), 0);
        outcomes.add(LocalReplica.outcome(new CompletionException(overloaded)), 0);
        outcomes.add(LocalReplica.outcome(new ConsensusError.Invalid("bad").asException()), 0);

        assertThat(Step.of("raft", 2, 4, outcomes, 0.5))
                .extracting(Step::offered, Step::succeeded, Step::overloaded, Step::failed)
                .containsExactly(8.0, 0.0, 4.0, 2.0);
    }

    @Test
    void plotShowsTheMediansInTheOrderOfTheLoad() {
        List<Step> samples = List.of(step(10, 0), step(1, 20), step(1, 100), step(1, 101));

        assertThat(new OverloadPlot(100, Step.summaries(samples)).svg())
                .contains("points=\"138,90 660,310\"")
                .containsPattern("x=\"138\"[^>]*>100<")
                .containsPattern("y=\"90\"[^>]*>100<");
    }

    private static Step step(double multiple, double succeeded) {
        return new Step("raft", multiple, 100 * multiple, succeeded, 0, 0, 1, "");
    }
}
