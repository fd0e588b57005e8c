package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of background processes, as the README has it: up, used, hurt, mended, down. */
@Timeout(600)
@Tag("slow")
class LocalClusterIT {

    private static final Pattern ENDPOINTS = Pattern.compile("\"endpoints\":\"([^\"]+)\"");
    private static final Pattern LEADER = Pattern.compile("\"leader\":(\\d+)");

    @TempDir
    Path directory;

    @AfterEach
    void stopAll() {
        Quorate.runHere("down", folder(), "--wait", "5");
    }

    private String folder() {
        return "--dir=" + directory.resolve("cluster");
    }

    /** {@link TutorialIT} does the same with Raft over gRPC. */
    @Test
    void nothingIsLostWhenTheLeaderIsKilled() throws IOException, InterruptedException {
        Quorate.Result up = Quorate.run(
                directory,
                "up",
                "--dir=cluster",
                "--nodes=3",
                "--engine=paxos",
                "--transport=thrift",
                "--client-port=0",
                "--peer-port=0",
                "--http-port=0",
                "--tls",
                "--wait=150",
                "--json");
        assertThat(up.exit()).as(up.err()).isZero();
        assertThat(directory.resolve("cluster/log/node-1.log"))
                .as("a node has a log, unlike the command that has started it")
                .content()
                .contains(" INFO ");
        String endpoints = found(ENDPOINTS, up.lastLine());
        run("kv", "put", "before", "1", "--endpoints", endpoints, "--timeout", "60");
        run("up", folder());
        Quorate.Result nonsense =
                Quorate.runHere("cluster", "add", "4", "--address=nowhere", "--timeout=60", "--endpoints=" + endpoints);
        assertThat(nonsense.exit()).isEqualTo(1);
        assertThat(nonsense.err()).contains("the address of node 4").contains("'nowhere'");

        kill9(found(LEADER, up.lastLine()));
        // A read waits for the next leader. A write for the dead one would have no known outcome.
        run("kv", "get", "before", "--endpoints", endpoints, "--timeout", "60");
        run("kv", "put", "after", "2", "--endpoints", endpoints, "--timeout", "60");
        Quorate.Result status = run("cluster", "status", "--endpoints", endpoints, "--timeout", "20", "--json");
        assertThat(found(LEADER, status.lastLine())).isNotEqualTo(found(LEADER, up.lastLine()));
        assertThat(status.lastLine())
                .as("the node that it could not reach")
                .contains("\"unreachable\":[{\"node\":" + found(LEADER, up.lastLine()) + ",");

        Quorate.Result again = Quorate.run(directory, "up", "--dir=cluster", "--wait=150", "--json");
        assertThat(again.exit()).as(again.err()).isZero();
        assertThat(again.lastLine()).contains("\"was running\"").contains("\"started\"");
        assertThat(run("kv", "get", "before", "--endpoints", endpoints, "--timeout", "60")
                        .out())
                .contains("1");
        assertThat(run("kv", "get", "after", "--endpoints", endpoints, "--timeout", "60")
                        .out())
                .contains("2");
        Quorate.Result down = run("down", folder(), "--wait=60", "--json");
        assertThat(down.lastLine()).contains("\"killed\":false").doesNotContain("\"killed\":true");
        assertThat(run("down", folder()).out()).contains("no node of ");
    }

    private static Quorate.Result run(String... arguments) {
        Quorate.Result result = Quorate.runHere(arguments);
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
        return result;
    }

    private void kill9(String node) throws IOException {
        Path file = directory.resolve("cluster/run/node-" + node + ".pid");
        long pid = Long.parseLong(Files.readAllLines(file).get(0));
        ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
        process.destroyForcibly();
        process.onExit().join();
    }

    private static String found(Pattern pattern, String json) {
        Matcher matcher = pattern.matcher(json);
        assertThat(matcher.find()).as(json).isTrue();
        return matcher.group(1);
    }
}
