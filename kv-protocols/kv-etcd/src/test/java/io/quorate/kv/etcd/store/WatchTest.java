package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.RecordedStream.ofKey;
import static io.quorate.kv.etcd.store.RecordedStream.ofPrefix;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.etcd.v3.WatchCancelRequest;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchProgressRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ServingState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the simulated worlds leave out: invalid watches, real sizes, and very many watchers. */
class WatchTest {

    private static final WatchRequest.Builder PROGRESS =
            WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance());

    private final VirtualNode node = new VirtualNode();

    @Test
    void idsCountFromZeroAndSkipThoseThatTheClientHasChosen() {
        RecordedStream client = new RecordedStream(node)
                .watch(ofKey("a"))
                .watch(ofKey("a").setWatchId(1))
                .watch(ofKey("a"));

        assertThat(client.responses).extracting(WatchResponse::getWatchId).containsExactly(0L, 1L, 2L);
    }

    @Test
    void invalidWatchIsCreatedAndCancelledAtOnce() {
        RecordedStream client = new RecordedStream(node).watch(ofKey("a").setWatchId(5));
        client.responses.clear();

        client.watch(ofKey("b").setRangeEnd(VirtualNode.text("b")))
                .watch(ofKey("a").setWatchId(5));

        assertThat(client.responses)
                .allMatch(response -> response.getCreated() && response.getCanceled() && response.getWatchId() == -1)
                .extracting(WatchResponse::getCancelReason)
                .containsExactly(
                        "mvcc: watcher range is empty", "mvcc: duplicate watch ID provided on the WatchStream");
    }

    @Test
    void liveWatchersGetEventsAndPreviousValuesWithoutAQuery() {
        node.put("a", "old");
        RecordedStream client = new RecordedStream(node).watch(ofKey("a").setPrevKv(true));
        node.querySteps = 0;

        node.put("b", "unwatched");
        node.put("a", "new");
        node.await(node.store.deleteRange(VirtualNode.deletionOf("a").build(), EtcdStore.PATIENT));

        assertThat(client.events())
                .map(event -> event.getPrevKv().getValue().toStringUtf8()
                        + ">"
                        + event.getKv().getValue().toStringUtf8())
                .containsExactly("old>new", "new>");
        assertThat(node.querySteps).isZero();
    }

    @Test
    void progressCoversRevisionsThatNoWatcherWasWokenFor() {
        RecordedStream client = new RecordedStream(node).watch(ofKey("a"));
        long revision = node.put("b", "unwatched");

        client.request(PROGRESS);

        assertThat(client.last().getHeader().getRevision()).isEqualTo(revision);
        assertThat(client.last().getWatchId()).isEqualTo(-1);
    }

    @Test
    void cancelledWatchGetsNoMoreEvents() {
        RecordedStream client = new RecordedStream(node).watch(ofKey("a"));
        client.request(WatchRequest.newBuilder().setCancelRequest(WatchCancelRequest.getDefaultInstance()));
        node.put("a", "v");

        assertThat(client.last().getCanceled()).isTrue();
        assertThat(node.store.counts().watches()).isZero();
    }

    @Test
    void progressWaitsUntilTheStartOfAWatch() {
        RecordedStream client = new RecordedStream(node)
                .watch(ofKey("a").setStartRevision(3).setProgressNotify(true))
                .request(PROGRESS);
        node.put("b", "v");
        node.pass(Duration.ofSeconds(11));
        assertThat(client.responses).hasSize(1);

        node.put("b", "v");
        node.pass(Duration.ofSeconds(5));
        assertThat(client.responses.subList(1, client.responses.size()))
                .allMatch(response -> response.getHeader().getRevision() == 3)
                .extracting(WatchResponse::getWatchId)
                .containsExactly(-1L, 0L);
    }

    @Test
    void largeRevisionIsSplitOnlyForAWatchThatAcceptsFragments() {
        IntStream.range(0, 5).forEach(i -> node.put("k" + i, "v".repeat(1 << 20)));
        RecordedStream whole = new RecordedStream(node).watch(ofPrefix("k").setPrevKv(true));
        RecordedStream split =
                new RecordedStream(node).watch(ofPrefix("k").setPrevKv(true).setFragment(true));

        node.await(node.store.deleteRange(VirtualNode.deletionOf("k").build(), EtcdStore.PATIENT));

        assertThat(whole.last().getEventsCount()).isEqualTo(5);
        assertThat(split.events()).isEqualTo(whole.events());
        assertThat(split.responses)
                .extracting(WatchResponse::getFragment)
                .containsExactly(false, true, true, true, true, false);
    }

    @Test
    void revisionBeyondTheBudgetCancelsOnlyTheWatchesThatNeedItAll() {
        VirtualNode small = new VirtualNode(StoreSettings.DEFAULT, 8 << 20);
        IntStream.range(0, 12).forEach(i -> small.put("k" + i, "v".repeat(1 << 20)));
        RecordedStream all = new RecordedStream(small).watch(ofPrefix("k").setPrevKv(true));
        RecordedStream one = new RecordedStream(small).watch(ofKey("k0").setPrevKv(true));

        long revision = small.await(
                        small.store.deleteRange(VirtualNode.deletionOf("k").build(), EtcdStore.PATIENT))
                .getHeader()
                .getRevision();

        assertThat(all.events()).isEmpty();
        assertThat(all.last().getCompactRevision()).isEqualTo(revision + 1);
        assertThat(all.last().getCancelReason()).contains("server.buffer_bytes_max");
        assertThat(one.events()).hasSize(1);
    }

    @Test
    void longHistoryOfTransactionsNeedsNoMoreMemoryThanAPage() {
        VirtualNode small = new VirtualNode(StoreSettings.DEFAULT, 8 << 20);
        small.fill("k/", 40_000, "", 0);

        RecordedStream client = new RecordedStream(small).watch(ofPrefix("k/").setStartRevision(1));

        assertThat(client.events()).hasSize(40_000);
        assertThat(client.responses).allMatch(response -> response.getEventsCount() % 100 == 0);
    }

    @Test
    void stalledClientsHoldLittleMemoryDelayNobodyAndMissNothing() {
        VirtualNode small = new VirtualNode(StoreSettings.DEFAULT, 20 << 20);
        List<RecordedStream> stalled = Stream.generate(() -> new RecordedStream(small).watch(ofKey("k")))
                .limit(20)
                .toList();
        stalled.forEach(client -> client.setReady(false));
        RecordedStream fast = new RecordedStream(small).watch(ofKey("k"));

        IntStream.range(0, 200).forEach(i -> small.put("k", i + "v".repeat(100_000)));

        assertThat(fast.events()).hasSize(200);
        assertThat(small.buffers.heldBytes()).isLessThanOrEqualTo(5 << 20);
        assertThat(small.store.counts().slowWatches()).isEqualTo(20);
        stalled.get(0).setReady(true);
        assertThat(stalled.get(0).events()).isEqualTo(fast.events());
        stalled.forEach(client -> client.stream.close());
        small.settle();
        assertThat(small.buffers.heldBytes()).isZero();
    }

    @Test
    void tenThousandWatchersShareTheReadsOfTheHistory() {
        node.fill("k/", 10_000, "v", 0);
        node.querySteps = 0;
        new RecordedStream(node).watch(ofPrefix("k/").setStartRevision(1));
        long oneWatcher = node.querySteps;
        node.querySteps = 0;

        RecordedStream client = new RecordedStream(node);
        for (int i = 0; i < 10_000; i++) {
            client.stream.request(WatchRequest.newBuilder()
                    .setCreateRequest(ofKey(VirtualNode.numbered("k/", i)).setStartRevision(1 + i / 200))
                    .build());
        }
        node.settle();
        node.put(VirtualNode.numbered("k/", 77), "new");

        assertThat(client.events()).hasSize(10_001);
        assertThat(client.last().getWatchId()).isEqualTo(77);
        assertThat(node.querySteps).isLessThan(2 * oneWatcher);
    }

    @Test
    void watchesBeyondTheBudgetAreRefused() {
        RecordedStream client = new RecordedStream(new VirtualNode(StoreSettings.DEFAULT, 2_000));
        IntStream.range(0, 3).forEach(i -> client.watch(ofKey("k")));

        assertThat(client.responses)
                .extracting(WatchResponse::getCancelReason)
                .containsExactly("", "", "etcdserver: too many requests");
    }

    @Test
    void streamsBeyondHalfOfTheBudgetAreRefused() {
        VirtualNode small = new VirtualNode(StoreSettings.DEFAULT, 20 * BufferLimit.CALL_BYTES);
        List<RecordedStream> open =
                Stream.generate(() -> new RecordedStream(small)).limit(10).toList();

        assertThat(open).allMatch(client -> client.failure == null);
        assertThat(new RecordedStream(small).failure).hasMessage("etcdserver: too many requests");
        open.get(0).stream.close();
        small.settle();
        assertThat(new RecordedStream(small).failure).isNull();
    }

    @Test
    void idleStreamsLeaveRoomForALargeEvent() {
        VirtualNode small = new VirtualNode(StoreSettings.DEFAULT, 4 << 20);
        IntStream.range(0, 500).forEach(i -> new RecordedStream(small));
        small.put("k", "v".repeat(1_100_000));
        small.buffers.open(() -> {}).add(500 * BufferLimit.CALL_BYTES + 1_200_000);

        assertThat(new RecordedStream(small)
                        .watch(ofKey("k").setStartRevision(1))
                        .events())
                .hasSize(1);
    }

    @Test
    void parkedWatcherResumesWhileOtherClientsHoldMostOfTheMemory() {
        RecordedStream client = new RecordedStream(node).watch(ofKey("k"));
        client.setReady(false);
        IntStream.range(0, 30).forEach(i -> node.put("k", "v".repeat(100_000)));
        assertThat(node.store.counts().slowWatches()).isOne();
        node.buffers.open(() -> {}).add(node.buffers.bytesMax() * 4 / 5);

        client.setReady(true);

        assertThat(client.events()).hasSize(30);
    }

    @Test
    void laterProgressRequestsDoNotPutOffTheAnswerAtANodeThatLags() {
        Revisions revisions = new Revisions();
        WatchMemory memory = new WatchMemory(node.buffers);
        WatchFeed feed = new WatchFeed(node, null, revisions, memory, null, error -> {});
        RecordedStream client = new RecordedStream(node);
        ServedStream stream = new ServedStream(client, feed, memory, revisions);

        for (long applied = 1; applied <= 7; applied++) {
            if (applied <= 5) {
                revisions.observeLinearizable(new Summary(applied + 2, 0, 0, 0, 0, 0, false));
                stream.handle(PROGRESS.build());
            }
            revisions.observeApplied(new Summary(applied, 0, 0, 0, 0, 0, false));
            feed.advance();
        }

        assertThat(client.responses)
                .extracting(response -> response.getHeader().getRevision())
                .containsExactly(3L, 5L, 7L);
    }

    @Test
    void aNodeWhoseLeaderHasNeverAnsweredTurnsWatchesAndSerializableReadsAway() {
        node.isSilent = true;
        RecordedStream client = new RecordedStream(node).watch(ofKey("k"));

        assertThatThrownBy(() -> node.range(VirtualNode.prefix("k").setSerializable(true)))
                .hasMessageContaining("timed out");
        assertThat(client.failure.code()).isEqualTo(EtcdException.Code.UNAVAILABLE);
        assertThat(client.responses).isEmpty();
    }

    @Test
    void aNewNodeHoldsWatchesDuringAnElectionWithoutCallsOrReadingRequests() {
        node.servingState = ServingState.ELECTING;
        RecordedStream client = new RecordedStream(node).watch(ofKey("k"));
        CompletableFuture<Boolean> isOpen = new CompletableFuture<>();
        node.store.watch(client).whenOpen(() -> isOpen.complete(true));
        node.pass(Duration.ofMillis(2_300));
        assertThat(client.responses).isEmpty();
        assertThat(isOpen).isNotDone();
        assertThat(node.attempts).isZero();

        node.servingState = ServingState.SERVING;
        node.pass(Duration.ofMillis(100));

        assertThat(client.last().getCreated()).isTrue();
        assertThat(isOpen).isDone();
    }

    @Test
    void aNewNodeWithoutALeaderTurnsWatchesAwayAtOnce() {
        node.servingState = ServingState.NO_LEADER;
        RecordedStream client = new RecordedStream(node).watch(ofKey("k"));
        node.pass(Duration.ofMillis(100));

        assertThat(client.failure).hasMessage("etcdserver: no leader");
        assertThat(client.responses).isEmpty();
        assertThat(node.attempts).isZero();
    }

    @Test
    void serializableReadsAndWatchesGoOnAfterTheLeaderIsLost() {
        node.put("k", "v");
        node.isSilent = true;
        node.pass(Duration.ofSeconds(15));
        RecordedStream client = new RecordedStream(node).watch(ofKey("k").setStartRevision(2));

        assertThat(node.range(VirtualNode.prefix("k").setSerializable(true)).getCount())
                .isOne();
        assertThat(client.events()).hasSize(1);
    }

    @Test
    void closingTheStoreEndsItsStreams() {
        RecordedStream client = new RecordedStream(node).watch(ofKey("k"));
        node.store.close();
        node.settle();

        assertThat(client.failure.code()).isEqualTo(EtcdException.Code.UNAVAILABLE);
    }

    @Test
    void indexFindsExactlyTheWatchersOfAKey() {
        Random random = new Random(1);
        Supplier<Bytes> keys = () -> Bytes.utf8(Integer.toString(random.nextInt(300)));
        WatcherIndex index = new WatcherIndex();
        List<Watcher> all = new ArrayList<>();
        for (int i = 0; i < 3_000; i++) {
            KeySpan span = new KeySpan(
                    keys.get(),
                    List.of(Bytes.EMPTY, KeySpan.NO_END, keys.get(), keys.get()).get(random.nextInt(4)));
            if (random.nextInt(5) < 2 && !all.isEmpty()) {
                index.remove(all.remove(random.nextInt(all.size())));
            } else if (span.contains(span.key())) {
                all.add(new Watcher(null, i, span, WatchCreateRequest.getDefaultInstance()));
                index.add(all.get(all.size() - 1));
            }
            Bytes key = keys.get();
            Set<Watcher> found = new HashSet<>();
            index.forEachMatch(key, group -> found.addAll(group.watchers));
            assertThat(found)
                    .isEqualTo(all.stream()
                            .filter(watcher -> watcher.span.contains(key))
                            .collect(Collectors.toSet()));
        }
    }

    @Test
    void defragmentationFreesTheLastDeletionAndKeepsWatches() {
        node.put("a", "old");
        RecordedStream client = new RecordedStream(node).watch(ofKey("a"));
        node.await(node.store.deleteRange(VirtualNode.deletionOf("a").build(), EtcdStore.PATIENT));
        node.await(node.store.defragment(() -> false));
        assertThat(node.range(VirtualNode.prefix("a").setRevision(2)).getCount())
                .as("what is not compacted")
                .isOne();

        node.compact(3);
        CompletableFuture<Void> done = node.store.defragment(() -> true);
        for (int second = 0; second < 60 && !done.isDone(); second++) {
            node.pass(Duration.ofSeconds(1));
        }

        assertThat(done).isCompleted();
        assertThat(node.store.counts().bytes()).isZero();
        node.put("a", "new");
        assertThat(client.events()).map(event -> event.getKv().getModRevision()).containsExactly(3L, 5L);
    }
}
