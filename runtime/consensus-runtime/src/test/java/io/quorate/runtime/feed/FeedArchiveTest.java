package io.quorate.runtime.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.peer.HandDelivered;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.position.HistoryNames;
import io.quorate.runtime.position.ReplicaPositions;
import io.quorate.runtime.storage.TestDisk;
import io.quorate.runtime.support.StateWithCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The feed of one replica on a disk that tears, rots, fills and hangs. Its heap holds a single event. */
class FeedArchiveTest {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
    private static final long SECOND_NANOS = Duration.ofSeconds(1).toNanos();

    /** A segment as the first release with feeds on disk has written it: a command at 1, and two timers at 2. */
    private static final String SAMPLE =
            "5146450111c22bd03614443300000000000000000000000000000000000000000000000000000000000000000000000000000000"
                    + "9857e4120000005732d9c1eb00000000000000000000000000000002000000000000000000000000000000017fffffff00000001"
                    + "0000000161000000000000000200000001ffffffff000000017800000000000000027fffffffffffffff0000000179";

    private TestDisk disk = new TestDisk();
    private int otherFeeds;
    private String owner = "own";
    private long diskBytesMax = 8_000;
    private @Nullable String remoteName;
    private ManualLanes lanes;
    private Feed feed;
    private ReplicaPositions positions;

    /** Starts with a state at an index, which its first batch follows. */
    private void boot(long index) {
        lanes = new ManualLanes();
        boot(index, lanes);
    }

    private void boot(long index, Lanes given) {
        feed = new Feed(110, diskBytesMax, DAY_MILLIS, false);
        positions = new ReplicaPositions(
                new StateWithCommands.Writer(OutputStream.nullOutputStream()),
                new HistoryNames(() -> List.of("history"), () -> 0),
                given,
                Duration.ofSeconds(1),
                1,
                feed);
        FeedSpace space = new FeedSpace();
        space.addFeeds(otherFeeds);
        feed.keepIn(new FeedFolder(() -> disk, space, () -> List.of(owner), () -> given.nanoTime() / 1_000_000), given);
        feed.onRestored(index);
    }

    private void execute(long index, String command) {
        feed.onExecuted(List.of(new Decision(index, 1, Bytes.utf8(command))), List.of(Bytes.EMPTY));
    }

    private void apply(long first, long last) {
        for (long index = first; index <= last; index++) {
            execute(index, "c" + index);
            feed.onApplied(index);
            lanes.pass(SECOND_NANOS);
        }
    }

    private static List<String> commands(long first, long last) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(index -> "c" + index)
                .toList();
    }

    private void snapshot() throws IOException {
        try (StateSnapshot snapshot = feed.guard(new Blank()).prepareSnapshot()) {
            snapshot.writeTo(OutputStream.nullOutputStream());
        }
    }

    private FeedStatus status() {
        return feed.status().orElseThrow();
    }

    /** The commands and timers after an index, and then "gone" or the error if the feed ends. */
    private List<String> readAfter(long index) {
        List<String> read = new ArrayList<>();
        Flow.Subscriber<FeedEvent<Bytes, Bytes>> subscriber = new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(FeedEvent<Bytes, Bytes> event) {
                switch (event) {
                    case FeedEvent.Command<Bytes, Bytes> applied ->
                        read.add(applied.command().toUtf8());
                    case FeedEvent.Timer<Bytes, Bytes> timer ->
                        read.add(timer.name() + "." + timer.place().timers());
                    case FeedEvent.Advance<Bytes, Bytes> _ -> {}
                }
            }

            @Override
            public void onError(Throwable error) {
                read.add(error instanceof PlaceGoneException ? "gone" : error.getMessage());
            }

            @Override
            public void onComplete() {}
        };
        Feed.Request request =
                new Feed.Request(FeedPlace.after(positions.at(index)), remoteName, CompletableFuture::new);
        feed.subscribe(request, subscriber, lanes::loop, positions);
        lanes.runAll();
        return List.copyOf(read);
    }

    @Test
    void theSampleIsStillWrittenAndRead() throws IOException {
        boot(0);
        execute(1, "a");
        feed.onTimer(2, Bytes.utf8("x"));
        feed.onTimer(2, Bytes.utf8("y"));
        feed.onApplied(2);
        snapshot();
        assertThat(HexFormat.of().formatHex(disk.bytes("1.events"))).isEqualTo(SAMPLE);

        boot(2);
        apply(3, 3);
        assertThat(readAfter(0)).containsExactly("a", "x.1", "y.0", "c3");
    }

    @Test
    void aRemoteReadersPlaceIsGoneOnlyOnceTheReplicaHasAskedItsPeers() {
        boot(5);
        remoteName = "reader";
        NodeId self = NodeId.of(1);
        ManualLanes asking = new ManualLanes();
        HandDelivered transport = new HandDelivered(self, new HashMap<>(), (channel, envelope) -> false);
        PeerCalls calls = new PeerCalls(new PeerCalls.Route(new ClusterId("test"), self, transport, 1), asking, 0);
        feed.connect(
                new FeedPeers(self, () -> Membership.initial(Member.voters("alone")), calls, asking, transport), 5);
        apply(6, 8);
        assertThat(readAfter(0)).containsExactly("the replica is still fetching the feed from its peers");

        for (int turn = 0; turn < 10; turn++) {
            asking.pass(SECOND_NANOS);
            asking.runAll();
            lanes.runAll();
        }
        assertThat(readAfter(0)).containsExactly("gone");
    }

    @Test
    void aPeerThatFailsToAnswerIsNotTakenForOneWithoutAFeed() {
        boot(5);
        NodeId self = NodeId.of(1);
        NodeId other = NodeId.of(2);
        ManualLanes asking = new ManualLanes();
        Map<NodeId, EnvelopeListener> listeners = new HashMap<>();
        Function<NodeId, PeerCalls.Route> routes = node -> new PeerCalls.Route(
                new ClusterId("test"),
                node,
                new HandDelivered(node, listeners, (channel, envelope) -> {
                    listeners.get(envelope.to()).onEnvelope(channel, envelope);
                    return true;
                }),
                1);
        PeerCalls.Route route = routes.apply(self);
        PeerCalls calls = new PeerCalls(route, asking, 0);
        PeerCalls peer = new PeerCalls(routes.apply(other), asking, 0);
        List<String> asked = new ArrayList<>();
        for (String topic : List.of(FeedMessages.OFFER, FeedMessages.SETTLED)) {
            peer.serve(topic, (from, request) -> {
                asked.add(topic);
                throw new IllegalStateException("its disk has failed");
            });
        }
        calls.start();
        peer.start();
        feed.connect(
                new FeedPeers(
                        self, () -> Membership.initial(Member.voters("a", "b")), calls, asking, route.transport()),
                5);
        apply(6, 8);

        CompletionStage<Boolean> isReady = feed.readinessOf(other, () -> {}).get();
        for (int turn = 0; turn < 60; turn++) {
            asking.pass(SECOND_NANOS);
            asking.runAll();
            lanes.runAll();
        }

        assertThat(isReady.toCompletableFuture()).isCompletedWithValue(false);
        assertThat(asked).filteredOn(FeedMessages.OFFER::equals).hasSizeGreaterThan(3);
    }

    @Test
    void theEventsInASnapshotSurviveAPowerLossAndReplayDoublesNone() throws IOException {
        for (int seed = 0; seed < 40; seed++) {
            Random random = new Random(seed);
            disk = new TestDisk();
            long saved = 0;
            for (int boots = 0; boots < 3; boots++) {
                boot(saved);
                apply(saved + 1, saved + 1 + random.nextInt(20));
                snapshot();
                saved = feed.end();
                apply(saved + 1, saved + random.nextInt(20));
                assertThat(readAfter(0)).as("seed " + seed).isEqualTo(commands(1, feed.end()));
                disk = disk.afterCrash(seed % 2 == 0 ? TestDisk.Fate.LOST : TestDisk.Fate.SOME_SECTORS, random);
            }
        }
    }

    @Test
    void theEventsOfACommitSurviveAKillAtOnceAndAPowerLossAMomentLater() {
        boot(0);
        execute(1, "c1");
        feed.beforeCommit(1);
        TestDisk killed = disk.copy();
        lanes.pass(SECOND_NANOS / 100);

        for (TestDisk left : List.of(killed, disk.afterPowerLoss())) {
            disk = left;
            boot(1);
            apply(2, 2);
            assertThat(readAfter(0)).containsExactly("c1", "c2");
        }
    }

    @Test
    void aCommandThatIsRejectedLaterLeavesNoEvent() {
        boot(0);
        apply(1, 1);
        execute(2, "rolled back");
        feed.beforeCommit(2);
        feed.discardBatch();
        feed.onApplied(2);
        apply(3, 5);
        assertThat(readAfter(0)).containsExactly("c1", "c3", "c4", "c5");

        boot(3);
        feed.onApplied(4);
        apply(5, 7);
        assertThat(readAfter(0)).containsExactly("c1", "c3", "c5", "c6", "c7");
    }

    @Test
    void theEventsOfAnotherHistoryAndOfADivergedStateAreDeleted() {
        boot(0);
        apply(1, 3);
        owner = "other";
        boot(3);
        apply(4, 5);
        assertThat(readAfter(0)).containsExactly("gone");

        feed.endAll(new ConsensusError.Diverged(5, Bytes.utf8("own"), Bytes.utf8("other")));
        apply(6, 6);
        assertThat(disk.list()).isEmpty();
    }

    @Test
    void noDamagedByteGivesAWrongEventOrAGap() throws IOException {
        diskBytesMax = 2_400;
        boot(0);
        apply(1, 5);
        snapshot();
        TestDisk intact = disk;
        assertThat(intact.list()).hasSizeGreaterThan(1);

        for (String name : intact.list()) {
            for (int at = 0; at < intact.bytes(name).length; at++) {
                disk = intact.copy().flip(name, at, 1 << at % 8);
                boot(5);
                apply(6, 7);
                List<String> read = readAfter(0);
                assertThat(read.getLast()).as(name + " at " + at).isEqualTo("gone");
                assertThat(read.subList(0, read.size() - 1)).isEqualTo(commands(1, read.size() - 1));
                assertThat(readAfter(5)).containsExactly("c6", "c7");
            }
        }
    }

    @Test
    void anyFailedOperationCostsAtMostThePlace() throws IOException {
        for (int failing = 0; failing < 60; failing++) {
            disk = new TestDisk().failAt(failing);
            boot(0);
            apply(1, 20);
            snapshot();

            List<String> read = new ArrayList<>(readAfter(0));
            int expected = read.remove("gone") ? read.size() : 20;
            assertThat(read).as("operation " + failing).isEqualTo(commands(1, expected));
            assertThat(readAfter(status().oldest())).isEqualTo(commands(status().oldest() + 1, 20));
        }
    }

    @Test
    void aFullDiskLeavesAGapAndIsReported() {
        boot(0);
        apply(1, 2);
        disk.full = true;
        apply(3, 4);
        assertThat(status().problem()).isPresent();

        disk.full = false;
        apply(5, 7);
        assertThat(readAfter(0)).containsExactly("c1", "c2", "gone");
        assertThat(readAfter(4)).isEqualTo(commands(5, 7));
        assertThat(status().oldest()).isEqualTo(4);
        assertThat(status().problem()).isEmpty();
    }

    @Test
    void aLackOfFileDescriptorsCostsNoStoredEvent() {
        boot(0);
        apply(1, 3);
        disk.lacksDescriptors = true;
        assertThat(readAfter(0)).singleElement().asString().contains("the feed's files");

        disk.lacksDescriptors = false;
        assertThat(readAfter(0)).isEqualTo(commands(1, 3));
    }

    @Test
    void theOldestEventsGoForSizeForTheLogsSpaceAndForAgeAndThenTheDiskRests() {
        boot(0);
        apply(1, 200);
        assertThat(status().diskBytes()).isBetween(7_000L, 8_000L);
        assertThat(readAfter(0)).containsExactly("gone");
        assertThat(readAfter(status().oldest())).isEqualTo(commands(status().oldest() + 1, 200));

        disk.spareBytes = 2_000;
        lanes.pass(Duration.ofMinutes(11).toNanos());
        assertThat(status().diskBytes()).isBetween(1_000L, 2_000L);

        lanes.pass(Duration.ofHours(23).toNanos());
        assertThat(status().age()).hasValueSatisfying(age -> assertThat(age).isGreaterThan(Duration.ofHours(23)));
        lanes.pass(Duration.ofHours(1).toNanos());
        assertThat(disk.list()).isEmpty();
        int operations = disk.operations();
        lanes.pass(Duration.ofDays(9).toNanos());
        assertThat(disk.operations()).isEqualTo(operations);
    }

    @Test
    void oneOfAThousandFeedsKeepsOnlySmallSegmentsAndSoonNoticesAFullDisk() {
        otherFeeds = 999;
        diskBytesMax = 4L << 30;
        disk.spareBytes = 256 << 20;
        boot(0);
        apply(1, 1_000);
        assertThat(disk.list()).hasSizeGreaterThan(2);

        disk.spareBytes = 0;
        apply(1_001, 1_030);
        assertThat(status().problem()).isPresent();
        assertThat(status().diskBytes()).isLessThan(17 << 10);
    }

    @Test
    @Timeout(60)
    void aDiskThatHangsHoldsUpCommitsOnlyOnce() {
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        disk.beforeOpen = release::join;
        try (ThreadLanes threads = new ThreadLanes("feed-test")) {
            try {
                boot(0, threads);
                for (int index = 1; index <= 1_000; index++) {
                    execute(index, "c");
                    feed.beforeCommit(index);
                    feed.onApplied(index);
                }
                assertThat(status().problem()).isPresent();
            } finally {
                release.complete(true);
            }
        }
    }

    private record Blank() implements StateMachine, StateSnapshot {
        @Override
        public long lastApplied() {
            return 0;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            return List.of();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            return this;
        }

        @Override
        public void restore(long position, InputStream in) {}

        @Override
        public long position() {
            return 0;
        }

        @Override
        public void writeTo(OutputStream out) {}

        @Override
        public void close() {}
    }
}
