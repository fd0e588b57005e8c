package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testkit.net.TcpProxy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The drill of docs/server/SECOND_SITE.md, with the commands of that page. */
@Tag("slow")
class SecondSiteTest {

    private static final Path RUNBOOK = Quorate.root().resolve("docs/server/SECOND_SITE.md");

    @TempDir
    Path directory;

    /** The commands that have not run yet. */
    private final Set<String> unused = new TreeSet<>();

    @Test
    void learnersTakeOverFromALostSiteAndHandTheClusterBack() throws IOException {
        unused.addAll(commandsIn(Files.readString(RUNBOOK)));
        try (TwoSites old = new TwoSites(directory, "old", "main.toml", "quorate.toml");
                TwoSites standby =
                        new TwoSites(directory.resolve("standby"), "standby", "quorate.toml", "later.toml")) {
            old.start(1, 2, 3);
            put(old, "early", "1");
            setUp(old);
            fallBehindAndCatchUp(old);

            old.links().forEach(TcpProxy::cut);
            put(old, "lost", "acknowledged");
            old.stop(1, 2, 3);
            takeOver(old, standby);
            assertThat(keys(standby)).contains("early", "large", "forwarded").doesNotContain("lost");

            old.start(1, 2);
            put(old, "astray", "the old voters still serve");
            old.stop(1, 2);

            put(standby, "late", "2");
            setUp(standby);
            run("Move without loss", standby);
            standby.stop(1, 2, 3);
            put(standby, "back", "3");
            assertThat(keys(standby)).contains("early", "late", "back").doesNotContain("astray");
        }
        assertThat(unused).isEmpty();
    }

    private void setUp(TwoSites sites) throws IOException {
        sites.start(4, 5, 6);
        sites.links().forEach(link -> link.delay(TcpProxy.Direction.TO_TARGET, Duration.ofMillis(40)));
        run("Set up", sites);
        await("a healthy cluster", () -> sites.run("status").out().contains("healthy: 6 of 6"));
    }

    private void fallBehindAndCatchUp(TwoSites sites) throws IOException {
        succeeded(Quorate.runHere(
                "kv", "put", "forwarded", "1", "--endpoints", sites.clientAddress(4), "--timeout", "60"));
        assertThat(run("Watch", sites)).contains("learner");
        assertThat(sites.metric(1, "quorate_learner_lag_seconds")).isNaN();

        sites.links().forEach(link -> link.throttle(TcpProxy.Direction.TO_TARGET, 100));
        put(
                sites,
                "large",
                new Random(1)
                        .ints(100_000, 'a', 'z')
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()));
        await("a lag", () -> sites.metric(4, "quorate_learner_lag_seconds") > 2);

        sites.links().forEach(TcpProxy::heal);
        double decided = sites.metric(1, "quorate_decided_position");
        await(
                "the learner to catch up",
                () -> sites.metric(4, "quorate_learner_lag_seconds") < 2
                        && sites.metric(4, "quorate_applied_position") >= decided);
    }

    private void takeOver(TwoSites old, TwoSites standby) throws IOException {
        List<String> commands = commandsOf("Take over");
        await("the learners to miss the voters", () -> {
            Quorate.Result status = attempt(commands.get(0), old, List.of());
            return status.exit() == 1 && status.out().contains("no quorum");
        });
        old.stop(4, 5, 6);
        assertThat(run(commands.get(1), old, List.of("--yes"))).contains("from nodes [4, 5, 6]");
        commands.stream().skip(2).forEach(command -> run(command, old, List.of()));
        standby.start(1, 2, 3);
    }

    private static Quorate.Result succeeded(Quorate.Result result) {
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result;
    }

    private static void put(TwoSites sites, String key, String value) {
        succeeded(sites.run("kv", "put", key, value));
    }

    private static List<String> keys(TwoSites sites) {
        return succeeded(sites.run("kv", "range", "a", "z"))
                .out()
                .lines()
                .map(line -> line.split("\\W", 2)[0])
                .toList();
    }

    /** Runs the commands of a section on the running nodes, and returns their output. */
    private String run(String section, TwoSites sites) throws IOException {
        return commandsOf(section).stream()
                .map(command -> run(command, sites, sites.connection()))
                .collect(Collectors.joining());
    }

    private String run(String command, TwoSites sites, List<String> options) {
        return succeeded(attempt(command, sites, options)).out();
    }

    private Quorate.Result attempt(String command, TwoSites sites, List<String> options) {
        unused.remove(command);
        String local = command;
        for (int far = 1; far <= 3; far++) {
            local = local.replace(
                            "far" + far + ":7379", sites.links().get(far - 1).address())
                    .replace("far" + far + ":50051", sites.clientAddress(3 + far));
        }
        Stream<String> words = Stream.of(local.split(" "))
                .skip(1)
                .map(word -> word.matches(".*\\.(toml|backup)")
                        ? directory.resolve(word).toString()
                        : word);
        return Quorate.runHere(Stream.concat(words, options.stream()).toArray(String[]::new));
    }

    private static List<String> commandsOf(String section) throws IOException {
        return commandsIn(
                Files.readString(RUNBOOK).split("\n## " + section + "\n", 2)[1].split("\n## ", 2)[0]);
    }

    private static List<String> commandsIn(String text) {
        return text.lines()
                .map(String::strip)
                .filter(line -> line.startsWith("quorate "))
                .toList();
    }
}
