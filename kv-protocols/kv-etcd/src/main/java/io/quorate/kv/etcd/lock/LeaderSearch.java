package io.quorate.kv.etcd.lock;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaderResponse;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds the next change of an election's leader or of its value, as an {@link Observation}. It reads the election's
 * {@link KeyQueue} at the revision of each change, so it misses a leader or a value only if that revision has been
 * compacted.
 */
final class LeaderSearch {

    private static final long PRESENT = 0;

    private final EtcdStore store;
    private final KeyQueue queue;
    private final Steps<Observation> steps;

    /** The leader's key as it was last reported to the client. */
    private volatile KeyValue known = KeyValue.getDefaultInstance();

    LeaderSearch(EtcdStore store, ByteString name) {
        this.store = store;
        this.queue = new KeyQueue(name);
        this.steps = new Steps<>(store);
    }

    CompletableFuture<Observation> first() {
        read(PRESENT);
        return steps.result();
    }

    CompletableFuture<Observation> after(Observation last) {
        known = last.response().getKv();
        watch(WatchCreateRequest.newBuilder().setKey(known.getKey()), last.revision());
        return steps.result();
    }

    private void watch(WatchCreateRequest.Builder keys, long seenRevision) {
        steps.afterChange(List.of(keys.setStartRevision(seenRevision + 1).build()), this::read);
    }

    private void read(long revision) {
        steps.afterRead(
                () -> headUnlessCompacted(revision),
                head -> head.ifPresentOrElse(found -> onHead(found, revision), () -> read(PRESENT)));
    }

    private CompletableFuture<Optional<RangeResponse>> headUnlessCompacted(long revision) {
        return store.range(queue.head().setRevision(revision).build())
                .thenApply(Optional::of)
                .exceptionally(failure -> {
                    EtcdException error = EtcdException.of(failure);
                    if (error.code() != EtcdException.Code.OUT_OF_RANGE) {
                        throw error;
                    }
                    return Optional.empty();
                });
    }

    private void onHead(RangeResponse head, long asked) {
        long revision = asked == PRESENT ? head.getHeader().getRevision() : asked;
        if (head.getKvsCount() == 0) {
            watch(WatchCreateRequest.newBuilder().setKey(queue.start()).setRangeEnd(queue.end()), revision);
        } else if (head.getKvs(0).equals(known)) {
            watch(WatchCreateRequest.newBuilder().setKey(known.getKey()), revision);
        } else {
            LeaderResponse response = LeaderResponse.newBuilder()
                    .setHeader(head.getHeader().toBuilder().setRevision(revision))
                    .setKv(head.getKvs(0))
                    .build();
            steps.result().complete(new Observation(queue.name(), revision, response));
        }
    }
}
