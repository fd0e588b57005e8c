package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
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
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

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

    CompletableFuture<LeaseGrantResponse> grant(
            LeaseGrantRequest request, BooleanSupplier hasGivenUp) {
        return routes.write(new Request.Grant(request.getID(), request.getTTL()), hasGivenUp)
                .thenApply(result -> Errors.unlessRefused(result, Result.Lease.class))
                .thenApply(
                        lease ->
                                LeaseGrantResponse.newBuilder()
                                        .setHeader(revisions.header())
                                        .setID(lease.id())
                                        .setTTL(lease.seconds())
                                        .build());
    }

    CompletableFuture<LeaseRevokeResponse> revoke(
            LeaseRevokeRequest request, BooleanSupplier hasGivenUp) {
        return routes.write(new Request.Revoke(request.getID()), hasGivenUp)
                .thenCompose(
                        result ->
                                Errors.unlessRefused(result, Result.Done.class).isFinished()
                                        ? CompletableFuture.completedFuture(result)
                                        : routes.awaitDeletion())
                .thenApply(result -> Errors.unlessRefused(result, Result.Done.class).revision())
                .thenApply(
                        revision ->
                                LeaseRevokeResponse.newBuilder()
                                        .setHeader(revisions.header(revision))
                                        .build());
    }

    CompletableFuture<LeaseKeepAliveResponse> keepAlive(
            LeaseKeepAliveRequest request, BooleanSupplier hasGivenUp) {
        return routes.renew(new Request.Renew(request.getID()), hasGivenUp)
                .thenApply(
                        result ->
                                LeaseKeepAliveResponse.newBuilder()
                                        .setHeader(revisions.header())
                                        .setID(request.getID())
                                        .setTTL(
                                                leaseIn(result)
                                                        .map(Result.Lease::seconds)
                                                        .orElse(0L))
                                        .build());
    }

    private static Optional<Result.Lease> leaseIn(Result result) {
        return result == Result.Refusal.LEASE_NOT_FOUND
                ? Optional.empty()
                : Optional.of(Errors.unlessRefused(result, Result.Lease.class));
    }

    CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
            LeaseTimeToLiveRequest request, SpooledReply spooled) {
        Optional<Bytes> firstKey = request.getKeys() ? Optional.of(Bytes.EMPTY) : Optional.empty();
        return ReplyMemory.build(
                buffers,
                spooled,
                memory ->
                        inspect(
                                request.getID(),
                                firstKey,
                                new ReplyItems<>(
                                        memory, LeaseTimeToLiveResponse.KEYS_FIELD_NUMBER)));
    }

    private CompletableFuture<LeaseTimeToLiveResponse> inspect(
            long id, Optional<Bytes> firstKey, ReplyItems<ByteString> keys) {
        return routes.read(new Request.Inspect(id, firstKey), firstKey.isEmpty())
                .thenApply(LeaseCalls::leaseIn)
                .thenCompose(
                        found -> {
                            Result.Lease lease = found.orElse(Result.Lease.of(id, -1, 0));
                            return keys.add(lease.keys().stream().map(Messages::proto).toList())
                                    .thenCompose(
                                            added ->
                                                    lease.nextKey().isPresent()
                                                            ? inspect(id, lease.nextKey(), keys)
                                                            : CompletableFuture.completedFuture(
                                                                    timeToLive(
                                                                            id,
                                                                            lease,
                                                                            found.isPresent(),
                                                                            keys)));
                        });
    }

    private LeaseTimeToLiveResponse timeToLive(
            long id, Result.Lease lease, boolean exists, ReplyItems<ByteString> keys) {
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder()
                        .setHeader(revisions.header())
                        .setID(id)
                        .setTTL(lease.secondsLeft())
                        .setGrantedTTL(lease.seconds());
        if (exists) {
            keys.addTo(response, response::addAllKeys);
        }
        return response.build();
    }

    CompletableFuture<LeaseLeasesResponse> list(SpooledReply spooled) {
        return ReplyMemory.build(
                buffers,
                spooled,
                memory ->
                        list(0, new ReplyItems<>(memory, LeaseLeasesResponse.LEASES_FIELD_NUMBER)));
    }

    private CompletableFuture<LeaseLeasesResponse> list(
            long first, ReplyItems<LeaseStatus> leases) {
        return routes.read(new Request.ListLeases(first), false)
                .thenCompose(
                        result -> {
                            Result.LeaseIds page =
                                    Errors.unlessRefused(result, Result.LeaseIds.class);
                            long next =
                                    page.hasMore() ? page.ids().get(page.ids().size() - 1) + 1 : 0;
                            return leases.add(page.ids().stream().map(LeaseCalls::status).toList())
                                    .thenCompose(
                                            added ->
                                                    next != 0
                                                            ? list(next, leases)
                                                            : CompletableFuture.completedFuture(
                                                                    listOf(leases)));
                        });
    }

    private LeaseLeasesResponse listOf(ReplyItems<LeaseStatus> leases) {
        LeaseLeasesResponse.Builder response =
                LeaseLeasesResponse.newBuilder().setHeader(revisions.header());
        leases.addTo(response, response::addAllLeases);
        return response.build();
    }

    private static LeaseStatus status(long id) {
        return LeaseStatus.newBuilder().setID(id).build();
    }
}
