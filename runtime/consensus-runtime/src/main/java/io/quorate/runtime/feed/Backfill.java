package io.quorate.runtime.feed;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.runtime.peer.Download;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.poll.Alarm;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the gaps of a feed from its peers, the newest first. Thread-safe; a round runs on the loop lane of the calls.
 *
 * <p>A <em>round</em> takes from one peer after the other all that it offers. If gaps remain, and a peer could not say
 * whether it has them, further rounds follow with growing pauses. They end, so that an idle group falls silent.
 */
final class Backfill {
    private static final Logger LOG = LoggerFactory.getLogger(Backfill.class);

    static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int ROUNDS_MAX = 14;

    /** Readers and operators wait for this many rounds that bring nothing, since a peer may be down for good. */
    private static final int AWAITED_ROUNDS = 3;

    private final FeedArchive archive;
    private final FeedPeers peers;
    private final Lanes lanes;
    private final LongSupplier applied;
    private final Alarm alarm;
    private final AtomicBoolean isDownloading = new AtomicBoolean();

    // The following fields are guarded by this.
    private @Nullable CompletableFuture<Void> settled;
    private boolean isRunning;
    private boolean isRequested;
    private boolean isClosed;
    private int fruitlessRounds;
    private long fetchedSegments;

    Backfill(FeedArchive archive, FeedPeers peers, LongSupplier applied) {
        this.archive = archive;
        this.peers = peers;
        this.lanes = peers.lanes();
        this.applied = applied;
        this.alarm = new Alarm(lanes, this::beginRound);
    }

    /** Looks for gaps. The result completes when they are filled, or no peer that answers has them. */
    synchronized CompletionStage<Void> request() {
        if (settled == null) {
            settled = new CompletableFuture<>();
        }
        fruitlessRounds = 0;
        isRequested = true;
        alarm.ringWithin(0);
        return settled;
    }

    /** Moves the position over a gap, and looks for that, so that nobody takes the feed for settled in between. */
    synchronized void requestAfter(Runnable skip) {
        skip.run();
        request();
    }

    synchronized long fetchedSegments() {
        return fetchedSegments;
    }

    synchronized boolean isSettled() {
        return settled == null;
    }

    void close() {
        synchronized (this) {
            isClosed = true;
        }
        endDownload();
    }

    private void beginRound() {
        synchronized (this) {
            if (isRunning || isClosed) {
                return;
            }
            isRunning = true;
            isRequested = false;
        }
        if (applied.getAsLong() == 0) {
            endRound(true);
        } else {
            new Round().step();
        }
    }

    private void endRound(boolean isConclusive) {
        CompletableFuture<Void> done = null;
        synchronized (this) {
            isRunning = false;
            fruitlessRounds = isConclusive ? 0 : fruitlessRounds + 1;
            if (isRequested) {
                alarm.ringWithin(isConclusive ? 0 : PAUSE_NANOS);
            } else if (!isConclusive && fruitlessRounds < ROUNDS_MAX) {
                alarm.ringWithin(PAUSE_NANOS << fruitlessRounds);
            }
            if (isConclusive ? !isRequested : fruitlessRounds >= AWAITED_ROUNDS) {
                done = settled;
                settled = null;
            }
        }
        if (done != null) {
            done.complete(null);
        }
    }

    private synchronized boolean tryBeginDownload() {
        if (isClosed || !archive.folder().space().tryBeginDownload()) {
            return false;
        }
        isDownloading.set(true);
        if (settled == null) {
            settled = new CompletableFuture<>();
        }
        return true;
    }

    private synchronized void onFetched() {
        fetchedSegments++;
        fruitlessRounds = 0;
    }

    private void endDownload() {
        if (isDownloading.getAndSet(false)) {
            archive.folder().space().endDownload();
        }
    }

    private final class Round {
        /** Those without a connection come last. */
        private final Deque<NodeId> unasked = new ArrayDeque<>();

        private final Set<NodeId> unconnected = new HashSet<>();

        /** Whether a peer with a feed on disk has given all that it has. */
        private boolean hasAnswer;

        /** Whether each peer so far has said what it has. */
        private boolean isConclusive;

        Round() {
            for (PeerLink link : peers.transport().links()) {
                if (!link.connected()) {
                    unconnected.add(link.peer());
                }
            }
            for (Member member : peers.members().get().members()) {
                if (member.id().equals(peers.self())) {
                    // A replica that is joining may not know the members yet.
                    isConclusive = true;
                } else if (unconnected.contains(member.id())) {
                    unasked.addLast(member.id());
                } else {
                    unasked.addFirst(member.id());
                }
            }
        }

        void step() {
            archive.gaps(applied.getAsLong())
                    .whenCompleteAsync(
                            (gaps, failure) -> {
                                if (failure != null || gaps.isEmpty() || unasked.isEmpty()) {
                                    endRound(failure == null && (gaps.isEmpty() || isConclusive));
                                } else if (hasAnswer && unconnected.contains(unasked.element())) {
                                    // Each group of a lost node would else wait for that node in every round.
                                    pass(false);
                                } else {
                                    ask(unasked.element(), gaps);
                                }
                            },
                            lanes::loop);
        }

        private void ask(NodeId peer, List<Gap> gaps) {
            Bytes request = FeedMessages.encodeGaps(gaps);
            peers.calls()
                    .call(peer, FeedMessages.OFFER, request, ANSWER_TIMEOUT)
                    .thenApply(FeedMessages.Offer::decode)
                    .whenCompleteAsync(
                            (offer, failure) -> {
                                if (failure != null) {
                                    // A peer without a feed on disk does not serve the topic.
                                    pass(PeerCalls.isUnserved(failure));
                                } else if (offer.segment()
                                        .filter(each -> fills(each, gaps))
                                        .isPresent()) {
                                    fetch(peer, offer.segment().get());
                                } else {
                                    boolean isCurrent =
                                            offer.applied() >= gaps.getFirst().to();
                                    hasAnswer |= isCurrent;
                                    pass(isCurrent);
                                }
                            },
                            lanes::loop);
        }

        private static boolean fills(Segment offered, List<Gap> gaps) {
            return gaps.stream().anyMatch(gap -> gap.from() <= offered.from() && offered.to() <= gap.to());
        }

        private void pass(boolean hasNothing) {
            isConclusive &= hasNothing;
            unasked.remove();
            step();
        }

        private void fetch(NodeId peer, Segment offered) {
            if (!tryBeginDownload()) {
                lanes.loopAfter(PAUSE_NANOS, () -> fetch(peer, offered));
                return;
            }
            ReceivedSegment received = new ReceivedSegment(offered);
            download(peer, received)
                    .thenCompose(done -> archive.adopt(offered, received.file()))
                    .whenCompleteAsync(
                            (stored, failure) -> {
                                endDownload();
                                if (failure == null) {
                                    onFetched();
                                    step();
                                } else {
                                    LOG.info(
                                            "node {} did not get the feed's events after position {} from node {}: {}",
                                            peers.self(),
                                            offered.from(),
                                            peer,
                                            PeerCalls.errorOf(failure).message());
                                    pass(false);
                                }
                            },
                            lanes::loop);
        }

        private CompletionStage<Void> download(NodeId peer, ReceivedSegment target) {
            long size = target.info().size();
            try {
                return new Download(
                                new Download.Source(
                                        peer,
                                        FeedMessages.CHUNK,
                                        (number, range) -> new FeedMessages.Chunk(number, size, range).encode()),
                                target.info(),
                                target,
                                Download.newTimer(lanes.nanoTime()),
                                peers.transport().transfers(),
                                peers.calls(),
                                lanes)
                        .start();
            } catch (IOException e) {
                return CompletableFuture.failedStage(e);
            }
        }
    }
}
