package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random workers, pushes, deaths, delays and gaps: every job is delivered once, or is still stored. */
class BlockingRacesTest {

    private static final int WORKERS = 6;
    private static final List<String> REQUESTS =
            List.of("blpop a 0", "brpop b 0", "blpop a b 0", "blpop b a 0.003", "blmpop 0 2 a b left count 2");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final Peer producer = frontEnd.connect();
    private final List<Peer> workers =
            new ArrayList<>(Stream.generate(frontEnd::connect).limit(WORKERS).toList());

    /** The request in which each worker waits. */
    private final Map<Peer, String> waiting = new HashMap<>();

    private final List<Runnable> delayed = new ArrayList<>();
    private final List<String> pushed = new ArrayList<>();
    private final List<String> received = new ArrayList<>();

    static IntStream seeds() {
        return IntStream.rangeClosed(1, 60);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noJobIsLostRepeatedOrLeftBesideAWaiter(int seed) {
        Random random = new Random(seed);
        node.version = seed % 3 == 0 ? 3 : node.version;
        node.otherwise = run -> delay(run, random);
        for (int i = 0; i < 100 + 5 * seed; i++) {
            step(random);
        }
        node.otherwise = Supplier::get;
        delayed.forEach(Runnable::run);
        node.catchUp();
        for (int i = 0; i < 10; i++) {
            frontEnd.passMillis(5);
            producer.replies();
            workers.forEach(this::collect);
        }
        for (String key : List.of("a", "b")) {
            List<String> left = jobs(producer.ask("lrange " + key + " 0 -1"));
            if (!left.isEmpty()) {
                assertThat(waiting.values()).noneMatch(request -> request.contains(" " + key + " "));
            }
            received.addAll(left);
        }
        assertThat(received).containsExactlyInAnyOrderElementsOf(pushed);
    }

    /** Delays a call, or its reply, until a later step. */
    private CompletionStage<Message> delay(Supplier<CompletionStage<Message>> run, Random random) {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        delayed.add(() -> released.complete(true));
        return random.nextBoolean()
                ? released.thenCompose(go -> run.get())
                : run.get().thenCombine(released, (reply, go) -> reply);
    }

    private void step(Random random) {
        Peer worker = workers.get(random.nextInt(WORKERS));
        int choice = random.nextInt(20);
        if (choice < 2) {
            pushed.add("job" + pushed.size());
            producer.ask("rpush " + (random.nextBoolean() ? "a " : "b ") + pushed.get(pushed.size() - 1));
        } else if (choice < 8) {
            String request = REQUESTS.get(random.nextInt(REQUESTS.size()));
            if (waiting.putIfAbsent(worker, request) == null) {
                worker.send(request);
            }
            collect(worker);
        } else if (choice < 9) {
            kill(worker);
        } else if (choice < 11) {
            changeLag(random);
        } else if (!delayed.isEmpty()) {
            delayed.remove(random.nextInt(delayed.size())).run();
            frontEnd.passMillis(1);
        }
    }

    private void changeLag(Random random) {
        if (!node.lags) {
            node.lags = true;
        } else if (random.nextInt(4) == 0) {
            node.skipEvents();
        } else {
            node.catchUp();
        }
    }

    private void kill(Peer worker) {
        worker.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        collect(worker);
        waiting.remove(worker);
        workers.set(workers.indexOf(worker), frontEnd.connect());
    }

    private void collect(Peer worker) {
        String reply = worker.replies();
        if (!reply.isEmpty()) {
            assertThat(reply).startsWith("*");
            waiting.remove(worker);
            received.addAll(jobs(reply));
        }
    }

    private static List<String> jobs(String reply) {
        return Stream.of(reply.split(" ", -1))
                .filter(word -> word.startsWith("job"))
                .toList();
    }
}
