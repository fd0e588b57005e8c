package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.VirtualNode.deletionOf;
import static io.quorate.kv.etcd.store.VirtualNode.numbered;
import static io.quorate.kv.etcd.store.VirtualNode.prefix;
import static io.quorate.kv.etcd.store.VirtualNode.putOf;
import static io.quorate.kv.etcd.store.VirtualNode.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.DeleteRangeResponse;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.RequestOp;
import io.quorate.kv.etcd.v3.ResponseHeader;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.program.Work;
import io.quorate.kv.protocol.KvFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the simulated worlds leave out: invalid requests, real sizes, and the cost of requests. */
class KvTest {

    /** About 50 ms of work. */
    private static final long STEP_WORK_MAX = Work.CALL_STEPS_MAX / 32;

    private final VirtualNode node = new VirtualNode();
    private final EtcdStore store = node.store;

    private void assertRefused(CompletableFuture<?> call, EtcdException.Code code, String text) {
        assertThatThrownBy(() -> node.await(call))
                .isInstanceOfSatisfying(
                        EtcdException.class, error -> assertThat(error.code()).isEqualTo(code))
                .hasMessage("etcdserver: " + text);
    }

    private void assertInvalid(CompletableFuture<?> call, String text) {
        assertRefused(call, EtcdException.Code.INVALID_ARGUMENT, text);
    }

    private static RequestOp put(String key) {
        return RequestOp.newBuilder().setRequestPut(putOf(key, "v")).build();
    }

    private static RequestOp delete(String prefix) {
        return RequestOp.newBuilder().setRequestDeleteRange(deletionOf(prefix)).build();
    }

    private static RequestOp either(RequestOp success, RequestOp failure) {
        return RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addSuccess(success).addFailure(failure))
                .build();
    }

    private CompletableFuture<TxnResponse> txn(RequestOp... operations) {
        return store.txn(
                TxnRequest.newBuilder().addAllSuccess(List.of(operations)).build());
    }

    @Test
    void warmUpLeavesTheStoreUnusedAndSavesTheFirstPutARound() {
        store.warmUp();
        store.warmUp();
        node.settle();

        assertThat(node.attempts).as("one session and one read").isEqualTo(2);
        assertThat(node.writeCalls).isZero();
        assertThat(node.put("a", "1")).isEqualTo(2);
        assertThat(node.attempts).isEqualTo(3);
    }

    @Test
    void invalidRequestsGetTheErrorsThatClientsKnow() {
        assertInvalid(store.put(putOf("", "v").build(), EtcdStore.PATIENT), "key is not provided");
        assertInvalid(store.range(RangeRequest.getDefaultInstance()), "key is not provided");
        assertInvalid(
                store.deleteRange(DeleteRangeRequest.getDefaultInstance(), EtcdStore.PATIENT), "key is not provided");
        assertInvalid(store.put(putOf("k", "v").setIgnoreValue(true).build(), EtcdStore.PATIENT), "value is provided");
        assertInvalid(
                store.put(putOf("k", "").setIgnoreLease(true).setLease(1).build(), EtcdStore.PATIENT),
                "lease is provided");
        assertInvalid(store.put(putOf("k", "").setIgnoreValue(true).build(), EtcdStore.PATIENT), "key not found");
        assertInvalid(store.range(prefix("k").setSortOrderValue(9).build()), "invalid sort option");
        assertInvalid(store.put(putOf("k", "v".repeat(3 << 19)).build(), EtcdStore.PATIENT), "request is too large");
        assertInvalid(
                store.put(putOf("k".repeat(65_537), "").build(), EtcdStore.PATIENT),
                "key is too large: it has 65537 bytes, and may have 65536");
        assertRefused(
                store.put(putOf("k", "v").setLease(1).build(), EtcdStore.PATIENT),
                EtcdException.Code.NOT_FOUND,
                "requested lease not found");
        assertRefused(
                store.range(prefix("k").setRevision(2).build()),
                EtcdException.Code.OUT_OF_RANGE,
                "mvcc: required revision is a future revision");

        assertThat(store.header().getRevision()).isEqualTo(1);
    }

    @Test
    void operationsThatCanBothRunMustNotWriteOneKey() {
        String duplicate = "duplicate key given in txn request";
        assertInvalid(txn(put("a"), put("a")), duplicate);
        assertInvalid(txn(put("ab"), delete("a")), duplicate);
        assertInvalid(txn(delete("a"), either(put("x"), put("ab"))), duplicate);
        assertInvalid(txn(either(put("a"), put("b")), either(put("c"), put("b"))), duplicate);

        assertThat(node.await(txn(either(put("a"), put("a")), either(put("b"), delete("b")), delete("c"), delete("c")))
                        .getResponsesCount())
                .isEqualTo(4);
    }

    @Test
    void putConflictsWithEachOfSeveralOverlappingDeletions() {
        assertInvalid(txn(delete("ab"), delete("a"), delete("ac"), put("ad")), "duplicate key given in txn request");
        assertInvalid(txn(delete("a"), delete("ab"), put("ac")), "duplicate key given in txn request");
        node.await(txn(delete("ab"), delete("ad"), put("ac"), put("ae")));
    }

    @Test
    void nestedTransactionsShareTheLimitOfOperations() {
        RequestOp[] operations =
                IntStream.range(0, 128).mapToObj(i -> put("k" + i)).toArray(RequestOp[]::new);
        assertThat(node.await(txn(operations)).getResponsesCount()).isEqualTo(128);

        operations[0] = either(put("a"), put("a"));
        assertInvalid(txn(operations), "too many operations in txn request");
    }

    @Test
    void headerNamesTheClusterTheMemberAndTheTerm() {
        ResponseHeader header = node.range(prefix("k")).getHeader();

        assertThat(header.getClusterId()).isPositive();
        assertThat(List.of(header.getMemberId(), header.getRevision(), header.getRaftTerm()))
                .containsExactly(7L, 1L, 3L);
    }

    @Test
    void writesThatWaitTogetherShareACallAndGetARevisionEach() {
        List<CompletableFuture<PutResponse>> puts = IntStream.range(0, 200)
                .mapToObj(i -> store.put(putOf("k", "v").build(), EtcdStore.PATIENT))
                .toList();

        assertThat(puts.stream().map(put -> node.await(put).getHeader().getRevision()))
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(2, 201).boxed().toList());
        assertThat(node.writeCalls).as("windows of 64, 64 and 128").isEqualTo(3);
    }

    @Test
    void failuresOfTheNodeBecomeErrorsOfEtcd() {
        node.put("k", "v");
        node.writeFailure = KvFailure.answer(KvErrorCode.NOT_LEADER, "", false);
        assertRefused(txn(put("k")), EtcdException.Code.UNAVAILABLE, "no leader");
        node.writeFailure = KvFailure.answer(KvErrorCode.NOT_LEADER, "", true);
        assertRefused(txn(put("k")), EtcdException.Code.UNAVAILABLE, "request timed out");
        node.writeFailure = KvFailure.answer(KvErrorCode.DISK_FULL, "", false);
        assertRefused(txn(put("k")), EtcdException.Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded");

        CompletableFuture<TxnResponse> waiting = txn(put("k"));
        store.close();
        assertRefused(waiting, EtcdException.Code.UNAVAILABLE, "server stopped");
        assertRefused(txn(put("k")), EtcdException.Code.UNAVAILABLE, "server stopped");
    }

    @Test
    void repliesMayExceedThatOfAProgram() {
        String large = "v".repeat(1_400_000);
        IntStream.range(0, 8).forEach(i -> node.put("k" + i, large));

        assertThat(node.range(prefix("k")).getKvsList())
                .hasSize(8)
                .allMatch(kv -> kv.getValue().size() == large.length());
        RequestOp[] overwrites = IntStream.range(0, 8)
                .mapToObj(i -> RequestOp.newBuilder()
                        .setRequestPut(putOf("k" + i, "").setPrevKv(true))
                        .build())
                .toArray(RequestOp[]::new);
        assertThat(node.await(txn(overwrites)).getResponsesList())
                .allMatch(op -> op.getResponsePut().getPrevKv().getValue().size() == large.length());
        assertThat(node.buffers.heldBytes()).isZero();
    }

    @Test
    void replyBeyondTheBudgetIsRefusedWithAWayOut() {
        VirtualNode small = new VirtualNode(StoreSettings.DEFAULT, 4 << 20);
        IntStream.range(0, 8).forEach(i -> small.put("k" + i, "v".repeat(1 << 20)));

        assertThatThrownBy(() -> small.range(prefix("k"))).hasMessageContaining("read in pages");
        assertThat(small.buffers.heldBytes()).isZero();
        assertThat(small.range(prefix("k").setLimit(3)).getKvsCount()).isEqualTo(3);
    }

    /** Lists a prefix while keys are added, and returns the work for each key. */
    private long workOfListing(String prefix, int keys, int pagesPerVisit) {
        node.fill(prefix, keys, "v", 0);
        long revision = store.header().getRevision();
        node.querySteps = 0;
        for (int first = 0; first < keys; first += 500 * pagesPerVisit) {
            node.put(numbered(prefix, keys + first), "later");
            RangeResponse page = node.range(prefix(prefix)
                    .setKey(text(numbered(prefix, first)))
                    .setRevision(revision)
                    .setLimit(500));
            assertThat(page.getCount()).isEqualTo(keys - first);
            assertThat(page.getKvs(499).getKey()).isEqualTo(text(numbered(prefix, first + 499)));
            assertThat(page.getMore()).isEqualTo(first + 500 < keys);
        }
        return node.querySteps / keys;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void workOfAListGrowsNoFasterThanItsKeysIfItsPagesGoToSomeNodes(int nodes) {
        long few = workOfListing("a/", 6_000, nodes);

        assertThat(workOfListing("b/", 48_000, nodes)).isLessThan(few * 5 / 4);
    }

    @Test
    void countAtALaterRevisionReadsOnlyWhatHasChanged() {
        node.fill("k/", 20_000, "v", 0);
        node.querySteps = 0;
        assertThat(node.count("k/")).isEqualTo(20_000);
        long firstCount = node.querySteps;

        node.await(store.deleteRange(deletionOf("k/00123").build(), EtcdStore.PATIENT));
        node.put("k/0015000x", "v");
        node.put("k/0015001", "again");
        node.put("other", "v");
        node.querySteps = 0;

        assertThat(node.range(prefix("k/").setLimit(1)).getCount()).isEqualTo(19_901);
        assertThat(node.querySteps).isLessThan(firstCount / 10);
    }

    @Test
    void everyVersionOfAHotKeyIsReadInBoundedWork() {
        List<String> values = new ArrayList<>(List.of("", ""));
        for (int i = 0; i < 300; i++) {
            if (i % 70 == 69) {
                node.await(store.deleteRange(deletionOf("k").build(), EtcdStore.PATIENT));
                values.add("");
            }
            node.put("k", "v" + i);
            values.add("v" + i);
        }

        for (int revision = 1; revision < values.size(); revision++) {
            node.querySteps = 0;
            RangeResponse read = node.range(prefix("k").setRevision(revision));
            assertThat(read.getKvsList().stream()
                            .map(kv -> kv.getValue().toStringUtf8())
                            .collect(Collectors.joining()))
                    .isEqualTo(values.get(revision));
            assertThat(node.querySteps).isLessThan(20_000);
        }
    }

    @Test
    void largeDeletionTakesBoundedStepsAndOneRevision() {
        node.fill("k/", 30_000, "v", 0);
        long revision = store.header().getRevision();
        List<Long> seen = new ArrayList<>();
        node.afterCall = () ->
                store.range(prefix("k/").setCountOnly(true).build()).thenAccept(read -> seen.add(read.getCount()));
        node.callStepsMax = 0;

        CompletableFuture<DeleteRangeResponse> deletion =
                store.deleteRange(deletionOf("k/").build(), EtcdStore.PATIENT);
        CompletableFuture<PutResponse> later = store.put(putOf("z", "v").build(), EtcdStore.PATIENT);

        assertThat(node.await(deletion).getDeleted()).isEqualTo(30_000);
        assertThat(node.await(deletion).getHeader().getRevision()).isEqualTo(revision + 1);
        assertThat(node.await(later).getHeader().getRevision()).isEqualTo(revision + 2);
        assertThat(seen).hasSizeGreaterThan(4).containsOnly(30_000L, 0L);
        assertThat(node.callStepsMax).isLessThan(STEP_WORK_MAX);
    }

    @Test
    void lastDeletionOfATransactionTakesBoundedStepsAndSharesItsRevision() {
        node.fill("k/", 30_000, "v", 0);
        long revision = store.header().getRevision();
        List<Long> seen = new ArrayList<>();
        node.afterCall =
                () -> store.range(prefix("k").setCountOnly(true).build()).thenAccept(read -> seen.add(read.getCount()));
        node.callStepsMax = 0;

        TxnResponse response = node.await(txn(put("ka"), delete("k/"), put("kb")));

        assertThat(response.getResponses(1).getResponseDeleteRange().getDeleted())
                .isEqualTo(30_000);
        assertThat(response.getHeader().getRevision()).isEqualTo(revision + 1);
        assertThat(node.range(prefix("k")).getKvsList())
                .extracting(KeyValue::getModRevision)
                .containsExactly(revision + 1, revision + 1);
        assertThat(seen).hasSizeGreaterThan(4).containsOnly(30_000L, 2L);
        assertThat(node.callStepsMax).isLessThan(STEP_WORK_MAX);
    }

    @Test
    void transactionGetsTheRevisionOfAKeyThatALaterStepDeletes() {
        node.fill("k/", 30_000, "v", 0);
        node.await(store.deleteRange(deletionOf("k/").build(), EtcdStore.PATIENT));
        long revision = node.put("k/z", "v");

        assertThat(node.await(txn(delete("k/"))).getHeader().getRevision()).isEqualTo(revision + 1);
    }

    @Test
    void transactionBeyondTheLimitsOfACallFailsAlone() {
        node.fill("k/", 5_000, "v", 0);
        node.callStepsLimit = 1_000_000;

        CompletableFuture<TxnResponse> before = txn(put("a"));
        CompletableFuture<TxnResponse> large = txn(delete("k/"), delete("l/"));
        CompletableFuture<TxnResponse> after = txn(put("b"));

        assertThatThrownBy(() -> node.await(large)).hasMessageContaining("outside of a transaction");
        assertThat(node.await(after).getHeader().getRevision())
                .isEqualTo(node.await(before).getHeader().getRevision() + 1);
        assertThat(node.count("k/")).isEqualTo(5_000);
    }

    private CompletableFuture<TxnResponse> compareAllKeys(int times) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < times; i++) {
            txn.addCompareBuilder().setKey(text("k")).setRangeEnd(text("l")).setVersion(1);
        }
        return store.txn(txn.build());
    }

    @Test
    void readThatComparesTooManyKeysFailsAlone() {
        node.fill("k".repeat(10_000), 500, "v", 0);

        CompletableFuture<TxnResponse> large = compareAllKeys(128);
        CompletableFuture<TxnResponse> small = compareAllKeys(2);

        assertThatThrownBy(() -> node.await(large)).hasMessageContaining("too much work");
        assertThat(node.await(small).getSucceeded()).isTrue();
    }

    @Test
    void readThatComparesRangesIsNotHedgedAndDelaysNoOtherRead() {
        node.settle();
        node.attempts = 0;
        node.isSilent = true;
        CompletableFuture<TxnResponse> slow = compareAllKeys(1);
        node.pass(Duration.ofSeconds(5));
        assertThat(node.attempts).isOne();

        node.isSilent = false;
        assertThat(node.count("k")).isZero();
        assertThat(slow).isNotDone();
    }

    @Test
    void abandonedRequestsCountUntilTheyHaveRun() {
        VirtualNode small = new VirtualNode(StoreSettings.DEFAULT, 1 << 20);
        PutRequest put = putOf("k", "v".repeat(100_000)).build();
        IntStream.range(0, 10)
                .forEach(i -> small.store.put(put, EtcdStore.PATIENT).cancel(false));

        assertThatThrownBy(() -> small.await(small.store.put(put, EtcdStore.PATIENT)))
                .hasMessage("etcdserver: too many requests");
        assertThat(small.await(small.store.put(put, EtcdStore.PATIENT))
                        .getHeader()
                        .getRevision())
                .isEqualTo(12);
        small.writeFailure = KvFailure.answer(KvErrorCode.DISK_FULL, "", false);
        assertThatThrownBy(() -> small.await(small.store.put(put, EtcdStore.PATIENT)))
                .hasMessageContaining("space exceeded");
        assertThat(small.buffers.heldBytes()).isZero();
    }

    @Test
    void compactionFreesEveryRowOfTheHistoryInBoundedSteps() {
        node.compact(node.put("a", "v"));
        long rows = node.rows();
        node.fill("k/", 10_000, "first", 0);
        node.fill("k/", 10_000, "second", 0);
        node.await(store.deleteRange(deletionOf("k/").build(), EtcdStore.PATIENT));
        node.callStepsMax = 0;

        node.compact(node.put("b", "v"));

        assertThat(node.rows()).isEqualTo(rows + 2);
        assertThat(store.counts().bytes()).isEqualTo(4);
        assertThat(node.callStepsMax).isLessThan(STEP_WORK_MAX);
    }

    @Test
    void settingCompactsByCount() {
        VirtualNode counted = new VirtualNode(new StoreSettings(Duration.ZERO, 100, Duration.ofHours(1)), 1 << 20);
        IntStream.range(0, 100).forEach(i -> counted.put("k", "v"));
        counted.pass(Duration.ofSeconds(5));
        assertThat(counted.store.counts().compactedRevision()).isZero();

        IntStream.range(0, 50).forEach(i -> counted.put("k", "v"));
        counted.pass(Duration.ofSeconds(1));
        assertThat(counted.store.counts().compactedRevision()).isEqualTo(51);
    }

    @Test
    void settingCompactsByAge() {
        VirtualNode aging = new VirtualNode(new StoreSettings(Duration.ofSeconds(20), 0, Duration.ofHours(1)), 1 << 20);
        aging.put("k", "1");
        long old = aging.put("k", "2");
        aging.pass(Duration.ofSeconds(19));
        aging.put("k", "3");
        assertThat(aging.store.counts().compactedRevision()).isZero();

        aging.pass(Duration.ofSeconds(4));
        assertThat(aging.store.counts().compactedRevision()).isEqualTo(old);
    }

    @Test
    void hashDependsOnTheKeysAtItsRevisionAlone() {
        node.fill("k/", 300, "v".repeat(10_000), 0);
        long revision = store.header().getRevision();
        int hash = node.await(store.hash(0)).hash();
        node.put("k/0000299", "other");

        assertThat(node.await(store.hash(0)).hash()).isNotEqualTo(hash);
        node.compact(revision);
        assertThat(node.await(store.hash(revision))).isEqualTo(new StoreHash(hash, revision, revision));
    }

    @Test
    void aNodeThatIsBehindReadsAtTheLeaderButHashesItsOwnKeys() {
        node.put("k", "own");
        StoreHash own = node.await(store.hash(0));
        node.leader = new VirtualNode();
        node.leader.put("k", "first");
        node.leader.put("k", "second");

        assertThat(node.range(VirtualNode.prefix("k")).getKvs(0).getValue().toStringUtf8())
                .isEqualTo("second");
        assertThat(node.range(VirtualNode.prefix("k").setSerializable(true))
                        .getKvs(0)
                        .getValue()
                        .toStringUtf8())
                .isEqualTo("second");
        assertThat(node.await(store.hash(0))).isEqualTo(own);
    }

    @Test
    void theHealthCheckOfANodeThatIsBehindWaitsForThatNode() {
        ServedNode served = new ServedNode();
        served.node.leader = new VirtualNode();
        served.node.isSilent = true;

        assertThat(served.call("root", "Range", "key: 'other'").hasEnded).isTrue();
        ServedNode.Exchange check = served.call("root", "Range", "key: 'health'");
        assertThat(check.hasEnded).isFalse();

        served.node.isSilent = false;
        served.node.pass(Duration.ofSeconds(2));
        assertThat(check.replies).hasSize(1);
    }
}
