package io.quorate.it;

import static io.quorate.it.ObservedGroup.COUNT;
import static io.quorate.it.ObservedGroup.await;
import static io.quorate.it.ObservedGroup.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.Codec;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedFollower;
import io.quorate.api.FeedPlace;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedReplica;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.micrometer.RemoteClientMetrics;
import io.quorate.micrometer.ReplicaMetrics;
import io.quorate.process.UnusedPorts;
import io.quorate.support.observe.CallRecorder;
import io.quorate.support.observe.CallTracer;
import io.quorate.support.observe.Observers;
import io.quorate.support.observe.TracePlace;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The timers of calls count exactly, and an admin port serves what the dashboard and the alerts ask for. */
@Timeout(300)
@Tag("slow")
class CallMetricsTest {

    private static final Pattern SELECTOR =
            Pattern.compile("\\{__name__=~\"([^\"]+)\"([^}]*)}|\\b((?:quorate|jvm|process)_\\w+)(?:\\{([^}]*)})?");
    private static final Pattern MATCHER = Pattern.compile("(\\w+)(?:=~|=|!=|!~)\"([^\"]*)\"");

    @TempDir
    private Path folder;

    @Test
    void eachCallCountsOnceUnderItsOutcome() throws Exception {
        try (ObservedGroup group = new ObservedGroup(folder, "raft")) {
            TypedReplica<String, String> replica = group.replicas.get(group.follower());
            await(replica.read(() -> 0));
            MeterRegistry meters = new SimpleMeterRegistry();
            ReplicaMetrics metrics = new ReplicaMetrics(replica.replica());
            metrics.bindTo(meters);

            List<CompletionStage<String>> calls = new ArrayList<>();
            for (int i = 0; i < 500; i++) {
                calls.add(replica.submit(i == 250 ? "slow" : ""));
            }
            calls.forEach(ObservedGroup::await);
            assertThatThrownBy(() -> await(replica.submit("bad"))).hasCauseInstanceOf(CommandFailedException.class);
            assertThatThrownBy(() -> await(replica.submit("", "no key"))).hasCauseInstanceOf(ConsensusException.class);
            await(replica.submitWithPosition("key", ""));
            await(replica.submitWithPosition("key", ""));
            await(replica.read(() -> 1));
            await(replica.queryAt(await(replica.readWithPosition(() -> 1)).position(), COUNT, ""));
            assertThatThrownBy(() -> await(replica.query(COUNT, "bad")))
                    .hasCauseInstanceOf(CommandFailedException.class);

            assertThat(counts(meters, "quorate.submit")).isEqualTo(Map.of("ok", 502L, "rejected", 1L, "invalid", 1L));
            assertThat(counts(meters, "quorate.read")).isEqualTo(Map.of("ok", 3L, "rejected", 1L));
            assertThat(executed(meters, "ok")).isEqualTo(501);
            assertThat(executed(meters, "rejected")).isEqualTo(1);
            assertThat(executedWithin(meters, "+Inf")).isEqualTo(501);
            assertThat(meters.get("quorate.execute.buckets").functionCounters())
                    .as("an objective names the same bounds as for a timer")
                    .map(bucket -> bucket.getId().getTag("le"))
                    .contains("0.05", "0.5", "1.0", "2.5", "10.0");
            assertThat(executedWithin(meters, "0.025"))
                    .as("the slow command does not hide in its batch")
                    .isBetween(400.0, 500.0);
            // The other two members are a quorum without this one's disk.
            until("a sync", () -> meters.get("quorate.log.sync").timer().count() > 0);

            replica.submit("block").toCompletableFuture().cancel(false);
            until(
                    "a call that was given up",
                    () -> counts(meters, "quorate.submit").containsKey("timeout"));
            metrics.close();
            assertThat(meters.getMeters()).isEmpty();
        }
    }

    @Test
    void thePortAndTheClientCountRemoteCalls() throws Exception {
        try (ObservedGroup group = new ObservedGroup(folder, "paxos")) {
            MeterRegistry meters = new SimpleMeterRegistry();
            group.replicas.forEach(each -> bind(each.replica(), meters));
            RemoteClient client = group.client(group.leader());
            new RemoteClientMetrics(client).bindTo(meters);
            RemoteGroup<String, String> remote = client.typed(Codec.STRING, Codec.STRING);

            await(remote.submit(""));
            assertThatThrownBy(() -> await(remote.submit("bad"))).hasCauseInstanceOf(CommandFailedException.class);
            await(remote.query(COUNT, ""));
            assertThatThrownBy(() -> await(remote.query(NamedQuery.of("unknown", Codec.STRING, Codec.STRING), "")))
                    .hasCauseInstanceOf(ConsensusException.class);

            assertThat(counts(meters, "quorate.client.calls", "call", "submit"))
                    .isEqualTo(Map.of("ok", 1L, "rejected", 1L));
            assertThat(counts(meters, "quorate.client.calls", "call", "query"))
                    .isEqualTo(Map.of("ok", 1L, "invalid", 1L));
            assertThat(counts(meters, "quorate.port.calls", "call", "submit"))
                    .containsAllEntriesOf(Map.of("ok", 1L, "rejected", 1L));
            assertThat(counts(meters, "quorate.port.calls", "call", "query"))
                    .containsAllEntriesOf(Map.of("ok", 1L, "invalid", 1L));
            assertThat(counts(meters, "quorate.port.calls", "call", "other"))
                    .as("a client that asks for its cluster makes no wrong call")
                    .doesNotContainKey("invalid");
            assertThat(meters.get("quorate.port.refusals")
                            .tag("reason", "other_cluster")
                            .functionCounters())
                    .allMatch(refusals -> refusals.count() == 0);
            assertThat(counts(meters, "quorate.read"))
                    .as("a remote query is no read of the application")
                    .isEmpty();
            assertThat(meters.get("quorate.port.refusals").tag("reason", "invalid").functionCounters().stream()
                            .mapToDouble(FunctionCounter::count)
                            .sum())
                    .isEqualTo(1);
            assertThat(sum(meters, "quorate.port.connections")).isPositive();
            until("the session at all members", () -> sum(meters, "quorate.port.sessions") == 3);
            FeedFollower follower = remote.follow(FeedPlace.NOW, _ -> {});
            until("the feed at one port", () -> sum(meters, "quorate.port.feeds") == 1);
            follower.close();
            until("the end of the feed", () -> sum(meters, "quorate.port.feeds") == 0);
            client.close();
            until(
                    "the end of the session",
                    () -> sum(meters, "quorate.port.sessions") + sum(meters, "quorate.port.connections") == 0);
        }
    }

    /** The guide shows these lines. */
    private static void bind(Replica replica, MeterRegistry registry) {
        Tags tags = Tags.of("node", replica.engine().status().node().toString());
        new ReplicaMetrics(replica, tags).bindTo(registry);
    }

    @Test
    void anObserverThatThrowsBreaksNoCall() throws Exception {
        try (ObservedGroup group = new ObservedGroup(folder, "raft")) {
            RemoteClient client = group.client(group.follower());
            List<Observers> all = new ArrayList<>(List.of(client.observers()));
            group.replicas.forEach(each -> all.add(Observers.of(each.replica())));
            for (Observers observers : all) {
                observers.add(throwing(CallRecorder.class));
                observers.setTracer(throwing(CallTracer.class));
            }
            assertThat(await(group.replicas.get(group.follower()).submit(""))).isEqualTo("2");
            assertThat(await(client.typed(Codec.STRING, Codec.STRING).submit("")))
                    .isEqualTo("3");
            assertThat(await(client.typed(Codec.STRING, Codec.STRING).query(COUNT, "")))
                    .isEqualTo("3");
            assertThat(group.replicas)
                    .allSatisfy(each -> assertThat(await(each.query(COUNT, ""))).isEqualTo("3"));
        }
    }

    /** Throws in each method, but for those that lead to a further trace. */
    private static <T> T throwing(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getReturnType() == TracePlace.class) {
                        return throwing(TracePlace.class);
                    }
                    if (method.getName().equals("equals")) {
                        return false;
                    }
                    throw new AssertionError(method.getName());
                }));
    }

    @Test
    void theDashboardAndTheAlertsAskForWhatAdminPortsServe() throws Exception {
        String ofReplica;
        try (ObservedGroup group = new ObservedGroup(folder, "raft")) {
            ofReplica = group.scrape(group.leader());
        }
        String ofNode = scrapeOfANode();
        List<String> queries = new ArrayList<>();
        Pattern.compile("\"expr\": (\".*\"),?\\n")
                .matcher(Files.readString(Quorate.root().resolve("deploy/grafana/application.json")))
                .results()
                .forEach(query ->
                        queries.add(JsonParser.parseString(query.group(1)).getAsString()));
        Pattern.compile("(?s)expr: (.*?)\\n +(for|labels):")
                .matcher(Files.readString(Quorate.root().resolve("deploy/prometheus/application-alerts.yaml")))
                .results()
                .forEach(query -> queries.add(query.group(1)));

        assertThat(queries).hasSizeGreaterThan(25);
        for (String query : queries) {
            List<MatchResult> selectors = SELECTOR.matcher(query).results().toList();
            assertThat(selectors).as(query).isNotEmpty();
            for (MatchResult selector : selectors) {
                String plain = Objects.toString(selector.group(3), "");
                if (!plain.startsWith("quorate_node_")) {
                    assertSelects(selector, ofReplica);
                }
                if (!plain.startsWith("quorate_") || plain.startsWith("quorate_node_")) {
                    assertSelects(selector, ofNode);
                }
            }
        }
    }

    /** Each value of a label that the selector names must occur too, also one that it excludes. */
    private static void assertSelects(MatchResult selector, String scrape) {
        String name = Objects.requireNonNullElse(selector.group(1), selector.group(3));
        String labels = Objects.toString(selector.group(1) == null ? selector.group(4) : selector.group(2), "");
        List<String> series = scrape.lines()
                .filter(line -> line.matches("(" + name + ")[{ ].*"))
                .toList();
        assertThat(series).as(selector.group()).isNotEmpty();
        for (MatchResult label : MATCHER.matcher(labels).results().toList()) {
            for (String value : label.group(1).equals("job")
                    ? new String[0]
                    : label.group(2).split("\\|", -1)) {
                assertThat(series)
                        .as(selector.group())
                        .anyMatch(line -> line.contains(label.group(1) + "=\"" + value + "\""));
            }
        }
    }

    /** Also checks that the groups of a node share their series. */
    private String scrapeOfANode() throws Exception {
        List<String> addresses =
                UnusedPorts.find(3).stream().map(port -> "127.0.0.1:" + port).toList();
        List<Member> members = Member.voters("metrics-" + addresses.getFirst(), "metrics-absent");
        try (ReplicaNode node = ReplicaNode.builder(NodeId.of(1), members, folder.resolve("many"))
                        .engine("raft")
                        .transport("inmemory")
                        .clientPort(addresses.get(0))
                        .limits(SubmitLimits.DEFAULT.withTimeout(ObservedGroup.PATIENCE))
                        .admin(addresses.get(1), Map.of("http_listen", addresses.get(2)))
                        .start();
                ReplicaNode peer = ReplicaNode.builder(NodeId.of(2), members, folder.resolve("peer"))
                        .engine("raft")
                        .transport("inmemory")
                        .start()) {
            for (int group = 1; group <= 5; group++) {
                ObservedGroup.Notes state = newState();
                peer.add(group, members, newState());
                await(node.add(group, members, state).typed(state).submit(""));
            }
            String scrape = ObservedGroup.get(addresses.get(2), "/metrics").body();
            assertThat(scrape)
                    .contains("quorate_node_submit_seconds_count{outcome=\"ok\"} 5\n")
                    .doesNotContain("group=")
                    .doesNotContain("quorate_node_log_sync_seconds_count 0\n");
            return scrape;
        }
    }

    private static ObservedGroup.Notes newState() {
        return new ObservedGroup.Notes(0, List.of(), new CompletableFuture<>());
    }

    /** The counts above 0, by outcome. */
    private static Map<String, Long> counts(MeterRegistry meters, String name, String... tags) {
        return meters.get(name).tags(tags).timers().stream()
                .filter(timer -> timer.count() > 0)
                .collect(Collectors.toMap(timer -> timer.getId().getTag("outcome"), timer -> timer.count(), Long::sum));
    }

    private static double executed(MeterRegistry meters, String outcome) {
        return meters.get("quorate.execute")
                .tag("outcome", outcome)
                .functionTimer()
                .count();
    }

    private static double executedWithin(MeterRegistry meters, String seconds) {
        return meters.get("quorate.execute.buckets")
                .tags("outcome", "ok", "le", seconds)
                .functionCounter()
                .count();
    }

    private static double sum(MeterRegistry meters, String name) {
        return meters.get(name).gauges().stream().mapToDouble(Gauge::value).sum();
    }
}
