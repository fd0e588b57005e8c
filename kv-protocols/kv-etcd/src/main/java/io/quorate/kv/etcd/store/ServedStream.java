package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The server side of one watch stream: its watchers and its unsent responses. Used only on the watch loop. */
final class ServedStream {

    /** The watch id of a response that belongs to no single watch. */
    private static final long NO_WATCH = -1;

    /** Clients compare this text, to decide whether to log in again. */
    private static final String DENIED = "rpc error: code = PermissionDenied desc = "
            + EtcdException.permissionDenied().getMessage();

    private final WatchSink sink;
    private final WatchOutbox outbox;
    private final WatchFeed feed;
    private final WatchMemory memory;
    private final Revisions revisions;
    private final Map<Long, Watcher> watchers = new LinkedHashMap<>(2);
    private final Set<Watcher> parked = new LinkedHashSet<>(1);
    private long nextId;
    private int live;

    /** An upper bound of the {@link Watcher#floor} of all watchers. */
    private long floor;

    /** The revision that the answer to the oldest pending progress request must reach; 0 if none is pending. */
    private long progressWanted;

    /**
     * The revision that the answer to the newest progress request must reach. It is kept separately, so that new
     * requests do not delay the oldest one.
     */
    private long progressWantedLast;

    ServedStream(WatchSink sink, WatchFeed feed, WatchMemory memory, Revisions revisions) {
        this.sink = sink;
        this.outbox = new WatchOutbox(sink, memory);
        this.feed = feed;
        this.memory = memory;
        this.revisions = revisions;
    }

    void handle(WatchRequest request) {
        switch (request.getRequestUnionCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> cancel(request.getCancelRequest().getWatchId());
            case PROGRESS_REQUEST -> {
                progressWantedLast = revisions.known();
                progressWanted = progressWanted == 0 ? progressWantedLast : progressWanted;
                feed.awaitProgress(this);
            }
            case REQUESTUNION_NOT_SET -> {}
        }
    }

    private WatchResponse.Builder response(long id) {
        return WatchResponse.newBuilder().setHeader(revisions.header()).setWatchId(id);
    }

    private void create(WatchCreateRequest request) {
        Bytes key = request.getKey().isEmpty() ? KeySpan.ALL.key() : Messages.bytes(request.getKey());
        KeySpan span = new KeySpan(key, Messages.bytes(request.getRangeEnd()));
        while (watchers.containsKey(nextId)) {
            nextId++;
        }
        long id = request.getWatchId() == 0 ? nextId : request.getWatchId();
        Watcher watcher = new Watcher(this, id, span, request);
        Optional.ofNullable(watchers.get(id)).filter(old -> old.isDenied).ifPresent(this::remove);
        if (!sink.mayRead(span)) {
            sink.onDenied(span);
            refuse(DENIED);
        } else if (!span.contains(key)) {
            refuse("mvcc: watcher range is empty");
        } else if (watchers.containsKey(id) || id == NO_WATCH) {
            refuse("mvcc: duplicate watch ID provided on the WatchStream");
        } else if (request.getStartRevision() < 0) {
            refuse(Errors.of(Result.Refusal.COMPACTED).getMessage());
        } else if (!memory.tryAdd(watcher)) {
            refuse(EtcdException.tooManyRequests().getMessage());
        } else {
            nextId += request.getWatchId() == 0 ? 1 : 0;
            start(watcher, request.getStartRevision());
        }
    }

    private void refuse(String reason) {
        outbox.add(response(NO_WATCH)
                .setCreated(true)
                .setCanceled(true)
                .setCancelReason(reason)
                .build());
    }

    private void start(Watcher watcher, long startRevision) {
        long compacted = revisions.compacted();
        WatchResponse created = response(watcher.id).setCreated(true).build();
        long revision = created.getHeader().getRevision();
        watcher.next = startRevision == 0 ? revision + 1 : startRevision;
        watcher.floor = Math.max(revision, startRevision);
        watchers.put(watcher.id, watcher);
        outbox.add(created);
        feed.add(watcher);
        if (watcher.next < compacted) {
            cancelAsCompacted(watcher, compacted, "");
        }
    }

    private void cancel(long id) {
        Watcher watcher = watchers.get(id);
        if (watcher != null) {
            remove(watcher);
            outbox.add(response(id).setCanceled(true).build());
        }
    }

    /** Cancels a watch as compacted. Its client must read the keys again, at the given revision or later. */
    void cancelAsCompacted(Watcher watcher, long revision, String reason) {
        remove(watcher);
        outbox.add(response(watcher.id)
                .setCanceled(true)
                .setCompactRevision(revision)
                .setCancelReason(reason)
                .build());
    }

    /** Cancels the watches whose keys the client may no longer read, also the idle ones. */
    void cancelDenied() {
        for (Watcher watcher : watchers.values().stream()
                .filter(each -> each.isDenied || !sink.mayRead(each.span))
                .toList()) {
            remove(watcher);
            send(watcher, denial(watcher), SpooledReply.NONE);
        }
    }

    WatchResponse denial(Watcher watcher) {
        return response(watcher.id).setCanceled(true).setCancelReason(DENIED).build();
    }

    private void remove(Watcher watcher) {
        watchers.remove(watcher.id);
        parked.remove(watcher);
        memory.remove(watcher);
        feed.remove(watcher);
        if (watcher.floor == floor && floor > revisions.known()) {
            floor = watchers.values().stream()
                    .mapToLong(each -> each.floor)
                    .max()
                    .orElse(0);
        }
    }

    void onJoinedFeed(Watcher watcher) {
        live++;
        floor = Math.max(floor, watcher.floor);
    }

    void onLeftFeed() {
        live--;
    }

    /**
     * Sends as many events as the outbox has room for.
     *
     * @return the revision of the first event that was not sent; 0 if all were sent
     */
    long send(Watcher watcher, SpanEvents events) {
        for (SpanEvents.Chunk chunk : events.chunksFor(watcher, revisions)) {
            if (!outbox.hasRoomFor(chunk.bytes())) {
                return chunk.firstRevision();
            }
            watcher.hasRecentEvents = true;
            for (WatchResponse response : chunk.responses()) {
                send(
                        watcher,
                        watcher.id == 0
                                ? response
                                : response.toBuilder().setWatchId(watcher.id).build(),
                        SpooledReply.NONE);
            }
        }
        return 0;
    }

    SpooledReply openReply() {
        return sink.openReply();
    }

    void send(Watcher watcher, WatchResponse response, SpooledReply spooled) {
        outbox.add(response, spooled, watcher);
    }

    void park(Watcher watcher) {
        parked.add(watcher);
    }

    /**
     * Sends the queued responses that the client is ready for. Once the queue is empty, resumes the watchers that were
     * parked because it was full. Returns whether any are still parked.
     */
    boolean flush() {
        outbox.flush();
        if (!parked.isEmpty() && outbox.isDrained()) {
            parked.forEach(feed::resume);
            parked.clear();
        }
        return !parked.isEmpty();
    }

    /**
     * Answers the oldest pending progress request, if every watcher has received exactly the events up to the revision
     * {@code fed}. Returns true if no request is pending afterwards.
     */
    boolean reportProgress(long fed) {
        if (progressWanted != 0 && live == watchers.size() && fed >= Math.max(floor, progressWanted)) {
            progressWanted = fed >= progressWantedLast ? 0 : progressWantedLast;
            outbox.add(progress(NO_WATCH, fed));
        }
        return progressWanted == 0;
    }

    /**
     * Sends a progress notification to each watcher that has asked for them and has had no event since the last call.
     */
    void notifyIdleWatchers(long fed) {
        for (Watcher watcher : watchers.values()) {
            boolean isCurrent = watcher.state == Watcher.State.LIVE && watcher.floor <= fed;
            if (watcher.wantsProgress && !watcher.hasRecentEvents && isCurrent && outbox.hasRoomFor(0)) {
                send(watcher, progress(watcher.id, fed), SpooledReply.NONE);
            }
            watcher.hasRecentEvents = false;
        }
    }

    private WatchResponse progress(long id, long revision) {
        return WatchResponse.newBuilder()
                .setHeader(revisions.header(revision))
                .setWatchId(id)
                .build();
    }

    void close() {
        floor = 0;
        progressWanted = 0;
        List.copyOf(watchers.values()).forEach(this::remove);
        outbox.discard();
    }

    void fail(EtcdException error) {
        close();
        sink.fail(error);
    }
}
