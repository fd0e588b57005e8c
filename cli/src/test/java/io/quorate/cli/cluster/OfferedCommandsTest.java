package io.quorate.cli.cluster;

import static io.quorate.cli.cluster.FolderCluster.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.status.CommandOptions;
import io.quorate.admin.status.ShellWord;
import io.quorate.admin.status.StatusNotes;
import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.cli.Cli;
import io.quorate.cli.Main;
import io.quorate.cli.cluster.OfferedCommand.Subject;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.local.FolderMembers;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.group.Group;
import io.quorate.server.JsonText;
import io.quorate.server.node.TestNamespaces;
import io.quorate.server.node.TestNodes;
import io.quorate.support.OpenParts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands that pages offer, as a shell splits them: those for the loss of nodes, and each
 * {@link OfferedCommand} as the command of a concern.
 */
@Tag("slow")
class OfferedCommandsTest {

    private static final String REJECT = "quorate cluster reject ";
    private static final String REPLACE = "quorate cluster replace ";

    private static final String ADD = "quorate cluster add %s --address %s";
    private static final String UP = "quorate up";
    private static final String RECOVER = "quorate cluster recover";
    private static final String SERVE = "quorate serve --config %s --node %s";
    private static final String RENEW = "quorate tls renew --dir ";

    /** The commands that need a cluster's folder, and have a test of their own. */
    private static final List<String> OF_A_FOLDER = List.of(ADD, UP, RECOVER, SERVE, RENEW);

    private static final Duration LOOK_PERIOD = Duration.ofMillis(200);

    private static List<OfferedCommand> inSources = List.of();

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Concern> concerns = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @BeforeAll
    static void readSources() throws IOException {
        inSources = OfferedCommand.all();
    }

    @AfterEach
    void closeClient() {
        http.close();
    }

    @Test
    void commandsRunOnAServerAndInItsNamespace() throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(
                folder, 3, "http.listen=localhost:0", "consensus.engine=raft", "server.admin=local")) {
            TestNamespaces namespaces = new TestNamespaces(nodes);
            namespaces.create("shop", "raft", 1, 2, 3);
            for (String name : List.of("default", "shop")) {
                namespaces.replica(1, name).status().add(status -> {
                    concerns.forEach(concern -> StatusNotes.concern(status, concern));
                });
            }
            String server = "http://" + nodes.node(1).httpAddress().orElseThrow() + "/";
            String shop = server + "namespaces/shop/";
            runAllOfTheSources(Subject.NAMESPACE, shop);
            runAllOfTheSources(Subject.SERVER, server);

            concerns.add(new Concern("planted", "it is late", "hurry", "quorate cluster explain"));
            await(() -> Cli.run("namespace", "list", "--endpoints", nodes.address(2))
                    .out()
                    .contains("node 1: has a concern"));
            await(() -> Cli.run("namespace", "list", "--json", "--endpoints", nodes.address(2))
                    .out()
                    .contains("\"hasConcern\":true"));
            String status = "quorate status --endpoints " + nodes.address(1) + " --namespace shop --plain-token";
            assertThat(runPatiently(status).out())
                    .contains("hurry: quorate cluster explain --endpoints " + nodes.address(1)
                            + " --plain-token --namespace shop");
            concerns.clear();

            nodes.stop(3);
            beginReplacement(shop);
            String replace = awaitOffer(server, REPLACE);
            nodes.start(3);
            assertThat(succeeded(runPatiently(replace)).out()).contains("is a voter");

            nodes.stop(3);
            nodes.stop(2);
            runWithoutQuorum(shop);
            awaitOffer(server, "quorate namespace list");
            runWithoutQuorum(server);
        }
    }

    @Test
    void commandsRunOnAnApplicationsReplica() throws Exception {
        try (Application app = new Application(folder)) {
            String listen = unusedAddress();
            Replica first = app.start(
                    1,
                    app.builder(1, 3)
                            .engine("raft", ledByFirst(1))
                            .admin(app.adminPort(1), Map.of("http_listen", listen)));
            startFollower(app, 2);
            startFollower(app, 3);
            Group.of(first).addConcerns(() -> List.copyOf(concerns));
            Application.add(first, 1);
            String page = "http://" + listen + "/";
            runAllOfTheSources(Subject.REPLICA, page);

            app.stop(3);
            String replace = beginReplacement(page);
            startFollower(app, 3);
            assertThat(succeeded(runPatiently(replace)).out()).contains("is a voter");

            app.stop(3);
            app.stop(2);
            runWithoutQuorum(page);
        }
    }

    @Test
    void commandsRunOnAGroupOfANode() throws Exception {
        try (Application app = new Application(folder);
                OpenParts parts = new OpenParts()) {
            String listen = unusedAddress();
            ReplicaNode node = parts.add(ReplicaNode.builder(NodeId.of(1), app.members(3), app.data(1))
                    .engine("raft")
                    .transport("grpc")
                    .storageSettings(Application.SMALL_SEGMENTS)
                    .admin(app.adminPort(1), Map.of("http_listen", listen))
                    .start());
            Group.of(addGroup(app, node, 1)).addConcerns(() -> List.copyOf(concerns));
            addGroup(app, app.startNode(2, 3), 2);
            Application.add(addGroup(app, app.startNode(3, 3), 3), 1);
            String page = "http://" + listen + "/groups/7/";
            runAllOfTheSources(Subject.GROUP_OF_NODE, page);

            app.stop(3);
            await(() -> get(page).contains("call ReplicaNode.replace"));
            assertThat(offers(page)).noneMatch(command -> command.startsWith(REPLACE));

            app.stop(2);
            runWithoutQuorum(page);
        }
    }

    @Test
    void commandsRunOnAFolderWhoseNameMeansSomethingToAShell() throws Exception {
        Path directory = folder.resolve("it's $HOME; *");
        try (FolderCluster cluster = new FolderCluster(directory, "--nodes=1", "--name=odd")) {
            String dir = " --dir " + ShellWord.of(directory);
            CommandOptions options = new CommandOptions(CommandOptions.NAME, dir, "", "");
            succeeded(run(options.complete(UP)));
            cluster.ok("namespace", "create", "shop", "--timeout", "60");
            String server = "http://" + cluster.config(1).httpAddress() + "/";
            for (String page : List.of(server, server + "namespaces/shop/")) {
                String status = awaitOffer(page, "quorate status");
                assertThat(status).contains(dir);
                succeeded(runPatiently(status));
            }

            assertThat(runPatiently(options.complete(RECOVER)).err()).contains("needs no recovery");
            String serve = SERVE.formatted(ShellWord.of(cluster.folder().config()), 1);
            runUntilItWaitsForItsPort(options.complete(serve));

            new FolderMembers(cluster.folder()).addLearner(NodeId.of(2), Map.of(), "");
            cluster.start(2);
            String stranger = "http://" + cluster.node(2).httpAddress().orElseThrow() + "/";
            succeeded(runPatiently(awaitOffer(stranger, "quorate cluster add 2")));

            Path secure = directory.resolve("secure");
            succeeded(Cli.run(
                    "init",
                    secure.toString(),
                    "--secure",
                    "--nodes=1",
                    "--client-port=0",
                    "--peer-port=0",
                    "--http-port=0"));
            succeeded(run(options.complete(RENEW + ShellWord.of(secure))));
        }
    }

    private static void startFollower(Application app, int node) {
        app.start(node, app.builder(node, 3).engine("raft", ledByFirst(node)).admin(app.adminPort(node)));
    }

    private static Replica addGroup(Application app, ReplicaNode node, int id) {
        return node.add(7, app.members(3), new Application.Counter(), "raft", ledByFirst(id));
    }

    /** Settings of Raft with which the leader stays, since {@code status} fails during an election. */
    private static Map<String, String> ledByFirst(int node) {
        return Map.of(
                "priority", node == 1 ? "100" : "0", "election_timeout_min", "2s", "election_timeout_max", "2500ms");
    }

    /** Lets the page of a group of three offer each command for a concern, and runs what the page makes of it. */
    private void runAllOfTheSources(Subject subject, String page) throws Exception {
        Map<String, List<String>> samples = Map.of(
                REJECT,
                List.of("4711"),
                REPLACE,
                List.of("3"),
                "quorate cluster switch-engine ",
                List.of("raft"),
                "quorate cluster transfer-leader ",
                List.of("1"),
                "quorate kv delete ",
                List.of("key"));
        List<String> commands = inSources.stream()
                .filter(each -> each.isFor(subject) && !OF_A_FOLDER.contains(each.text()))
                .map(each -> each.with(samples))
                .distinct()
                .sorted()
                .toList();
        commands.forEach(command -> concerns.add(new Concern("planted", "try " + command, "run", command)));
        List<String> offered = new ArrayList<>();
        await(() -> {
            offered.clear();
            offered.addAll(lines(page, "advice")
                    .filter(OfferedCommandsTest::isPlanted)
                    .map(line -> (String) line.get("command"))
                    .toList());
            return offered.size() == commands.size() && get(page).contains("\"3 of 3 nodes\"");
        });
        concerns.clear();
        for (String command : offered) {
            runOnHealthyGroup(subject, command);
        }
    }

    private static boolean isPlanted(Map<?, ?> line) {
        return String.valueOf(line.get("text")).contains("ry quorate ");
    }

    private void runOnHealthyGroup(Subject subject, String command) throws Exception {
        if (subject == Subject.NAMESPACE && !command.contains(" --namespace shop") && !command.endsWith("--help")) {
            assertThat(runPatiently(command + " --namespace shop").err())
                    .as("%s lacks its namespace", command)
                    .contains("is not for one namespace");
        }
        Cli run = runPatiently(command);
        if (command.startsWith(REJECT)) {
            assertThat(run.err()).contains("no replica that answers waits at position 4711");
            return;
        }
        assertThat(run.exit()).as("%s: %s", command, run).isZero();
        assertThat(run.err()).as(command).doesNotContain("has no effect");
    }

    /** Runs the offered replacement of node 3 until it waits for that node, and returns the command. */
    private String beginReplacement(String page) throws Exception {
        String command = awaitOffer(page, REPLACE + "3");
        assertThat(runPatiently(command + " --wait 0").err()).as(command).contains("node 3 is a learner now");
        return command;
    }

    private void runWithoutQuorum(String page) throws Exception {
        await(() -> get(page).contains("\"state\":\"no quorum\"") && get(page).contains("\"1 of 3 nodes"));
        for (String command : offers(page)) {
            Cli run = runPatiently(command);
            // The status reports by its exit code that nothing is served.
            int expected = command.startsWith("quorate status") ? ExitCode.FAILED : ExitCode.DONE;
            assertThat(run.exit()).as("%s: %s", command, run).isEqualTo(expected);
            assertThat(run.out()).as(command).isNotEmpty();
        }
    }

    private String awaitOffer(String page, String start) {
        List<String> found = new ArrayList<>();
        await(() -> found.addAll(
                offers(page).stream().filter(each -> each.startsWith(start)).toList()));
        return found.getFirst();
    }

    private List<String> offers(String page) {
        return lines(page, "advice", "commands")
                .map(line -> String.valueOf(line.get("command")))
                .filter(command -> !command.isEmpty())
                .distinct()
                .toList();
    }

    private Stream<Map<?, ?>> lines(String page, String... lists) {
        Map<String, ?> cluster = JsonText.object(get(page));
        return Stream.of(lists)
                .flatMap(list -> cluster.get(list) instanceof List<?> lines ? lines.stream() : Stream.empty())
                .map(line -> (Map<?, ?>) line);
    }

    private String get(String page) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(page + "cluster")).build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }

    private Cli runPatiently(String command) throws Exception {
        return run(command.endsWith("--help") ? command : command + " --timeout 60");
    }

    /** Starts a node that runs already, so that the second one gets no further than to its port. */
    private void runUntilItWaitsForItsPort(String command) throws Exception {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        String[] arguments = arguments(command);
        Thread node = Thread.ofPlatform().start(() -> Main.run(writer, writer, arguments));
        await(() -> !node.isAlive() || output.toString().contains("cannot listen at"));
        node.interrupt();
        node.join();
        assertThat(output.toString()).contains("node 1 cannot listen at");
    }

    private Cli run(String command) throws IOException, InterruptedException {
        return Cli.run(arguments(command));
    }

    private String[] arguments(String command) throws IOException, InterruptedException {
        // Without these, it would call whatever listens at the default port.
        assertThat(command).containsAnyOf(" --endpoints ", " --dir ", " --config ", " --help");
        Path backup = Files.createTempDirectory(folder, "backup").resolve("quorate.backup");
        String line = command.replace(" quorate.backup", " " + ShellWord.of(backup));
        Process shell = new ProcessBuilder("sh", "-c", "printf '%s\\n' " + line).start();
        List<String> words = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertThat(shell.waitFor()).as(line).isZero();
        return words.stream().skip(1).toArray(String[]::new);
    }

    /** Looks seldom, since each look makes a node ask all its peers. */
    private static void await(BooleanSupplier condition) {
        TestNodes.await(() -> {
            LockSupport.parkNanos(LOOK_PERIOD.toNanos());
            return condition.getAsBoolean();
        });
    }

    private static String unusedAddress() throws IOException {
        return "localhost:" + UnusedPorts.find(1).getFirst();
    }
}
