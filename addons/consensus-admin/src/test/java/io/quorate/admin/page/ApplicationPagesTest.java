package io.quorate.admin.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.page.ShownApplication.Stateless;
import io.quorate.admin.status.GroupStatus;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.TypedStateMachine;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.group.Group;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("slow")
class ApplicationPagesTest {

    @TempDir
    private Path folder;

    /** The test's timeout ends the wait. */
    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(50);
        }
    }

    private static String state(JsonObject cluster) {
        return cluster.getAsJsonObject("verdict").get("state").getAsString();
    }

    @Test
    void verdictAndAdviceFollowTheGroupThroughAChangeOfEngineAndItsLosses() throws Exception {
        try (ShownApplication application = new ShownApplication(folder, 3, Optional.empty())) {
            Replica first = application.startReplica(1, "raft");
            assertThat(application.get(1, "/health/ready").body()).contains("knows no leader");
            application.startReplica(2, "raft");
            application.startReplica(3, "raft");
            await(() -> state(application.json(1, "/cluster")).equals("healthy"));
            await(() -> application.get(2, "/health/ready").statusCode() == 200);
            JsonObject status = application.json(1, "/status");
            assertThat(status.get("cluster").getAsString()).isEqualTo("seats");
            assertThat(status.get("history").getAsString()).isNotEmpty();
            assertThat(status.get("page").getAsString()).isEqualTo(application.url(1));
            assertThat(status.get("dataBytes").getAsLong()).isPositive();
            assertThat(status.get("keys").isJsonNull()).isTrue();

            first.admin().changeEngine("paxos", Map.of()).toCompletableFuture().join();
            await(() -> application.get(2, "/cluster/past").body().contains("paxos serves, generation 1"));

            application.stop(3);
            await(() -> application
                    .json(1, "/cluster")
                    .get("advice")
                    .toString()
                    .contains("quorate cluster replace 3 --endpoints localhost:7201"));
            application.stop(2);
            await(() -> state(application.json(1, "/cluster")).equals("no quorum"));
            assertThat(application.get(1, "/cluster").body())
                    .contains("does not answer", application.members.get(2).address())
                    .doesNotContain("quorate up", "quorate serve", "--config", "client_address");
            assertThat(application.get(1, "/health/ready").statusCode()).isEqualTo(503);
            assertThat(application.get(1, "/health/live").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void configuredEngineThatDoesNotRunIsShownWithItsRemedyAndHarmsNoHealth() throws Exception {
        try (ShownApplication application = new ShownApplication(folder, 1, Optional.empty())) {
            application
                    .startReplica(1, "raft")
                    .read(() -> true)
                    .toCompletableFuture()
                    .join();
            application.stop(1);
            application.startReplica(1, "paxos");

            await(() -> state(application.json(1, "/cluster")).equals("healthy"));
            await(() -> application.get(1, "/health/ready").statusCode() == 200);
            assertThat(application.get(1, "/status").body())
                    .contains("\"engine\":\"raft\"", "\"configuredEngine\":\"paxos\"", "\"transportTls\":false");
            assertThat(application.json(1, "/cluster").get("advice").toString())
                    .contains(
                            "Node 1 started with the engine paxos in the config, but raft runs. Name raft in the config",
                            "quorate cluster switch-engine paxos --endpoints localhost:7201");
        }
    }

    @Test
    void concernDegradesAndFailureEndsLiveness() throws Exception {
        try (ShownApplication application = new ShownApplication(folder, 1, Optional.empty())) {
            Replica replica = application.startReplica(1, "raft");
            await(() -> state(application.json(1, "/cluster")).equals("healthy"));

            Group.of(replica).addConcerns(() -> List.of(new Concern("a", "it is slow", "look", "quorate status")));
            Group.of(replica).addConcerns(() -> List.of(new Concern("b", "a file expires", "renew it", "")));
            await(() -> state(application.json(1, "/cluster")).equals("degraded"));
            await(() -> application.json(1, "/cluster").get("advice").toString().contains("Renew it."));
            assertThat(application.json(1, "/cluster").get("advice").toString())
                    .contains("It is slow. Look:", "quorate status --endpoints localhost:7201");
            assertThat(application
                            .statuses(1)
                            .of(0)
                            .orElseThrow()
                            .clusterHealth()
                            .getHealth())
                    .isEqualTo("degraded");
            assertThat(application.get(1, "/health/ready").statusCode()).isEqualTo(200);

            ApplicationGroup.of(replica).sessions().fail(new ConsensusError.StorageFailed("a bad block"));
            assertThat(application.get(1, "/health/live").body())
                    .startsWith("failed")
                    .contains("a bad block");
            assertThat(application.get(1, "/health/ready").statusCode()).isEqualTo(503);
        }
    }

    @Test
    void groupIsNotReadyWhileItWaitsAtAFailedCommand() throws Exception {
        try (ShownApplication application = new ShownApplication(folder, 2, Optional.empty())) {
            Replica replica = application.startNode(1).add(7, application.members.subList(0, 1), new Failing());
            await(() -> application.get(1, "/groups/7/health/ready").statusCode() == 200);
            Member absent = application.members.get(1);
            replica.admin()
                    .add(new Member(absent.id(), absent.address(), "", Member.Role.LEARNER))
                    .toCompletableFuture()
                    .join();

            replica.submit(Bytes.utf8("a"));
            await(() -> state(application.json(1, "/groups/7/cluster")).equals("waiting"));
            long position =
                    replica.admin().failedCommands().pending().orElseThrow().position();
            String advice = "quorate cluster reject " + position + " --endpoints localhost:7201 --group 7";
            await(() -> application.get(1, "/groups/7/cluster").body().contains(advice));
            assertThat(application.get(1, "/groups/7/health/ready").body())
                    .contains("not ready", "failed command at position " + position);
            assertThat(application.get(1, "/groups/7/health/live").statusCode()).isEqualTo(200);
            assertThat(application
                            .statuses(1)
                            .of(7)
                            .orElseThrow()
                            .clusterHealth()
                            .getHealth())
                    .isEqualTo("unhealthy");

            replica.admin().rejectCommand(position).toCompletableFuture().join();
            await(() -> application.get(1, "/groups/7/health/ready").statusCode() == 200);
            assertThat(application.get(1, "/groups/7/status").body()).contains("command-rejected");
        }
    }

    private static final class Failing extends TypedStateMachine<String, String> {
        Failing() {
            super(Codec.STRING, Codec.STRING);
        }

        @Override
        protected String execute(String command) {
            throw new AssertionError("planted");
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    @Test
    void groupOfANodeIsChosenInThePath() throws Exception {
        try (ShownApplication application = new ShownApplication(folder, 2, Optional.empty())) {
            List<ReplicaNode> nodes = List.of(application.startNode(1), application.startNode(2));
            List<Replica> sevens = new ArrayList<>();
            nodes.forEach(node -> sevens.add(node.add(7, application.members, new Stateless())));
            nodes.get(0).add(8, application.members, new Stateless());
            sevens.get(0).submit(Bytes.utf8("a")).toCompletableFuture().join();

            await(() -> state(application.json(1, "/groups/7/cluster")).equals("healthy"));
            assertThat(application.get(1, "/groups/7/cluster").body())
                    .contains("--endpoints localhost:7201 --group 7", application.url(2) + "/groups/7/");
            assertThat(application.json(1, "/groups/8/status").get("leader").getAsInt())
                    .isZero();
            assertThat(application.get(1, "/").body()).contains("groups/7/", "groups/8/");
            assertThat(application.get(1, "/groups/7").headers().firstValue("Location"))
                    .contains("7/");
            assertThat(application.get(1, "/groups/7/").body()).contains("page.js");
            for (String path : List.of("/status", "/groups/9/", "/groups/99999999999/", "/groups/7/metrics")) {
                assertThat(application.get(1, path).statusCode()).as(path).isEqualTo(404);
            }

            sevens.get(0).close();
            assertThat(application.get(1, "/groups/7/status").body()).contains("not open");
            nodes.get(0).open(7, new Stateless());
            await(() -> application.get(1, "/groups/7/health/ready").statusCode() == 200);
        }
    }

    @Test
    void sleepingLeaderCountsTheSilenceOfALostMember() throws Exception {
        try (ShownApplication application = new ShownApplication(folder, 3, Optional.empty())) {
            List<ReplicaNode> nodes = new ArrayList<>();
            for (int id = 1; id <= 3; id++) {
                nodes.add(application.startNode(id));
            }
            nodes.forEach(node -> node.add(7, application.members, new Stateless()));
            await(() -> state(application.json(1, "/groups/7/cluster")).equals("healthy"));
            await(() -> nodes.stream().allMatch(node -> node.status().asleep() == 1));
            int leader = application.json(1, "/groups/7/status").get("leader").getAsInt();

            application.stop(leader % 3 + 1);

            GroupStatus status = application.statuses(leader).of(7).orElseThrow();
            await(() -> status.clusterHealth().getHealth().equals("degraded"));
            assertThat(application
                            .json(leader, "/groups/7/cluster")
                            .get("advice")
                            .toString())
                    .contains("call ReplicaNode.replace")
                    .doesNotContain("cluster replace");
        }
    }

    @Test
    void onlyProbesAreServedWithoutAToken() throws Exception {
        String token = TokenText.make("ann");
        String users = UsersText.line(token, Role.READ, Optional.empty());
        try (ShownApplication application = new ShownApplication(folder, 1, Optional.of(UsersText.read(users)))) {
            Replica replica = application.startNode(1).add(7, application.members, new Stateless());
            String other = "Bearer " + TokenText.make("ann");
            for (String path :
                    List.of("/", "/groups/7/", "/groups/7/status", "/groups/7/cluster", "/groups/7/events")) {
                assertThat(application.get(1, path).statusCode()).as(path).isEqualTo(401);
                assertThat(application.get(1, path, "Authorization", other).statusCode())
                        .isEqualTo(401);
                assertThat(application
                                .get(1, path, "Authorization", "Bearer " + token)
                                .statusCode())
                        .isEqualTo(200);
            }
            assertThat(application.get(1, "/metrics").statusCode()).isEqualTo(401);
            HttpResponse<String> metrics = application.get(1, "/metrics", "Authorization", "Bearer " + token);
            assertThat(metrics.statusCode()).isEqualTo(404);
            assertThat(metrics.body()).contains("io.quorate:consensus-prometheus");
            assertThat(application.get(1, "/groups/7/health/live").statusCode()).isEqualTo(200);

            ApplicationGroup.of(replica).sessions().fail(new ConsensusError.StorageFailed("a secret"));
            for (String path : List.of("/groups/7/health/live", "/groups/7/health/ready")) {
                assertThat(application.get(1, path).statusCode()).isEqualTo(503);
                assertThat(application.get(1, path).body().strip()).isIn("failed", "not ready");
                assertThat(application
                                .get(1, path, "Authorization", "Bearer " + token)
                                .body())
                        .contains("a secret");
            }
        }
    }
}
