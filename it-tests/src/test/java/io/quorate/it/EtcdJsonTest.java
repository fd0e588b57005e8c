package io.quorate.it;

import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.JsonClient.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JSON gateway, at the port that also serves gRPC. In base64, YQ== is "a", and MQ== is "1". */
@Tag("slow")
class EtcdJsonTest {

    private EtcdCluster cluster;
    private JsonClient json;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        cluster = new EtcdCluster(directory, "raft", 1);
        json = connect();
    }

    private JsonClient connect() throws IOException {
        return new JsonClient(cluster.address(0), Optional.empty());
    }

    @AfterEach
    void stop() throws IOException {
        json.close();
        cluster.close();
    }

    private static String withoutHeader(String body) {
        return body.replaceAll("\"header\":\\{[^}]*},?", "").replace('"', '\'').strip();
    }

    @Test
    void fieldsHaveTheirProtobufNamesAndNumbersAreStrings() throws IOException {
        assertThat(withoutHeader(json.post("/v3/lease/grant", "{'TTL':600,'ID':'7','retry':null}")
                        .body()))
                .isEqualTo("{'ID':'7','TTL':'600'}");
        json.post(
                "/v3beta/kv/txn",
                "{'compare':[{'target':'CREATE','key':'YQ==','createRevision':0}],'success':[{'request_put':{'key':'YQ==','value':'MQ==','lease':7}}]}");
        assertThat(withoutHeader(json.post("/v3/kv/range", "{'key':'YQ=='}").body()))
                .isEqualTo(
                        "{'kvs':[{'key':'YQ==','create_revision':'2','mod_revision':'2','version':'1','value':'MQ==','lease':'7'}],'count':'1'}");
        assertThat(cluster.client(0).from("a").getKvs(0).getLease()).isEqualTo(7);
    }

    @Test
    void pipelinedRequestsAreAnsweredInOrder() throws IOException {
        json.send("POST /v3/kv/put", "{'key':'YQ=='}")
                .send("GET /version", "")
                .send("GET /health", "")
                .send("POST /v3/maintenance/alarm", "", "Connection: close");
        assertThat(json.answer().body()).contains("\"revision\":\"2\"");
        assertThat(json.answer().body()).isEqualTo("{\"etcdserver\":\"3.5.24\",\"etcdcluster\":\"3.5.0\"}");
        assertThat(json.answer()).isEqualTo(new Answer(200, "{\"health\":\"true\",\"reason\":\"\"}"));
        assertThat(withoutHeader(json.answer().body())).isEqualTo("{}");
        assertThat(json.isClosedByNode()).isTrue();
    }

    @Test
    void errorsHaveACodeAndTheirTextTwice() throws IOException {
        String text = "etcdserver: requested lease not found";
        assertThat(json.post("/v3/kv/lease/revoke", "{'ID':9}"))
                .isEqualTo(new Answer(404, "{\"error\":\"%s\",\"code\":5,\"message\":\"%s\"}".formatted(text, text)));
        for (String body : List.of(
                "{'key':",
                "[]",
                "{'key':'*'}",
                "{'key':'YQ==','lease':1.5}",
                "{'key':'YQ=='}{'key':'YQ=='}",
                "[".repeat(10_000))) {
            assertThat(json.post("/v3/kv/put", body).status()).as(body).isEqualTo(400);
        }
        assertThat(json.post("/v3/kv/put", "{'key':'YQ=='}", "Sec-Fetch-Site: cross-site")
                        .status())
                .isEqualTo(403);
        assertThat(json.post("/v3/kv/put", "{'key':'YQ=='}", "Origin: http://example.org")
                        .status())
                .isEqualTo(403);
        assertThat(json.post("/v3/kv/nothing", "{}").status()).isEqualTo(404);
        assertThat(json.send("GET /v3/kv/range", "").answer().status()).isEqualTo(405);
        assertThat(json.post("/v3/maintenance/transfer-leadership", "").body())
                .contains("\"code\":12", "quorate cluster transfer-leader");
        assertThat(json.post("/v3/kv/put", "{'key':'YQ==','value':'" + "A".repeat(4 << 20) + "'}")
                        .body())
                .contains("etcdserver: request is too large");
        assertThat(cluster.client(0).from("\0").getHeader().getRevision()).isOne();
        try (JsonClient other = connect()) {
            other.write("hello there\r\n\r\n");
            assertThat(other.answer().status()).isEqualTo(400);
            assertThat(other.isClosedByNode()).isTrue();
        }
    }

    @Test
    void unknownConstantOfAnEnumIsRefused() throws IOException {
        String txn = "{'success':[{'requestTxn':{'compare':[{'key':'YQ==','result':%s}]}}]}";
        for (String constant : List.of("'NOTEQUAL'", "'equal'", "true", "{}", "['x']", "1.5")) {
            Answer answer = json.post("/v3/kv/txn", txn.formatted(constant));
            assertThat(answer.status()).as(constant).isEqualTo(400);
            assertThat(answer.body()).contains("result must be one of EQUAL, GREATER, LESS, NOT_EQUAL");
        }
        for (String constant : List.of("'NOT_EQUAL'", "3", "'3'", "null", "0,'x':{'result':'x'}")) {
            assertThat(json.post("/v3/kv/txn", txn.formatted(constant)).status())
                    .as(constant)
                    .isEqualTo(200);
        }
        assertThat(json.post("/v3/watch", "{'create_request':{'filters':['NOPUT','put']}}")
                        .body())
                .contains("filters must be one of NOPUT, NODELETE");
    }

    @Test
    void bodyWithTooManyValuesIsRefused() throws IOException {
        String range = "{'key':'YQ==','x':[%s{}]}";
        assertThat(json.post("/v3/kv/range", range.formatted("{},".repeat(49_000)))
                        .status())
                .isEqualTo(200);
        assertThat(json.post("/v3/kv/range", range.formatted("{},".repeat(50_000)))
                        .body())
                .contains("more than 50000 JSON values");
        assertThat(json.post("/v3/lease/keepalive", "{}".repeat(50_001)).body())
                .contains("more than 50000 JSON values");
    }

    @Test
    void physicalCompactionEndsOldReadsAndIsAnswered() throws IOException {
        json.post("/v3/kv/put", "{'key':'YQ=='}");
        json.send("POST /v3/kv/compaction", "{'revision':2,'physical':true}");
        try (JsonClient reader = connect()) {
            Answer old;
            do {
                old = reader.post("/v3/kv/range", "{'key':'YQ==','revision':1}");
            } while (old.status() == 200);
            assertThat(old.body()).contains("has been compacted");
        }
        assertThat(json.answer().status()).isEqualTo(200);

        cluster.node(0).close();
        assertThat(json.isClosedByNode()).isTrue();
    }

    @Test
    void streamsHaveAChunkForEachReply() throws IOException {
        long lease = cluster.client(0).grant();
        assertThat(withoutHeader(json.post("/v3/lease/keepalive", "{'ID':'" + lease + "'}\n{'ID':5}")
                        .body()))
                .isEqualTo("{'result':{'ID':'" + lease + "','TTL':'600'}}");
        assertThat(withoutHeader(json.chunk())).isEqualTo("{'result':{'ID':'5'}}");
        assertThat(json.chunk()).isEmpty();

        assertThat(withoutHeader(json.post("/v3/watch", "{'create_request':{'key':'YQ=='}}")
                        .body()))
                .isEqualTo("{'result':{'created':true}}");
        EtcdClient writer = cluster.client(0);
        String value = "v".repeat(300_000);
        List<Long> written =
                Stream.generate(() -> writer.put("a", value)).limit(30).toList();
        List<Long> seen = new ArrayList<>();
        while (seen.size() < written.size()) {
            new Answer(200, json.chunk())
                    .json()
                    .getAsJsonObject("result")
                    .getAsJsonArray("events")
                    .forEach(event -> seen.add(event.getAsJsonObject()
                            .getAsJsonObject("kv")
                            .get("mod_revision")
                            .getAsLong()));
        }
        assertThat(seen).isEqualTo(written);

        cluster.node(0).close();
        assertThat(json.chunk()).contains("\"grpc_code\":14", "etcdserver: server stopped");
        assertThat(json.chunk()).isEmpty();
        assertThat(json.isClosedByNode()).isTrue();
    }

    @Test
    void clientThatDisconnectsGivesUpItsPlaceAtALock() throws IOException {
        EtcdClient reader = cluster.client(0);
        assertThat(json.post("/v3/lock/lock", "{'name':'YQ=='}").json().has("key"))
                .isTrue();
        try (JsonClient waiting = connect()) {
            waiting.send("POST /v3/lock/lock", "{'name':'YQ=='}");
            await(() -> reader.from("a").getCount() == 2);
        }
        await(() -> reader.from("a").getCount() == 1);
    }
}
