package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.batch.CallLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Serves the watchers for which a {@link Round} has too many events: one after the other, each with a read of its own,
 * whose responses wait in the {@link ReplySpool}. Used only on the watch loop.
 */
final class LargeRevisions {
    private final CallLoop loop;
    private final Routes routes;
    private final Revisions revisions;
    private final BufferLimit buffers;
    private final Deque<Reading> readings = new ArrayDeque<>();

    LargeRevisions(CallLoop loop, Routes routes, Revisions revisions, BufferLimit buffers) {
        this.loop = loop;
        this.routes = routes;
        this.revisions = revisions;
        this.buffers = buffers;
    }

    /**
     * Queues the watcher's events from {@link Watcher#next} to at least {@code lastRevision} in its stream, and then
     * runs {@code onQueued}. If that fails, it cancels the watcher.
     */
    void serve(Watcher watcher, long lastRevision, Runnable onQueued) {
        readings.add(new Reading(watcher, lastRevision, onQueued));
        if (readings.size() == 1) {
            readings.getFirst().start();
        }
    }

    /** A response, or a fragment of one. */
    private final class Piece {
        final ReplyMemory memory;
        final ReplyItems<Event> events;
        long bytes;

        Piece(SpooledReply spooled) {
            this.memory = new ReplyMemory(buffers, spooled, 0);
            this.events = new ReplyItems<>(memory, WatchResponse.EVENTS_FIELD_NUMBER);
        }
    }

    private final class Reading {
        private final Watcher watcher;
        private final long lastRevision;
        private final Runnable onQueued;
        private final Deque<Piece> pieces = new ArrayDeque<>();
        private long newestRevision;

        Reading(Watcher watcher, long lastRevision, Runnable onQueued) {
            this.watcher = watcher;
            this.lastRevision = lastRevision;
            this.onQueued = onQueued;
        }

        void start() {
            read(Place.startOf(watcher.next));
        }

        private void read(Place from) {
            routes.readAtPlace(new Request.Events(watcher.span, from, watcher.form.wantsPrevious()))
                    .thenApply(result -> Errors.unlessRefused(result, Result.Events.class))
                    .thenComposeAsync(page -> add(page.changes()).thenApply(added -> page), loop)
                    .thenAcceptAsync(this::goOnAfter, loop)
                    .whenCompleteAsync(UnexpectedFailures.reporting((nothing, failure) -> cancelOn(failure)), loop);
        }

        private void goOnAfter(Result.Events page) {
            if (watcher.state == Watcher.State.ENDED) {
                end();
            } else if (page.next().number() > 0 || page.next().lastRevision() < lastRevision) {
                read(page.next());
            } else {
                watcher.next = page.next().revision();
                send();
                end();
                onQueued.run();
            }
        }

        private CompletableFuture<Void> add(List<Result.Change> changes) {
            CompletableFuture<Void> added = CompletableFuture.completedFuture(null);
            List<Event> open = new ArrayList<>();
            for (Result.Change change : changes) {
                Event event = new SpanEvents.Shared(change).full;
                if (!watcher.form.wants(event)) {
                    continue;
                }
                int bytes = event.getSerializedSize();
                if (pieces.isEmpty() || watcher.form.endsFragment(pieces.getLast().bytes + bytes)) {
                    added = flush(open, added);
                    pieces.add(new Piece(watcher.stream.openReply()));
                }
                open.add(event);
                pieces.getLast().bytes += bytes;
                newestRevision = change.entry().modRevision();
            }
            return flush(open, added);
        }

        private CompletableFuture<Void> flush(List<Event> open, CompletableFuture<Void> before) {
            if (open.isEmpty()) {
                return before;
            }
            Piece piece = pieces.getLast();
            List<Event> events = List.copyOf(open);
            open.clear();
            return before.thenCompose(done -> piece.events.add(events));
        }

        private void send() {
            while (!pieces.isEmpty()) {
                Piece piece = pieces.removeFirst();
                WatchResponse.Builder response = WatchResponse.newBuilder()
                        .setHeader(revisions.header(newestRevision))
                        .setWatchId(watcher.id)
                        .setFragment(!pieces.isEmpty());
                piece.events.addTo(response, response::addAllEvents);
                piece.memory.close();
                watcher.hasRecentEvents = true;
                watcher.stream.send(watcher, response.build(), piece.memory.spooled());
            }
        }

        private void cancelOn(@Nullable Throwable failure) {
            if (failure == null) {
                return;
            }
            if (watcher.state != Watcher.State.ENDED) {
                watcher.stream.cancelAsCompacted(
                        watcher,
                        Math.max(revisions.compacted(), lastRevision + 1),
                        EtcdException.of(failure).getMessage());
            }
            end();
        }

        private void end() {
            for (Piece unsent : pieces) {
                unsent.memory.close();
                unsent.memory.spooled().close();
            }
            readings.removeFirst();
            if (!readings.isEmpty()) {
                readings.getFirst().start();
            }
        }
    }
}
