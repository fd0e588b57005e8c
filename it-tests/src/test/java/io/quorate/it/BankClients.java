package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Clients that send transfers to random instances of the bank. They repeat one at another instance only if its instance
 * was ended; any other error fails the test. They pause between transfers, except around the test's steps, so that a
 * slow machine does not get more of them.
 */
final class BankClients implements AutoCloseable {

    private static final int CLIENTS = 4;
    private static final int PAUSE_MILLIS = 4_000;

    /** How many transfers follow the awaited ones without a pause, and so meet the next step. */
    private static final int FOLLOWING = 20;

    private static final List<String> ACCOUNTS = List.of("bank", "ann", "bob", "eve");

    record Answered(String key, String from, String to, int cents, int status, String body) {}

    private final List<BankInstance> instances;
    private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
    private final List<Future<?>> clients = new ArrayList<>();
    private final Queue<Answered> answered = new ConcurrentLinkedQueue<>();
    private final Semaphore withoutPause = new Semaphore(0);
    private volatile boolean isStopping;

    BankClients(List<BankInstance> instances) {
        this.instances = instances;
        for (int client = 0; client < CLIENTS; client++) {
            int number = client;
            clients.add(threads.submit(() -> run(number)));
        }
    }

    private int run(int client) throws IOException, InterruptedException {
        Random random = new Random(client);
        int sent = 0;
        while (!isStopping) {
            int from = random.nextInt(ACCOUNTS.size());
            int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
            answered.add(
                    send(random, client + "-" + sent++, ACCOUNTS.get(from), ACCOUNTS.get(to), 1 + random.nextInt(99)));
            withoutPause.tryAcquire(random.nextInt(PAUSE_MILLIS), TimeUnit.MILLISECONDS);
        }
        return sent;
    }

    private Answered send(Random random, String key, String from, String to, int cents)
            throws IOException, InterruptedException {
        while (true) {
            BankInstance instance = instances.get(random.nextInt(instances.size()));
            int life = instance.life();
            if (life % 2 == 0) {
                Thread.sleep(1);
                continue;
            }
            try {
                HttpResponse<String> response = instance.transfer(key, from, to, cents);
                assertThat(response.statusCode()).as(response.body()).isIn(200, 409);
                return new Answered(key, from, to, cents, response.statusCode(), response.body());
            } catch (IOException e) {
                if (instance.life() == life) {
                    throw e;
                }
            }
        }
    }

    /** Waits for more answers, and fails if a client has. */
    void awaitMore(int count) throws InterruptedException, ExecutionException {
        int wanted = answered.size() + count;
        withoutPause.drainPermits();
        withoutPause.release(count + FOLLOWING);
        while (answered.size() < wanted) {
            for (Future<?> client : clients) {
                if (client.isDone()) {
                    client.get();
                }
            }
            Thread.sleep(20);
        }
    }

    /** Lets each client finish its transfer, and returns all answers. */
    List<Answered> stop() throws InterruptedException, ExecutionException {
        isStopping = true;
        withoutPause.release(CLIENTS);
        for (Future<?> client : clients) {
            client.get();
        }
        return List.copyOf(answered);
    }

    /** The balances if each accepted transfer took effect once, and no other did. */
    static Map<String, Long> books(List<Answered> answers) {
        Map<String, Long> books = new TreeMap<>();
        for (Answered answer : answers) {
            if (answer.status == 200) {
                books.merge(answer.from, (long) -answer.cents, Long::sum);
                books.merge(answer.to, (long) answer.cents, Long::sum);
            }
        }
        return books;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
