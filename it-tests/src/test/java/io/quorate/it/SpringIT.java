package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumingThat;

import io.quorate.it.BankClients.Answered;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The example bank, built outside the tree and run as three processes. Each has another build: on Spring Boot 4, and on
 * 3.5 with and without {@code quorate-bom}. Their members change as the guide says.
 */
@Timeout(1_800)
@Tag("slow")
class SpringIT {

    /** How often the leader is killed; {@code -Psoak} sets 10. */
    private static final int KILLS = Integer.getInteger("quorate.bank.kills", 1);

    private static final String BOOT_3 = "3.5.16";
    private static final List<String> BUILDS = List.of("boot4", "boot3", "boot3-without-bom");

    @TempDir
    Path directory;

    private final List<BankInstance> instances = new ArrayList<>();

    @AfterEach
    void killAll() throws InterruptedException {
        for (BankInstance instance : instances) {
            instance.kill();
        }
    }

    @Test
    void everyTransferHappensOnceWhileLeadersDieAndEnginesAndMembersChange() throws Exception {
        build();
        assertJarIsAWorkload();
        BankPods pods = new BankPods();
        assumingThat(NetworkNamespace.isAvailable(), () -> assertStartsAtItsOwnAddress(pods));
        grow(pods);
        List<Answered> answers;
        try (BankClients clients = new BankClients(instances)) {
            killLeaders(clients, KILLS / 3);
            changeEngine(clients, "paxos");
            killLeaders(clients, KILLS / 3);
            replaceThird(pods);
            changeEngine(clients, "raft");
            killLeaders(clients, KILLS - KILLS / 3 * 2);
            if (Boolean.getBoolean("quorate.soak")) {
                removeThirdAndAddItAgain(pods);
            }
            clients.awaitMore(20);
            answers = clients.stop();
        }
        for (BankInstance instance : instances) {
            assertRepeatsGetTheFirstAnswer(instance, answers);
            assertBadRequestsAreRefused(instance, answers.get(0));
            assertThat(balances(instance)).isEqualTo(BankClients.books(answers));
            assertThat(instance.post("/actuator/quorate/digest", "{}").body())
                    .doesNotContain("diverged", "suspected", "split")
                    .contains("\"verdict\":\"equal\"");
            assertThat(instance.get("/actuator/quoratebackup").body()).startsWith("QUORATEB");
            assertThat(instance.get("/actuator/health").body()).contains("\"quorate\":{");
            assertThat(instance.json("/actuator/metrics/quorate.voters").toString())
                    .contains("\"value\":3.0");
        }
        assertThat(pods.curl(instances.get(1), "remove")).contains("\"node\":2").doesNotContain("\"node\":3");
        assertThat(balances(instances.get(0))).isEqualTo(BankClients.books(answers));
        for (BankInstance instance : instances) {
            assertThat(instance.terminate()).doesNotContain("NoSuchMethodError", "NoClassDefFoundError");
        }
    }

    /** Builds the three projects. The one that is unchanged runs its test too. */
    private void build() throws IOException, InterruptedException {
        for (String build : BUILDS) {
            Path project = directory.resolve(build);
            OutsideProjects.copy("bank", project);
            String pom =
                    Files.readString(project.resolve("pom.xml")).replace("com.example<", "com.example." + build + "<");
            if (!build.equals("boot4")) {
                pom = pom.replaceFirst("<version>4[^<]*", "<version>" + BOOT_3)
                        .replace("<properties>", "<properties><maven.test.skip>true</maven.test.skip>");
            }
            if (build.endsWith("without-bom")) {
                pom = pom.replaceFirst("(?s)<dependencyManagement>.*</dependencyManagement>", "")
                        .replace("io.quorate</groupId>", "io.quorate</groupId><version>${quorate.version}</version>");
            }
            Files.writeString(project.resolve("pom.xml"), pom);
        }
        OutsideProjects.aggregate(directory, BUILDS);
        List<String> maven = OutsideProjects.maven(directory);
        maven.add("package");
        assertThat(OutsideProjects.run(directory, "", maven))
                .contains("Tests run: 1, Failures: 0, Errors: 0, Skipped: 0");
    }

    private void assertJarIsAWorkload() throws IOException, InterruptedException {
        String words = "bench --workload boot4/target/bank-1.jar --engines paxos --outstanding 8"
                + " --seconds 0.2 --warm-up 0 --rounds 1 --fail-over none";
        Quorate.Result bench = Quorate.run(directory, words.split(" ", -1));
        assertThat(bench.exit()).as(bench.err()).isZero();
        assertThat(bench.out()).contains("The replicas agreed after 1 of 1 cases.");
    }

    private void assertStartsAtItsOwnAddress(BankPods pods) throws IOException {
        try (NetworkNamespace network = new NetworkNamespace(directory)) {
            Map<String, String> environment = pods.environment(1, directory.resolve("volume"));
            Process pod = network.java(directory, environment, "-jar", "boot4/target/bank-1.jar");
            network.awaitOutput(pod, "Started BankApplication");
        }
    }

    private void grow(BankPods pods) throws IOException, InterruptedException {
        for (String build : BUILDS) {
            instances.add(new BankInstance(directory.resolve(build), instances.size() + 1, pods));
        }
        instances.get(0).start();
        pods.patchMembers();
        instances.get(1).start();
        instances.get(2).start();
        instances.get(0).awaitReady();
        pods.quorate("cluster add 2");
        pods.quorate("cluster add 3");
        instances.get(1).awaitReady();
        instances.get(2).awaitReady();
        pods.curl(instances.get(0), "add");
    }

    private void replaceThird(BankPods pods) throws IOException, InterruptedException {
        BankInstance third = instances.get(2);
        third.kill();
        third.deleteVolume();
        startAsLearner(third, CompletableFuture.runAsync(() -> pods.quorate("cluster replace 3")));
    }

    private void removeThirdAndAddItAgain(BankPods pods) throws IOException, InterruptedException {
        BankInstance third = instances.get(2);
        // The clients count an error of a running instance, so it is stopped before it is removed.
        third.kill();
        pods.curl(instances.get(1), "remove");
        third.deleteVolume();
        startAsLearner(third, CompletableFuture.runAsync(() -> pods.quorate("cluster add 3")));
    }

    /** Starts an instance once {@code change} has made it a learner, and waits for that change. */
    private void startAsLearner(BankInstance instance, CompletableFuture<Void> change)
            throws IOException, InterruptedException {
        while (!change.isDone()
                && !instances.get(0).get("/actuator/quorate").body().contains("\"votes\":false")) {
            Thread.sleep(BankInstance.POLL_MILLIS);
        }
        instance.start();
        while (!change.isDone()) {
            instance.restartIfBroken();
            Thread.sleep(BankInstance.POLL_MILLIS);
        }
        change.join();
        instance.awaitReady();
    }

    private void killLeaders(BankClients clients, int count) throws Exception {
        for (int kill = 0; kill < count; kill++) {
            BankInstance leader = leader();
            clients.awaitMore(20);
            leader.kill();
            // It then lacks more entries than the others keep.
            clients.awaitMore(40);
            leader.start();
            clients.awaitMore(20);
            leader.awaitReady();
        }
    }

    /** The group refuses a change while its leader changes or a member lags, so this asks until it has happened. */
    private void changeEngine(BankClients clients, String engine) throws Exception {
        clients.awaitMore(20);
        while (!leader().json("/actuator/quorate").get("engine").getAsString().equals(engine)) {
            assertThat(leader().changeEngine(engine).statusCode()).isIn(200, 400, 409, 503);
            clients.awaitMore(10);
        }
    }

    private BankInstance leader() throws IOException, InterruptedException {
        while (true) {
            for (BankInstance instance : instances) {
                if (instance.json("/actuator/quorate").get("leading").getAsBoolean()) {
                    return instance;
                }
            }
            Thread.sleep(BankInstance.POLL_MILLIS);
        }
    }

    private static void assertRepeatsGetTheFirstAnswer(BankInstance instance, List<Answered> answers)
            throws IOException, InterruptedException {
        for (int i = 0; i < answers.size(); i += answers.size() / 20) {
            Answered first = answers.get(i);
            HttpResponse<String> again = instance.transfer(first.key(), first.from(), first.to(), first.cents());
            assertThat(again.statusCode()).isEqualTo(first.status());
            assertThat(again.body()).isEqualTo(first.body());
        }
    }

    private static void assertBadRequestsAreRefused(BankInstance instance, Answered earlier)
            throws IOException, InterruptedException {
        assertThat(instance.transfer(earlier.key(), "bank", "mallory", 1).statusCode())
                .isEqualTo(422);
        assertThat(instance.transfer("negative", "ann", "bob", -1).statusCode()).isEqualTo(400);
        assertThat(instance.transfer("uncovered", "nobody", "bob", 1).statusCode())
                .isEqualTo(409);
    }

    private static Map<String, Long> balances(BankInstance instance) throws IOException, InterruptedException {
        Map<String, Long> balances = new TreeMap<>();
        instance.json("/balances").asMap().forEach((account, cents) -> balances.put(account, cents.getAsLong()));
        return balances;
    }
}
