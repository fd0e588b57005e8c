package io.quorate.server.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Codec;
import io.quorate.api.Concern;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedStateMachine;
import io.quorate.backup.archive.Identities;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.group.Group;
import io.quorate.server.node.TestNodes;
import io.quorate.support.OpenParts;
import io.quorate.testing.ExternalProgram;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster page of an application's group, in a browser. */
@Tag("slow")
class ApplicationPageTest {

    private static final String TEXT = "document.body.innerText";

    @TempDir
    private Path folder;

    @Test
    void pageShowsVersionsAndConcernsAsTextAndNothingAboutKeys() throws Exception {
        ExternalProgram.CHROMIUM.require();
        List<String> addresses =
                UnusedPorts.find(6).stream().map(port -> "localhost:" + port).toList();
        List<Member> members = Member.voters(addresses.get(0), addresses.get(1));
        List<Replica> replicas = new ArrayList<>();
        List<Echo> echoes = new ArrayList<>();
        try (OpenParts parts = new OpenParts();
                Browser browser = Browser.start(Files.createDirectory(folder.resolve("browser")))) {
            for (int id = 1; id <= 2; id++) {
                ReplicaNode node = parts.add(ReplicaNode.builder(NodeId.of(id), members, folder.resolve("node-" + id))
                        .engine("raft")
                        .transport("grpc")
                        .admin(addresses.get(3 + id), Map.of("http_listen", addresses.get(1 + id)))
                        .start());
                echoes.add(new Echo(id));
                Replica replica = node.add(7, members, echoes.getLast());
                replicas.add(replica);
                Group.of(replica).addConcerns(() -> List.of(new Concern("own", "a <b>bold</b> problem", "look", "")));
            }
            try (Tab page = browser.open("http://" + addresses.get(2) + "/groups/7")) {
                page.await(TEXT + ".includes('2 of 2 nodes') && " + TEXT + ".includes('group 7')");
                page.await("/app version1.*app version2/.test(document.getElementById('nodes').textContent)");
                page.await("/committed: \\d/.test(document.getElementById('plots').textContent)");
                parts.add(replicas.getLast().typed(echoes.getLast()).follow(FeedPlace.START, event -> {}));
                page.await("/Node 1: events after position 0, .* back, .*No reader.*Node 2: .*Reader local: up to date/"
                        + ".test(document.getElementById('feed').textContent)");
                page.value("document.getElementById('own').open = true");
                page.show(1400, 900, false);
                page.picture(Path.of("target/pages/application.png"));

                assertThat(page.value(TEXT).replace("arrow keys", ""))
                        .contains("a <b>bold</b> problem", "Positions committed per second")
                        .doesNotContain("keys", "store", "config", "Client protocols", "unknown", "Backups");
                assertThat(page.value("document.querySelector('#name a').pathname"))
                        .isEqualTo("/");
                page.show(390, 900, false);
                assertThat(page.value("document.documentElement.scrollWidth")).isEqualTo("390");
                page.picture(Path.of("target/pages/application-390.png"));
                assertThat(page.problems()).isEmpty();

                replicas.getFirst().close();
                page.await("document.getElementById('state').textContent === 'Node 1 has closed this group'");
            }
        }
    }

    @Test
    void pageShowsHowFarTheBackupsReachAndWhyTheyFail() throws Exception {
        ExternalProgram.CHROMIUM.require();
        List<String> addresses =
                UnusedPorts.find(3).stream().map(port -> "localhost:" + port).toList();
        Path store = Files.createFile(folder.resolve("store"));
        Echo echo = new Echo(1);
        try (Replica replica = Replica.builder(
                                NodeId.of(1), Member.voters(addresses.get(0)), folder.resolve("node"), echo)
                        .engine("raft")
                        .transport("grpc")
                        .limits(SubmitLimits.DEFAULT.withTimeout(TestNodes.PATIENCE))
                        .admin(addresses.get(1), Map.of("http_listen", addresses.get(2)))
                        .backups(Map.of(
                                "folder",
                                store.toString(),
                                "log_interval",
                                "20ms",
                                "recipients",
                                Identities.generate().recipient()))
                        .start();
                Browser browser = Browser.start(Files.createDirectory(folder.resolve("browser")));
                Tab page = browser.open("http://" + addresses.get(2) + "/")) {
            replica.typed(echo).submit("first").toCompletableFuture().join();
            page.await("/no position yet[^]*none known/.test("
                    + TEXT
                    + ") && "
                    + TEXT
                    + ".includes('cannot be backed up')");
            page.show(1400, 900, false);
            page.picture(Path.of("target/pages/backups.png"));
            assertThat(page.value(TEXT)).doesNotContain(store.toString());

            Files.delete(store);
            page.await("/reachposition \\d+behindnothing/.test(document.getElementById('backups').textContent)");
            assertThat(page.problems()).isEmpty();
        }
    }

    private static final class Echo extends TypedStateMachine<String, String> implements FeedSource {
        private final int version;

        Echo(int version) {
            super(Codec.text(text -> text), Codec.text(text -> text));
            this.version = version;
        }

        @Override
        public int stateMachineVersion() {
            return version;
        }

        @Override
        protected String execute(String command) {
            return command;
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }
}
