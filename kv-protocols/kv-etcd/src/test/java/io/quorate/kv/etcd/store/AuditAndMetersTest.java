package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.Culprit;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.protocol.meter.StoredKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditAndMetersTest {

    private final ServedNode served = new ServedNode();
    private final VirtualNode node = served.node;

    @Test
    void largeDeletionsAreRecordedWithTheirCountAndPosition() {
        node.fill("a/1", 999, "", 0);
        served.call("a", "DeleteRange", "key:'a/' range_end:'a0'");
        node.fill("a/1", 1_000, "", 0);
        served.call("root", "DeleteRange", "key:'a/' range_end:'a0'");
        assertThat(served.users.events.get(0).position())
                .hasValue(node.driver.store().version());
        node.fill("a/1", 500, "", 0);
        node.fill("a/2", 500, "", 0);
        served.call("a", "Txn", """
                success{request_delete_range{key:'a/1' range_end:'a/2'}} failure{request_delete_range{key:'a/3'}}
                success{request_txn{success{request_delete_range{key:'a/2' range_end:'a/3'}}}}
                """);
        served.call("root", "Compact", "revision:2");
        assertThat(served.users.lines)
                .containsExactly(
                        "root DELETION DeleteRange prefix 'a/': 1000 DONE",
                        "a DELETION Txn prefix 'a/1', prefix 'a/2': 1000 DONE",
                        "root FLUSH Compact the history before revision 2: -1 DONE");
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 20_000})
    void revocationIsRecordedAlsoIfItTakesSteps(int keys) {
        served.call("a", "LeaseGrant", "ID:255 TTL:600");
        node.fill("a/", keys, "", 255);
        served.call("a", "LeaseRevoke", "ID:255");
        node.put("other", "");
        assertThat(served.users.lines).containsExactly("a DELETION LeaseRevoke lease ff: " + keys + " DONE");
    }

    @Test
    void deletionWithAnUnknownOutcomeIsRecorded() {
        node.put("a/1", "");
        node.writeFailure = KvFailure.answer(KvErrorCode.OUTCOME_UNKNOWN, "lost", true);
        served.call("a", "DeleteRange", "key:'a/' range_end:'a0'");
        node.pass(Duration.ofSeconds(11));
        assertThat(served.users.lines).containsExactly("a DELETION DeleteRange prefix 'a/': -1 UNKNOWN");
        assertThat(served.meter.command("DeleteRange").count(RequestOutcome.UNKNOWN))
                .isEqualTo(1);
    }

    @Test
    void metricsCountCallsByTheirCodes() {
        served.call("a", "Put", "key:'a/1'");
        served.call("b", "Put", "key:'a/1'");
        String labels = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
        assertThat(served.services
                        .metrics(KvCaller.ofPeer(null, null))
                        .toCompletableFuture()
                        .join())
                .contains(
                        "grpc_server_handled_total{grpc_code=\"OK\"," + labels + " 1.0",
                        "grpc_server_handled_total{grpc_code=\"PermissionDenied\"," + labels + " 1.0",
                        "grpc_server_handling_seconds_count{" + labels + " 2",
                        "etcd_debugging_mvcc_keys_total 1.0")
                .doesNotContain("etcd_server_has_leader");
        assertThat(served.meter.recentLoad().clients().keySet())
                .map(Requester::user)
                .containsExactlyInAnyOrder("a", "b");
        assertThat(served.meter.recentLoad().keys().keySet()).map(KeyName::text).containsExactly("a/1");
    }

    @Test
    void pagesOfSizesHaveEachKeyOnce() {
        node.fill("k", 600, "value", 0);
        List<StoredKeys.Size> sizes = new ArrayList<>();
        for (Optional<Bytes> cursor = Optional.of(Bytes.EMPTY); cursor.isPresent(); ) {
            StoredKeys.Page page = node.await(
                    served.meter.storedKeys().orElseThrow().page(cursor.get()).toCompletableFuture());
            sizes.addAll(page.sizes());
            cursor = page.next();
        }
        assertThat(sizes).hasSize(600).doesNotHaveDuplicates().allMatch(size -> size.bytes() == 13);
    }

    @Test
    void culpritIsTheLastRequestThatHasRun() {
        node.fill("k", 20_000, "", 0);
        Request put = new Request.Put(Bytes.utf8("p"), Bytes.EMPTY, 0, false, false, false);
        Bytes requests = put.encode()
                .concat(new Request.Delete(KeySpan.ALL.from(Bytes.utf8("k")), false).encode())
                .concat(put.encode());
        Bytes reply = node.driver.call(new ProgramCall(EtcdProgram.NAME, List.of(EtcdProgram.WRITE, requests)));
        assertThat(served.meter.culpritFinder().orElseThrow().find(requests, reply))
                .contains(new Culprit("DeleteRange", new KeyName("", Bytes.utf8("k")), 0));
    }
}
