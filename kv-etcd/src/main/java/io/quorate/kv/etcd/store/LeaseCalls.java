package io.quorate.kv.etcd.store;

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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The calls of etcd's Lease service. */
final class LeaseCalls {

    private final Routes routes;
    private final Revisions revisions;

    LeaseCalls(Routes routes, Revisions revisions) {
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

    CompletableFuture<LeaseTimeToLiveResponse> timeToLive(LeaseTimeToLiveRequest request) {
        return inspect(
                LeaseTimeToLiveResponse.newBuilder().setID(request.getID()),
                request.getKeys() ? Optional.of(Bytes.EMPTY) : Optional.empty());
    }

    private CompletableFuture<LeaseTimeToLiveResponse> inspect(
            LeaseTimeToLiveResponse.Builder response, Optional<Bytes> firstKey) {
        return routes.read(new Request.Inspect(response.getID(), firstKey), firstKey.isEmpty())
                .thenApply(LeaseCalls::leaseIn)
                .thenCompose(
                        found -> {
                            Result.Lease lease =
                                    found.orElse(Result.Lease.of(response.getID(), -1, 0));
                            if (found.isEmpty()) {
                                response.clearKeys();
                            }
                            lease.keys().forEach(key -> response.addKeys(Messages.proto(key)));
                            response.setHeader(revisions.header())
                                    .setTTL(lease.secondsLeft())
                                    .setGrantedTTL(lease.seconds());
                            return lease.nextKey().isPresent()
                                    ? inspect(response, lease.nextKey())
                                    : CompletableFuture.completedFuture(response.build());
                        });
    }

    CompletableFuture<LeaseLeasesResponse> list() {
        return list(LeaseLeasesResponse.newBuilder(), 0);
    }

    private CompletableFuture<LeaseLeasesResponse> list(
            LeaseLeasesResponse.Builder response, long first) {
        return routes.read(new Request.ListLeases(first), false)
                .thenCompose(
                        result -> {
                            Result.LeaseIds page =
                                    Errors.unlessRefused(result, Result.LeaseIds.class);
                            page.ids()
                                    .forEach(
                                            id ->
                                                    response.addLeases(
                                                            LeaseStatus.newBuilder().setID(id)));
                            long next =
                                    page.hasMore() ? page.ids().get(page.ids().size() - 1) + 1 : 0;
                            return next != 0
                                    ? list(response, next)
                                    : CompletableFuture.completedFuture(
                                            response.setHeader(revisions.header()).build());
                        });
    }
}
