package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseGrantResponse;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveResponse;
import io.quorate.kv.etcd.v3.LeaseLeasesResponse;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.LeaseRevokeResponse;
import io.quorate.kv.etcd.v3.LeaseStatus;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveRequest;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import io.quorate.kv.protocol.BufferLimit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The calls of etcd's Lease service. */
final class LeaseCalls {

    private final Routes routes;
    private final Revisions revisions;
    private final BufferLimit buffers;

    LeaseCalls(Routes routes, Revisions revisions, BufferLimit buffers) {
        this.buffers = buffers;
        this.routes = routes;
        this.revisions = revisions;
    }

    CompletableFuture<LeaseGrantResponse> grant(LeaseGrantRequest request, Sender sender) {
        return routes.write(new Request.Grant(request.getID(), request.getTTL()), sender)
                .thenApply(result -> Errors.unlessRefused(result, Result.Lease.class))
                .thenApply(lease -> LeaseGrantResponse.newBuilder()
                        .setHeader(revisions.header())
                        .setID(lease.id())
                        .setTTL(lease.seconds())
                        .build());
    }

    CompletableFuture<LeaseRevokeResponse> revoke(LeaseRevokeRequest request, Sender sender) {
        return routes.write(new Request.Revoke(request.getID()), sender)
                .thenCompose(result -> finishRevocation(result, sender))
                .thenApply(revision -> LeaseRevokeResponse.newBuilder()
                        .setHeader(revisions.header(revision))
                        .build());
    }

    /** Completes with the store's revision once all keys are deleted. */
    private CompletableFuture<Long> finishRevocation(Result result, Sender sender) {
        if (!(result instanceof Result.Revoked revoked)) {
            Result.Done done = Errors.unlessRefused(result, Result.Done.class);
            if (done.isFinished()) {
                return CompletableFuture.completedFuture(done.revision());
            }
            sender.onRevoked(OptionalLong.empty());
            return awaitDeletion();
        }
        if (revoked.isFinished()) {
            sender.onRevoked(OptionalLong.of(revoked.keys()));
            return CompletableFuture.completedFuture(revoked.revision());
        }
        return awaitDeletion()
                .thenCompose(revision -> countEvents(Place.after(revoked.revision()), 0)
                        .handle((keys, failure) -> {
                            sender.onRevoked(failure == null ? OptionalLong.of(keys) : OptionalLong.empty());
                            return revision;
                        }));
    }

    private CompletableFuture<Long> awaitDeletion() {
        return routes.awaitDeletion()
                .thenApply(result ->
                        Errors.unlessRefused(result, Result.Done.class).revision());
    }

    /** Adds the number of events from a place to the end of its revision. */
    private CompletableFuture<Long> countEvents(Place from, long before) {
        return routes.read(new Request.Events(KeySpan.ALL, from, false), false).thenCompose(result -> {
            Result.Events page = Errors.unlessRefused(result, Result.Events.class);

            long count = before
                    + page.changes().stream()
                            .filter(change -> change.entry().modRevision() == from.revision())
                            .count();
            return page.next().revision() == from.revision() && page.next().number() > from.number()
                    ? countEvents(page.next(), count)
                    : CompletableFuture.completedFuture(count);
        });
    }

    CompletableFuture<LeaseKeepAliveResponse> keepAlive(LeaseKeepAliveRequest request, Sender sender) {
        return routes.renew(new Request.Renew(request.getID()), sender)
                .thenApply(result -> LeaseKeepAliveResponse.newBuilder()
                        .setHeader(revisions.header())
                        .setID(request.getID())
                        .setTTL(leaseIn(result).map(Result.Lease::seconds).orElse(0L))
                        .build());
    }

    private static Optional<Result.Lease> leaseIn(Result result) {
        return result == Result.Refusal.LEASE_NOT_FOUND
                ? Optional.empty()
                : Optional.of(Errors.unlessRefused(result, Result.Lease.class));
    }

    CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
            LeaseTimeToLiveRequest request, Sender sender, SpooledReply spooled) {
        Optional<Bytes> firstKey = request.getKeys() ? Optional.of(Bytes.EMPTY) : Optional.empty();
        return ReplyMemory.build(
                buffers,
                spooled,
                memory -> inspect(
                        request.getID(),
                        firstKey,
                        sender,
                        new ReplyItems<>(memory, LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER)));
    }

    private CompletableFuture<LeaseTimeToLiveResponse> inspect(
            long id, Optional<Bytes> firstKey, Sender sender, ReplyItems<ByteString> keys) {
        return routes.readLeases(new Request.Inspect(id, firstKey), firstKey.isEmpty(), sender)
                .thenApply(LeaseCalls::leaseIn)
                .thenCompose(found -> {
                    Result.Lease lease = found.orElse(Result.Lease.of(id, -1, 0));
                    return keys.add(lease.keys().stream().map(Messages::proto).toList())
                            .thenCompose(added -> lease.nextKey().isPresent()
                                    ? inspect(id, lease.nextKey(), sender, keys)
                                    : CompletableFuture.completedFuture(
                                            timeToLive(id, lease, found.isPresent(), keys)));
                });
    }

    private LeaseTimeToLiveResponse timeToLive(
            long id, Result.Lease lease, boolean exists, ReplyItems<ByteString> keys) {
        LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder()
                .setHeader(revisions.header())
                .setID(id)
                .setTTL(lease.secondsLeft())
                .setGrantedTTL(lease.seconds());
        if (exists) {
            keys.addTo(response, response::addAllKeys);
        }
        return response.build();
    }

    CompletableFuture<LeaseLeasesResponse> list(Sender sender, SpooledReply spooled) {
        return ReplyMemory.build(
                buffers,
                spooled,
                memory -> list(0, sender, new ReplyItems<>(memory, LeaseLeasesResponse.LEASES_FIELD_NUMBER)));
    }

    private CompletableFuture<LeaseLeasesResponse> list(long first, Sender sender, ReplyItems<LeaseStatus> leases) {
        return routes.readLeases(new Request.ListLeases(first), false, sender).thenCompose(result -> {
            Result.OwnLeaseIds page = pageIn(result);
            return leases.add(page.ids().stream().map(LeaseCalls::status).toList())
                    .thenCompose(added -> page.next() != 0
                            ? list(page.next(), sender, leases)
                            : CompletableFuture.completedFuture(listOf(leases)));
        });
    }

    private static Result.OwnLeaseIds pageIn(Result result) {
        if (result instanceof Result.OwnLeaseIds own) {
            return own;
        }
        Result.LeaseIds all = Errors.unlessRefused(result, Result.LeaseIds.class);
        return new Result.OwnLeaseIds(
                all.ids(), all.hasMore() ? all.ids().get(all.ids().size() - 1) + 1 : 0);
    }

    private LeaseLeasesResponse listOf(ReplyItems<LeaseStatus> leases) {
        LeaseLeasesResponse.Builder response = LeaseLeasesResponse.newBuilder().setHeader(revisions.header());
        leases.addTo(response, response::addAllLeases);
        return response.build();
    }

    private static LeaseStatus status(long id) {
        return LeaseStatus.newBuilder().setID(id).build();
    }
}
