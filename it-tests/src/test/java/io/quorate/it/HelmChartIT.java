package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.ChartPods.Container;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.testing.ExternalProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the chart renders is sound, and runs a cluster when its steps come in Helm's order. */
@Timeout(480)
@Tag("slow")
class HelmChartIT {

    private static final String QUORATE = "/opt/quorate/bin/quorate";
    private static final String SECURE =
            "insecure=false,tls.secret=tls,users.secret=users,protocols.redis=true,protocols.etcd=true";
    private static final String RECIPIENT =
            "backup.recipients={age10yr5y8g2f2f96s360d92lqtanxlweyp20qfclk9z9dm7uqjlccfswq4t3f}";

    @TempDir
    Path directory;

    @BeforeAll
    static void needsHelm() {
        ExternalProgram.HELM.require();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    replica=5|replica
                    replicas=3|add "insecure: true"
                    tls.secret=a|set tls.secret and users.secret
                    replicas=2|with two voters
                    resources.limits.memory=256Mi|at least 512Mi
                    resources.limits=null|at least 512Mi
                    users.secret=users|needs tls.secret
                    service.type=LoadBalancer|set users.secret
                    zones={a,b}|zones has 2 entries for 3 replicas
                    backup.claim=backups|set backup.recipients
                    restore.from=old|a restore needs
                    transportChange.step=3|step 3 has no transportChange
                    transportChange.to=thrift|no effect at step 0
                    transportChange.step=1|would change nothing
                    tls.secret=a,transportChange.step=1,transportChange.to=thrift|would turn TLS off
                    transportChange.step=1,transportChange.tlsSecret=a,transportChange.insecure=true|not both
                    tls.secret=a,transportChange.step=1,transportChange.insecure=true|tls.clients set to false
                    tls.secret=a,transportChange.step=1,transportChange.tlsSecret=b|within that Secret
                    insecure=true,settings.cluster.founding=majority|cluster.founding, which the chart decides
                    insecure=true,settings.consensus.storage_type=memory|storage_type, which the chart decides
                    """)
    void refusesMistakes(String values, String message) throws Exception {
        assertThat(ChartRelease.refusal("shop", values)).contains(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replicas=3",
                "transportChange.step=1,transportChange.tlsSecret=tls",
                "tls.secret=tls,transportChange.step=2,transportChange.to=thrift,transportChange.tlsSecret=tls",
                "tls.secret=tls,tls.clients=false,transportChange.step=2,transportChange.insecure=true",
                "replicas=7,tls.secret=tls,tls.clients=false,protocols.thrift=true",
                "settings.consensus.transport=thrift,settings.kv.digest_interval=2000000,zones={a,b,c}",
                SECURE + ",backup.claim=backups," + RECIPIENT,
                "backup.s3.url=s3://backups/shop,backup.s3.role=web_identity," + RECIPIENT
            })
    void configsHaveNoMistakes(String values) throws Exception {
        YamlNode configMap = ChartRelease.render("shop", values).object("ConfigMap", "-config");
        Path file = Files.writeString(directory.resolve("quorate.toml"), configMap.text("data", "quorate.toml"));
        Config config = new ConfigReader().read(file, Map.of(), List.of());
        assertThat(config.mistakes()).isEmpty();
    }

    @Test
    void aContainerThatRestartsStaysAtTheStepOfItsPod() throws Exception {
        String old = "tls.secret=old,tls.clients=false";
        ChartRelease before = ChartRelease.render("shop", old);
        ChartRelease during =
                ChartRelease.render("shop", old + ",transportChange.step=1,transportChange.tlsSecret=new");
        YamlNode live = during.object("ConfigMap", "-config").at("data");
        assertThat(live.text("ports")).isEqualTo("1 grpc+tls:old grpc+tls:new");
        for (String file : live.keys()) {
            Files.writeString(directory.resolve(file), live.text(file));
        }

        for (ChartRelease ofPod : List.of(before, during)) {
            assertThat(servedConfig(ofPod, live.text("node.sh")))
                    .isEqualToIgnoringWhitespace(
                            ofPod.object("ConfigMap", "-config").text("data", "quorate.toml"));
        }
    }

    /** Runs the script of a node's container, and returns the config that it would serve. */
    private String servedConfig(ChartRelease ofPod, String script) throws Exception {
        String here = script.replace(QUORATE, "show")
                .replace("exec ", "")
                .replace("/tmp/", "own-")
                .replace("/etc/quorate", ".")
                .replace("/var/lib/quorate", "data");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "show() { cat \"$3\"; }\n" + here, "node.sh", "serve")
                .directory(directory.toFile())
                .redirectErrorStream(true);
        for (YamlNode variable :
                ofPod.nodeTemplate().list("spec", "containers").get(0).list("env")) {
            builder.environment().put(variable.text("name"), variable.text("value"));
        }
        builder.environment().put("POD", "shop-0");
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void scalingRestartsNoPodAndReusesNoNumber() throws Exception {
        ChartRelease three = ChartRelease.render("shop", "replicas=3");
        ChartRelease six = ChartRelease.render("shop", "replicas=6,removedNodes={4,5}");
        assertThat(six.nodeTemplate()).isEqualTo(three.nodeTemplate());
        assertThat(six.object("ConfigMap", "-config").text("data", "nodes"))
                .contains("shop-2 3 voter", "shop-3 6 voter", "shop-5 8 learner");
        assertThat(ChartRelease.render("shop", "settings.log.level=debug").nodeTemplate())
                .isNotEqualTo(three.nodeTemplate());
        // The first process of a container cannot be killed from inside.
        assertThat(three.nodeTemplate().text("spec", "shareProcessNamespace")).isEqualTo("true");
    }

    @Test
    void monitoringHasTheAlertsAndTheDashboardOfDeploy() throws Exception {
        ChartRelease release =
                ChartRelease.render("shop", "monitoring.rules.enabled=true,monitoring.dashboard.enabled=true");
        assertThat(release.object("PrometheusRule", "").text("spec"))
                .contains("QuorateNoLeader", "{{ $labels.instance }}");
        assertThat(release.object("ConfigMap", "-dashboard").text("data", "quorate.json"))
                .isEqualTo(Files.readString(Quorate.root().resolve("deploy/grafana/quorate.json")));
    }

    @Test
    void aClusterGrowsIsRepairedShrinksAndIsRestored() throws Exception {
        ChartRelease one = ChartRelease.render("shop", SECURE + ",replicas=1,removedNodes={2,3}");
        try (ChartPods pods = new ChartPods(directory.resolve("shop"), "shop")) {
            createSecrets(pods);
            Container first = install(pods, ChartRelease.render("shop", SECURE + ",replicas=1"));
            ChartRelease three = ChartRelease.render("shop", SECURE);
            succeeds(pods.start(three, 0, QUORATE, "kv", "put", "greeting", "hello")
                    .end());

            pods.apply(three.object("ConfigMap", "-config"));
            Container second = pods.start(three, 1);
            Process third = pods.start(three, 2).process();
            succeeds(pods.runJob(three, "join"));
            for (int port : List.of(6379, 2379)) {
                while (!listens(pods.port(2, port))) {
                    assertThat(third.waitFor(100, TimeUnit.MILLISECONDS)).isFalse();
                }
            }
            replaceSecond(pods, three, second);
            refusesUnsafeUpgrades(pods, three);

            succeeds(pods.runJob(one, "check"));
            pods.apply(one.object("ConfigMap", "-config"));
            succeeds(pods.runJob(one, "await"));
            fails(pods.runJob(three, "check"), "its number cannot return");
            succeeds(pods.start(one, 0, QUORATE, "cluster", "backup", "last.backup")
                    .end());

            loseVolume(pods, 0, first);
            // It begins no second cluster. The removed nodes may call it before it says why.
            pods.start(one, 0).awaitOutput("says that the cluster was bootstrapped|runs a group that has data");
        }
        restore(directory.resolve("shop/last.backup"));
    }

    private static boolean listens(int port) {
        try {
            new Socket(InetAddress.getLoopbackAddress(), port).close();
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void createSecrets(ChartPods pods) throws IOException {
        Path secrets = directory.resolve("secrets");
        succeeds(Quorate.runHere("init", secrets.toString(), "--name=shop", "--secure", "--tls-name=*.shop.db.svc"));
        try (Stream<Path> files = Files.list(secrets.resolve("tls"))) {
            pods.createSecret("tls", files.toList());
        }
        pods.createSecret("users", List.of(secrets.resolve("users"), secrets.resolve("tokens/admin.token")));
    }

    private static Container install(ChartPods pods, ChartRelease release) throws Exception {
        pods.apply(release.object("ConfigMap", "-config"));
        Container node = pods.start(release, 0);
        succeeds(pods.runJob(release, "await"));
        pods.apply(release.object("ConfigMap", "-founded"));
        return node;
    }

    private static void replaceSecond(ChartPods pods, ChartRelease three, Container second) throws Exception {
        loseVolume(pods, 1, second);
        fails(pods.runJob(three, "check"), "namespace default has no quorum without node 3");
        Container replace = pods.start(three, 0, QUORATE, "cluster", "replace", "2");
        while (replace.process().isAlive()) {
            // As Kubernetes does after each exit.
            Process node = pods.start(three, 1).process();
            node.onExit()
                    .applyToEither(replace.process().onExit(), ended -> ended)
                    .join();
        }
        succeeds(replace.end());
    }

    private static void refusesUnsafeUpgrades(ChartPods pods, ChartRelease three) throws Exception {
        Map<String, String> refusals = Map.of(
                "replicas=1",
                "node 2 is a member, and would lose its pod",
                "removedNodes={2}",
                "shop-1 is node 2, and would become node 3",
                "settings.log.level=loud",
                "the new config has mistakes",
                "clusterName=other",
                "cannot become other",
                "users.secret=,insecure=true",
                "runs with users.secret, which these values lack");
        for (Map.Entry<String, String> each : refusals.entrySet()) {
            ChartRelease next = ChartRelease.render("shop", SECURE + "," + each.getKey());
            fails(pods.runJob(next, "check"), each.getValue());
        }
        fails(pods.start(three, 3).end(), "not kubectl scale");
    }

    private static void loseVolume(ChartPods pods, int pod, Container node) throws Exception {
        node.process().destroyForcibly().waitFor();
        Files.move(pods.volume(pod), pods.volume(pod).resolveSibling("lost"));
    }

    private void restore(Path backup) throws Exception {
        ChartRelease again = ChartRelease.render("again", "replicas=1,restore.upload=true");
        try (ChartPods pods = new ChartPods(directory.resolve("again"), "again")) {
            pods.apply(again.object("ConfigMap", "-config"));
            Container waiting = pods.startInit(again, 0);
            Container receiving = pods.startInit(again, 0, "sh", "/etc/quorate/node.sh", "receive");
            try (OutputStream in = receiving.process().getOutputStream()) {
                Files.copy(backup, in);
            }
            succeeds(receiving.end());
            succeeds(waiting.end());
            install(pods, again);
            assertThat(pods.start(again, 0, QUORATE, "kv", "get", "greeting")
                            .end()
                            .out())
                    .contains("hello");
            assertThat(pods.startInit(again, 0).end().out()).contains("nothing to restore");
        }
    }

    private static void succeeds(Quorate.Result result) {
        assertThat(result.exit()).as(result.out() + result.err()).isZero();
    }

    private static void fails(Quorate.Result result, String message) {
        assertThat(result.out()).contains(message);
        assertThat(result.exit()).isNotZero();
    }
}
