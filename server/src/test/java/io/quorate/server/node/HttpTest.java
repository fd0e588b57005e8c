package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.JsonText;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HttpTest {

    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @Test
    void metricsStatusAndClientReportTheSameFigures() throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "http.listen=localhost:0");
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            long version = 0;
            for (int i = 0; i < 20; i++) {
                version = client.put("default", Bytes.utf8("k" + i), Bytes.utf8("v"))
                        .join();
            }
            client.get("default", Bytes.utf8("k1"), ReadMode.LINEARIZABLE).join();
            int leader = nodes.awaitLeader();
            nodes.awaitApplied(leader, version);
            Map<String, Object> status = JsonText.object(get(nodes.node(leader), "/status"));
            String metrics = get(nodes.node(leader), "/metrics");
            StatusReply reported = askedByClient(nodes.address(leader));
            assertThat(reported.getDecided()).isEqualTo(version);
            assertThat(status.get("decided")).isEqualTo((double) reported.getDecided());
            assertThat(metric(metrics, "quorate_decided_position")).isEqualTo(reported.getDecided());
            assertThat(metric(metrics, "quorate_applied_position")).isEqualTo(reported.getApplied());
            assertThat(metric(metrics, "quorate_leading")).isEqualTo(1);
            assertThat(metric(metrics, "quorate_frontend_calls_total{protocol=\"grpc\"}"))
                    .isGreaterThanOrEqualTo(20);
            assertThat(metric(metrics, "quorate_frontend_connections{protocol=\"grpc\"}"))
                    .isPositive();
            assertThat(metric(metrics, "quorate_frontend_connections{protocol=\"thrift\"}"))
                    .isZero();
            assertThat(status.get("frontEnds")).asString().contains(nodes.address(leader, "thrift"));
            assertThat(metric(metrics, "quorate_leader")).isEqualTo(leader);
            assertThat(metric(metrics, "quorate_kv_calls_seconds_count{call=\"write\",outcome=\"ok\"}"))
                    .isEqualTo(20);
            assertThat(metric(metrics, "quorate_kv_calls_seconds_count{call=\"read\",outcome=\"ok\"}"))
                    .isEqualTo(1);
            assertThat(metrics).contains("quorate_peer_since_contact_seconds{peer=");
        }
    }

    @Test
    void forwardedWriteIsCountedOnceAndNeverAsRefused() throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "http.listen=localhost:0")) {
            int follower = nodes.follower();
            try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(follower, "thrift")))
                    .over("thrift"))) {
                for (int i = 0; i < 20; i++) {
                    client.now().put("default", Bytes.utf8("k"), Bytes.utf8("v"));
                }
            }

            assertThat(writes(nodes.node(follower), "refused")).isZero();
            assertThat(writes(nodes.node(follower), "ok")).isGreaterThanOrEqualTo(20);
            assertThat(writes(nodes.node(nodes.awaitLeader()), "ok")).isZero();
        }
    }

    private long writes(Node node, String outcome) throws Exception {
        return metric(
                get(node, "/metrics"), "quorate_kv_calls_seconds_count{call=\"write\",outcome=\"" + outcome + "\"}");
    }

    private static StatusReply askedByClient(String address) {
        try (KvClient one = KvClient.create(TestNodes.patient(List.of(address)).onlyAt(address))) {
            return one.status(false).join();
        }
    }

    @Test
    void nodeShowsAllMembersAlsoThoseThatDoNotAnswer() throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "http.listen=localhost:0")) {
            int leader = nodes.awaitLeader();
            Node asked = nodes.node(leader);
            TestNodes.await(() -> nodesOf(get(asked, "/cluster")).stream()
                            .filter(node -> "running".equals(node.get("health")))
                            .count()
                    == 3);
            int other = leader % 3 + 1;
            nodes.stop(other);
            // Each page may poll anew, and a member that takes a second to answer counts as down.
            String page = TestNodes.awaitPresent(() -> Optional.of(get(asked, "/cluster"))
                    .filter(each -> verdict(each).get("state").equals("degraded")
                            && nodesOf(each).get(other - 1).containsKey("error")));
            assertThat(verdict(page)).containsEntry("leader", (double) leader);
            assertThat(column(page, "members").get(other - 1))
                    .asInstanceOf(InstanceOfAssertFactories.MAP)
                    .containsEntry("condition", "down")
                    .hasEntrySatisfying(
                            "sinceMillis", since -> assertThat(since).isNotNull());
            assertThat(nodesOf(page))
                    .filteredOn(node -> node.get("node").equals((double) other))
                    .singleElement()
                    .satisfies(node -> assertThat(node)
                            .containsEntry("error", "does not answer")
                            .hasEntrySatisfying(
                                    "problem", why -> assertThat(why).isNotNull()));
        }
    }

    // JsonText turns an object into a map from names.
    @SuppressWarnings("unchecked")
    private static Map<String, Object> verdict(String page) {
        return (Map<String, Object>) JsonText.object(page).get("verdict");
    }

    @Test
    void everyNodeReportsThePastOfAll() throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "http.listen=localhost:0")) {
            Node asked = nodes.node(nodes.follower());
            TestNodes.await(() -> nodesOf(get(asked, "/cluster/past")).stream()
                    .allMatch(node -> ((List<?>) node.get("atMillis")).size() > 0));
            String past = get(asked, "/cluster/past");
            assertThat(nodesOf(past)).extracting("node").containsExactly(1.0, 2.0, 3.0);
            assertThat(column(past, "events")).isNotEmpty();
            long last = ((Double) JsonText.object(past).get("last")).longValue();
            assertThat(column(get(asked, "/cluster/past?after=" + last), "events"))
                    .isEmpty();
            assertThat(ask(asked, "GET", "/cluster/past?after=then").statusCode())
                    .isEqualTo(400);
        }
    }

    @Test
    void nodeIsNotReadyWithoutALeaderAndAliveAllTheSame() throws Exception {
        try (TestNodes nodes = TestNodes.replicated(directory, 3, "http.listen=localhost:0")) {
            int last = nodes.awaitLeader() % 3 + 1;
            TestNodes.await(() -> ask(nodes.node(last), "GET", "/health/ready").statusCode() == 200);
            for (int id = 1; id <= 3; id++) {
                if (id != last) {
                    nodes.stop(id);
                }
            }
            TestNodes.await(() -> {
                HttpResponse<String> ready = ask(nodes.node(last), "GET", "/health/ready");
                return ready.statusCode() == 503 && ready.body().startsWith("not ready: ");
            });
            assertThat(ask(nodes.node(last), "GET", "/health/live").statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void standaloneNodeShowsItselfToo() throws Exception {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            Node node = nodes.node(1);
            assertThat(get(node, "/")).contains("<title>Quorate</title>");
            assertThat(get(node, "/page.js")).contains("ask(\"cluster\")");
            assertThat(get(node, "/plot.js")).contains("class Plot");
            assertThat(get(node, "/page.css")).contains("prefers-color-scheme: dark");
            assertThat(get(node, "/health/ready")).isEqualTo("ready\n");
            assertThat(get(node, "/status")).contains("\"mode\":\"standalone\"");
            assertThat(nodesOf(get(node, "/cluster"))).hasSize(1);
            assertThat(get(node, "/config")).contains("\"kv.store\":\"memory\"");
        }
    }

    @Test
    void historyAndEventsContinueWhereTheyAreAskedTo() throws Exception {
        try (TestNodes nodes = TestNodes.ledByFirst(directory, 3, "http.listen=localhost:0")) {
            Node node = nodes.node(nodes.awaitLeader());
            TestNodes.await(() -> column(get(node, "/history"), "atMillis").size() >= 2);
            List<Object> times = column(get(node, "/history"), "atMillis");
            Object first = times.get(0);
            assertThat(column(get(node, "/history?since=" + ((Double) first).longValue()), "atMillis"))
                    .doesNotContain(first)
                    .isNotEmpty();
            List<Object> events = column(get(node, "/events"), "events");
            assertThat(events).isNotEmpty();
            int seen = events.size();
            assertThat(column(get(node, "/events?after=" + seen), "events")).hasSizeLessThan(seen);
        }
    }

    @Test
    void logLevelIsChangedFromThisMachineAlone() throws Exception {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            Node node = nodes.node(1);
            String before = get(node, "/log-level").strip();
            try {
                assertThat(ask(node, "PUT", "/log-level?level=debug").statusCode())
                        .isEqualTo(200);
                assertThat(get(node, "/log-level")).isEqualTo("debug\n");
                assertThat(ask(node, "PUT", "/log-level?level=loud").statusCode())
                        .isEqualTo(400);
                assertThat(ask(node, "PUT", "/log-level").statusCode()).isEqualTo(400);
                assertThat(get(node, "/log-level")).isEqualTo("debug\n");
                assertThat(rebound(node)).startsWith("HTTP/1.1 403");
            } finally {
                ask(node, "PUT", "/log-level?level=" + before);
            }
        }
    }

    /** The reply to a page of another site, whose name was made to point to this machine. */
    private static String rebound(Node node) throws IOException {
        URI here = URI.create("http://" + node.httpAddress().orElseThrow());
        try (java.net.Socket socket = new java.net.Socket(here.getHost(), here.getPort())) {
            socket.getOutputStream()
                    .write("""
                            PUT /log-level?level=error HTTP/1.1
                            Host: evil.example
                            Content-Length: 0
                            Connection: close

                            """.replace("\n", "\r\n").getBytes(java.nio.charset.StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), java.nio.charset.StandardCharsets.US_ASCII);
        }
    }

    @Test
    void requestsThatMakeNoSenseAreRefused() throws Exception {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory")) {
            Node node = nodes.node(1);
            HttpResponse<String> unknown = ask(node, "GET", "/nothing");
            assertThat(unknown.statusCode()).isEqualTo(404);
            assertThat(unknown.body()).contains("/metrics", "/status");
            HttpResponse<String> refused = ask(node, "POST", "/status");
            assertThat(refused.statusCode()).isEqualTo(405);
            assertThat(refused.headers().firstValue("Allow")).contains("GET, HEAD");
            assertThat(ask(node, "GET", "/history?since=soon").statusCode()).isEqualTo(400);
            assertThat(ask(node, "GET", "/events?after=").statusCode()).isEqualTo(400);
            assertThat(ask(node, "HEAD", "/status").body()).isEmpty();
        }
    }

    @Test
    void addressThatIsTakenIsNamedAndNothingIsLeftRunning() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertThatThrownBy(() -> TestNodes.standalone(directory, "file", "localhost:0", address))
                    .hasMessageContaining(address)
                    .hasMessageContaining("http.listen");
            TestNodes.standalone(directory, "file").close();
        }
    }

    private String get(Node node, String path) {
        HttpResponse<String> reply = ask(node, "GET", path);
        assertThat(reply.statusCode()).as("%s: %s", path, reply.body()).isEqualTo(200);
        return reply.body();
    }

    private HttpResponse<String> ask(Node node, String method, String path) {
        URI uri = URI.create("http://" + node.httpAddress().orElseThrow() + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static long metric(String metrics, String series) {
        Matcher line =
                Pattern.compile("(?m)^" + Pattern.quote(series) + " (\\S+)$").matcher(metrics);
        assertThat(line.find()).as("%s in %s", series, metrics).isTrue();
        return (long) Double.parseDouble(line.group(1));
    }

    // JsonText turns an array of objects into a list of maps.
    @SuppressWarnings("unchecked")
    private static List<Map<String, Object>> nodesOf(String json) {
        return (List<Map<String, Object>>) JsonText.object(json).get("nodes");
    }

    // JsonText turns an array into a list.
    @SuppressWarnings("unchecked")
    private static List<Object> column(String json, String name) {
        return (List<Object>) JsonText.object(json).get(name);
    }
}
