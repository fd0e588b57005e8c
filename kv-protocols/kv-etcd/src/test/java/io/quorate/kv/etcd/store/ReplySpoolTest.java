package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.VirtualNode.prefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.ResponseOp;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.batch.CallLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replies that are larger than a node's memory for clients. */
@Tag("slow")
class ReplySpoolTest {
    private static final int MEMORY_BYTES = 1 << 20;
    private static final int KEYS = 1_500;

    @TempDir
    Path folder;

    private final VirtualNode node = new VirtualNode(StoreSettings.DEFAULT, MEMORY_BYTES);
    private final List<KeyValue> stored = new ArrayList<>();
    private ReplySpool spool;

    @BeforeEach
    void fill() {
        spool = new ReplySpool(() -> folder, 64 << 20, node, () -> {});
        Random random = new Random(1);
        List<Integer> numbers = new ArrayList<>(IntStream.range(0, KEYS).boxed().toList());
        Collections.shuffle(numbers, random);
        for (int number : numbers) {
            String key = VirtualNode.numbered("k/", number);
            node.put(key, (random.nextInt(200) + ".").repeat(2_000));
        }
        for (int number = 0; number < KEYS; number++) {
            ByteString key = VirtualNode.text(VirtualNode.numbered("k/", number));
            stored.add(node.range(RangeRequest.newBuilder().setKey(key)).getKvs(0));
        }
    }

    @AfterEach
    void close() {
        spool.close();
    }

    // The parser of a message creates messages of the same type.
    @SuppressWarnings("unchecked")
    private static <M extends Message> M whole(M message, SpooledReply spooled) {
        try (spooled) {
            SpooledReply.Encoded encoded = spooled.encode(message);
            byte[] bytes = encoded.bytes().readAllBytes();
            assertThat((long) bytes.length).isEqualTo(encoded.size());
            return (M) message.getParserForType().parseFrom(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private <M extends Message> M call(Function<SpooledReply, CompletableFuture<M>> call) {
        SpooledReply spooled = spool.openReply();
        M reply = node.await(call.apply(spooled));
        assertThat(spooled.isEmpty()).isFalse();
        M whole = whole(reply, spooled);
        assertThat(spool.limit().heldBytes()).isZero();
        return whole;
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return call(spooled -> node.store.range(request.build(), spooled));
    }

    @Test
    void scansWaitWhileTheSpoolIsBehind() {
        Deque<Runnable> stalled = new ArrayDeque<>();
        spool = new ReplySpool(
                () -> folder,
                64 << 20,
                new CallLoop() {
                    @Override
                    public void execute(Runnable task) {
                        stalled.add(task);
                    }

                    @Override
                    public Future<?> schedule(Runnable task, long delay, TimeUnit unit) {
                        return node.schedule(task, delay, unit);
                    }

                    @Override
                    public long nanoTime() {
                        return node.nanoTime();
                    }
                },
                () -> {});
        List<CompletableFuture<RangeResponse>> ranges = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            ranges.add(node.store.range(prefix("k/").build(), spool.openReply()));
            node.put("other", "writes go on");
        }
        assertThat(stalled).hasSize(1);

        while (!stalled.isEmpty()) {
            stalled.remove().run();
            node.put("other", "writes go on");
        }
        assertThat(ranges).allSatisfy(range -> assertThat(range).isCompleted());
    }

    @Test
    void rangeIsWholeWithAndWithoutALimit() {
        assertThat(range(prefix("k/")).getKvsList()).isEqualTo(stored);

        RangeResponse page = range(prefix("k/").setLimit(1_000));
        assertThat(page.getKvsList()).isEqualTo(stored.subList(0, 1_000));
        assertThat(page.getMore()).isTrue();
        assertThat(page.getCount()).isEqualTo(KEYS);
        assertThat(node.buffers.heldBytes()).isZero();
    }

    @Test
    void sortedRangeIsMergedFromRuns() {
        Comparator<KeyValue> byValue =
                Comparator.comparing(each -> each.getValue().toStringUtf8());
        RangeRequest.Builder descending = prefix("k/").setSortOrder(RangeRequest.SortOrder.DESCEND);

        assertThat(range(descending.setSortTarget(RangeRequest.SortTarget.MOD)).getKvsList())
                .isEqualTo(stored.stream()
                        .sorted(Comparator.comparingLong(KeyValue::getModRevision)
                                .reversed())
                        .toList());
        descending.setSortTarget(RangeRequest.SortTarget.VALUE).setLimit(700).setKeysOnly(true);
        assertThat(range(descending).getKvsList())
                .isEqualTo(stored.stream()
                        .sorted(byValue.reversed())
                        .limit(700)
                        .map(each -> each.toBuilder().clearValue().build())
                        .toList());
    }

    @Test
    void nestedTransactionReturnsAllThatItReadsAndDeletes() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder().setRequestRange(prefix("k/"));
        txn.addSuccessBuilder()
                .getRequestTxnBuilder()
                .addSuccessBuilder()
                .setRequestDeleteRange(VirtualNode.deletionOf("k/").setPrevKv(true));

        TxnResponse response = call(spooled -> node.store.txn(txn.build(), EtcdStore.PATIENT, spooled));

        assertThat(response.getResponses(0).getResponseRange().getKvsList()).isEqualTo(stored);
        ResponseOp inner = response.getResponses(1).getResponseTxn().getResponses(0);
        assertThat(inner.getResponseDeleteRange().getPrevKvsList()).isEqualTo(stored);
    }

    @Test
    void leaseListsAllItsKeys() {
        long lease = node.grant(600);
        node.fill("leased/", 20_000, "", lease);
        LeaseTimeToLiveRequest request =
                LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(true).build();

        assertThat(call(spooled -> node.store.leaseTimeToLive(request, EtcdStore.PATIENT, spooled))
                        .getKeysList())
                .hasSize(20_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void watchGetsALargeRevisionBetweenItsNeighbours(boolean acceptsFragments) {
        List<WatchResponse> responses = new ArrayList<>();
        WatchCreateRequest.Builder watch =
                RecordedStream.ofPrefix("k/").setPrevKv(true).setFragment(acceptsFragments);
        node.store
                .watch(spoolingSink(responses))
                .request(WatchRequest.newBuilder().setCreateRequest(watch).build());
        node.settle();

        long before = node.put("k/a", "");
        node.await(node.store.deleteRange(VirtualNode.deletionOf("k/0").build(), EtcdStore.PATIENT));
        node.put("k/b", "");
        node.pass(Duration.ofSeconds(1));

        List<Event> events = responses.stream()
                .flatMap(each -> each.getEventsList().stream())
                .toList();
        assertThat(events).hasSize(KEYS + 2);
        assertThat(events.subList(1, KEYS + 1).stream().map(Event::getPrevKv).toList())
                .isEqualTo(stored);
        assertThat(events.get(KEYS + 1).getKv().getModRevision()).isEqualTo(before + 2);
        assertThat(responses.stream().anyMatch(WatchResponse::getFragment)).isEqualTo(acceptsFragments);
        assertThat(responses).noneMatch(WatchResponse::getCanceled);
        assertThat(spool.limit().heldBytes()).isZero();
    }

    private WatchSink spoolingSink(List<WatchResponse> responses) {
        return new WatchSink() {
            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public SpooledReply openReply() {
                return spool.openReply();
            }

            @Override
            public void send(WatchResponse response) {
                responses.add(response);
            }

            @Override
            public void send(WatchResponse response, SpooledReply spooled) {
                send(whole(response, spooled));
            }

            @Override
            public void fail(EtcdException failure) {
                throw failure;
            }
        };
    }

    @Test
    void fullSpoolNamesItsSettingUntilAStalledReplyIsDropped() {
        spool = new ReplySpool(() -> folder, 16 << 20, node, () -> {});
        SpooledReply stalled = spool.openReply();
        RangeResponse unread = node.await(node.store.range(prefix("k/").build(), stalled));
        InputStream rest = stalled.encode(unread).bytes();

        assertThatThrownBy(() -> range(prefix("k/"))).hasMessageContaining("etcd.spool_bytes_max");

        node.pass(BufferLimit.STALL.plusSeconds(1));
        SpooledReply next = spool.openReply();
        RangeResponse response = node.await(node.store.range(prefix("k/").build(), next));
        assertThatThrownBy(rest::readAllBytes).isInstanceOf(IOException.class);
        assertThat(whole(response, next).getKvsList()).isEqualTo(stored);
    }
}
