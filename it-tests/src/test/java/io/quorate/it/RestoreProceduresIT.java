package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual's ways to restore a lost cluster. Folders, hosts and ports are replaced, and each cluster has one
 * node.
 */
@Timeout(900)
@Tag("slow")
class RestoreProceduresIT {
    /** Stands in for what needs root, or other machines. */
    private static final String MACHINE = """
            set -e
            quorate() {
                [ "$1" != init ] || set -- "$@" --nodes 1 --client-port 0 --peer-port 0 --http-port 0
                /opt/quorate/bin/quorate "$@"
            }
            chown() { :; }
            systemctl() { $(sed -n "s/%i/${3#*@}/; s/^ExecStart=//p" unit) & node=$!; }
            stop() { kill $node; wait $node || true; node=; }
            trap '[ -z "$node" ] || stop; quorate down --kill --dir shop-2 || true; quorate down --kill --dir shop || true' EXIT
            serves() {
                quorate kv get greeting --timeout 90 --dir "$1" | grep -x hello
                until quorate namespace list --dir "$1" | grep 'jobs.*ready'; do
                    [ $SECONDS -lt 200 ]
                    sleep 0.2
                done
                quorate kv get job --namespace jobs --timeout 90 --dir "$1" | grep -x first
            }
            rm -rf shop-2
            """;

    @TempDir
    static Path directory;

    private static SharedJvm shared;
    private static String recipient;

    @BeforeAll
    static void loseACluster() throws Exception {
        shared = SharedJvm.start(directory, "-XX:TieredStopAtLevel=1");
        recipient = Quorate.runHere("cluster", "backup", "keygen", directory + "/backup.key")
                .out()
                .strip();
        Files.writeString(
                directory.resolve("backup.toml"),
                "[backup]%nfolder = '%s/store'%nrecipients = '%s'%nlog_interval = '50ms'%n"
                        .formatted(directory, recipient));
        Files.writeString(
                directory.resolve("unit"),
                here(Files.readString(Quorate.root().resolve("deploy/systemd/quorate@.service"))));
        run("""
                quorate init shop
                cat backup.toml >> shop/quorate.toml
                quorate up --dir shop
                quorate namespace create jobs --dir shop
                quorate kv put greeting hello --dir shop
                quorate kv put job first --namespace jobs --dir shop
                until [ "$(ls store/shop/*/snapshots/*.txt | wc -l)" -ge 2 ]; do
                    [ $SECONDS -lt 200 ]
                    sleep 0.2
                done
                quorate down --dir shop
                rm -r shop/data
                """);
    }

    @AfterAll
    static void stop() {
        shared.close();
    }

    private static String here(String text) {
        return text.replace("/opt/quorate/bin/quorate", shared.command().toString())
                .replace("/etc/quorate", directory + "/etc")
                .replace("/var/lib/quorate", directory + "/var")
                .replace("db1,db2,db3", "localhost");
    }

    private static String run(String script) throws Exception {
        Path log = Files.createTempFile(directory, "script", ".log");
        ProcessBuilder bash = new ProcessBuilder("bash", "-c", here(MACHINE + script))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        Quorate.prepare(bash.environment());
        return succeeds(new ChartPods.Container(bash.start(), log).end());
    }

    private static String succeeds(Quorate.Result result) {
        assertThat(result.exit()).as(result.out()).isZero();
        return result.out();
    }

    private static List<String> blocksOf(String heading) throws IOException {
        ManualPage page = ManualPage.read("docs/server/BACKUPS.md");
        String section = page.text().split("\n### " + heading + "\n", 2)[1].split("\n##", 2)[0];
        return page.blocks().stream()
                .map(ManualPage.Block::code)
                .filter(section::contains)
                .toList();
    }

    @Test
    void inAShell() throws Exception {
        run(String.join("", blocksOf("In a shell")) + "serves shop-2");
    }

    @Test
    void withSystemdAlsoWhereOnlyTheUnitNamesTheFolder() throws Exception {
        String warning = "set server.data_dir to";
        assertThat(run(String.join("", blocksOf("With systemd")) + "serves /etc/quorate"))
                .doesNotContain(warning);

        assertThat(run("""
                                sed -i 's|^data_dir = .*|data_dir = "data"|' /etc/quorate/quorate.toml
                                systemctl enable --now quorate@1
                                serves /etc/quorate
                                """)).contains(warning);
    }

    @Test
    void anOverrideOfTheFolderDoesNotHideARestore() throws Exception {
        assertThat(run("""
                                quorate init shop-2
                                quorate cluster restore store --of shop --at latest --identity backup.key --config shop-2/quorate.toml
                                ! timeout 60 /opt/quorate/bin/quorate serve --config shop-2/quorate.toml --node 1 --set server.data_dir=other
                                """)).contains("but would begin with nothing");
    }

    @Test
    void withHelm() throws Exception {
        ExternalProgram.HELM.require();
        List<String> blocks = blocksOf("With Helm");
        Files.writeString(directory.resolve("restore.yaml"), blocks.get(0));
        Files.writeString(
                directory.resolve("values.yaml"), "backup: {claim: backups, recipients: [" + recipient + "]}");
        List<String[]> steps =
                blocks.get(1).lines().map(line -> line.split("[ =]")).toList();
        String[] secret = steps.get(0);
        String[] install = steps.get(1);
        String[] exec = steps.get(2);
        ChartRelease release = ChartRelease.render(
                install[2], "replicas=1", directory.resolve(install[5]), directory.resolve(install[7]));
        try (ChartPods pods = new ChartPods(directory.resolve("pods"), release.name())) {
            Files.createDirectories(pods.volume(0));
            Files.createSymbolicLink(pods.volume(0).resolveSibling("backups"), directory.resolve("store"));
            pods.createSecret(secret[4], List.of(directory.resolve(secret[6])));
            pods.apply(release.object("ConfigMap", "-config"));
            assertThat(succeeds(pods.startInit(release, 0).end())).contains("namespace jobs reaches");
            pods.start(release, 0);
            succeeds(pods.runJob(release, "await"));

            String quorate = "/opt/quorate/bin/" + exec[4];
            String listed;
            do {
                listed = succeeds(
                        pods.start(release, 0, quorate, exec[5], exec[6]).end());
            } while (!listed.contains("ready"));
            assertThat(succeeds(pods.start(release, 0, quorate, "kv", "get", "greeting")
                            .end()))
                    .contains("hello");
            assertThat(succeeds(pods.start(release, 0, quorate, "kv", "get", "job", "--namespace=jobs")
                            .end()))
                    .contains("first");
        }
    }
}
