package io.quorate.kv.etcd.lock;

import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.WatchSink;
import io.quorate.kv.etcd.store.WatchStream;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Opens several watches, waits for the first event on any of them, and then closes them all. */
final class FirstEvent implements WatchSink {

    private final CompletableFuture<Long> revision = new CompletableFuture<>();

    private FirstEvent() {}

    /**
     * Completes with the first event's revision, or with 0 if the event may have been compacted. Cancelling the future
     * closes the watches.
     */
    static CompletableFuture<Long> of(EtcdStore store, List<WatchCreateRequest> watches) {
        FirstEvent sink = new FirstEvent();
        WatchStream stream = store.watch(sink);
        watches.forEach(watch ->
                stream.request(WatchRequest.newBuilder().setCreateRequest(watch).build()));
        sink.revision.whenComplete((value, failure) -> stream.close());
        return sink.revision;
    }

    @Override
    public boolean isReady() {
        return !revision.isDone();
    }

    @Override
    public void send(WatchResponse response) {
        if (response.getEventsCount() > 0) {
            revision.complete(response.getEvents(0).getKv().getModRevision());
        } else if (response.getCompactRevision() > 0) {
            revision.complete(0L);
        } else if (response.getCanceled()) {
            fail(new EtcdException(EtcdException.Code.UNAVAILABLE, response.getCancelReason()));
        }
    }

    @Override
    public void fail(EtcdException failure) {
        revision.completeExceptionally(failure);
    }
}
