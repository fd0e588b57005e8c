package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.FeedPlace;
import io.quorate.api.Positioned;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.SameJava;
import io.quorate.process.UnusedPorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A remote client of three processes, whose leaders are killed under load. */
@Tag("slow")
@Timeout(180)
class RemoteFailOverTest {

    private static final int OUTSTANDING = 64;

    private final Process[] replicas = new Process[3];
    private final List<String> addresses = new ArrayList<>();

    @TempDir private Path folder;

    @AfterEach
    void killReplicas() {
        Arrays.stream(replicas)
                .filter(Objects::nonNull)
                .forEach(replica -> replica.destroyForcibly().onExit().join());
    }

    private void start(int index) throws IOException {
        List<String> command = new ArrayList<>(SameJava.command(RemoteCounter.class));
        command.addAll(
                List.of(
                        "" + (index + 1),
                        folder.resolve("n" + index).toString(),
                        addresses.get(3 + index)));
        command.addAll(addresses.subList(0, 3));
        replicas[index] =
                new ProcessBuilder(command)
                        .redirectError(
                                ProcessBuilder.Redirect.appendTo(
                                        folder.resolve(index + ".log").toFile()))
                        .start();
    }

    private boolean leads(int index) throws IOException {
        replicas[index].getOutputStream().write(0);
        replicas[index].getOutputStream().flush();
        String line = "";
        while (!line.matches("LEADS|FOLLOWS")) {
            line =
                    Objects.requireNonNull(
                            replicas[index].inputReader(StandardCharsets.UTF_8).readLine(),
                            "the replica has exited");
        }
        return line.equals("LEADS");
    }

    private int killLeader() throws IOException {
        int index = 0;
        while (!leads(index)) {
            index = (index + 1) % replicas.length;
        }
        replicas[index].destroyForcibly().onExit().join();
        return index;
    }

    @Test
    void eachCommandIsAppliedOnceAndInOrderAndTheFeedHasThemAll() throws Exception {
        UnusedPorts.find(6).forEach(port -> addresses.add("127.0.0.1:" + port));
        for (int i = 0; i < replicas.length; i++) {
            start(i);
        }
        try (RemoteClient client =
                RemoteClient.builder(addresses.get(3)).timeout(Duration.ofSeconds(60)).connect()) {
            RemoteGroup<String, Long> group = client.typed(Codec.STRING, Codec.LONG);
            List<CompletableFuture<Long>> results = new ArrayList<>();
            FeedReader<String, Long> reader = FeedReader.of(group.feed(FeedPlace.START));
            for (int i = 0; i < replicas.length; i++) {
                leads(i);
            }
            for (int round = 0; round < 2; round++) {
                submit(group, results, 1_000);
                int killed = killLeader();
                submit(group, results, 1_000);
                start(killed);
            }
            Positioned<Long> last = group.submitWithPosition("last").toCompletableFuture().join();

            List<String> expected = new ArrayList<>();
            for (int i = 0; i < results.size(); i++) {
                assertThat(results.get(i).join()).isEqualTo(i + 1);
                expected.add(i + "=" + (i + 1));
            }
            expected.add("last=" + (results.size() + 1));
            assertThat(reader.upTo(last.position())).isEqualTo(expected);
        }
    }

    /** Returns with commands in flight. */
    private static void submit(
            RemoteGroup<String, Long> group, List<CompletableFuture<Long>> results, int count) {
        for (int left = count; left > 0; left--) {
            if (results.size() >= OUTSTANDING) {
                results.get(results.size() - OUTSTANDING).join();
            }
            results.add(group.submit("" + results.size()).toCompletableFuture());
        }
    }
}
