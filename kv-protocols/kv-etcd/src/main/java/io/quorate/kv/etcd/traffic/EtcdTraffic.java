package io.quorate.kv.etcd.traffic;

import com.google.protobuf.ByteString;
import io.quorate.kv.etcd.traffic.KubernetesTraffic.Stored;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseGrantResponse;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveResponse;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.LeaseRevokeResponse;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.PutResponse;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** The common requests of etcd's clients: those of Kubernetes, plain puts, reads and leases. */
final class EtcdTraffic implements Traffic {

    private static final int PAGE_KEYS = 20;
    private static final int LEASE_SECONDS = 600;

    private final TrafficPlan plan;
    private final KubernetesTraffic objects;
    private final EtcdClient etcd;
    private final AtomicInteger steps = new AtomicInteger();

    EtcdTraffic(TrafficPlan plan, KubernetesTraffic objects) {
        this.plan = plan;
        this.objects = objects;
        this.etcd = objects.etcd();
    }

    @Override
    public CompletableFuture<?> step(int client) {
        return switch (steps.getAndIncrement() % 16) {
            case 0 -> lease();
            case 1 -> objects.list(PAGE_KEYS);
            case 2, 8 -> put(client);
            case 3, 7, 11 -> objects.create(0).thenCompose(this::read).thenCompose(objects::delete);
            default -> objects.step(client);
        };
    }

    private CompletableFuture<Stored> read(Stored object) {
        return objects.range(RangeRequest.newBuilder().setKey(object.key())).thenApply(found -> object);
    }

    private CompletableFuture<?> put(int client) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(etcd.key("client-" + client))
                .setValue(ByteString.copyFrom(plan.newValue()))
                .build();
        return etcd.call("KV/Put", put, PutResponse.getDefaultInstance());
    }

    private CompletableFuture<?> lease() {
        LeaseGrantRequest grant =
                LeaseGrantRequest.newBuilder().setTTL(LEASE_SECONDS).build();
        return etcd.call("Lease/LeaseGrant", grant, LeaseGrantResponse.getDefaultInstance())
                .thenApply(LeaseGrantResponse::getID)
                .thenCompose(id -> objects.create(id).thenCompose(object -> renew(id)))
                .thenCompose(renewed -> revoke(renewed.getID()));
    }

    private CompletableFuture<LeaseKeepAliveResponse> renew(long lease) {
        LeaseKeepAliveRequest request =
                LeaseKeepAliveRequest.newBuilder().setID(lease).build();
        return etcd.call("Lease/LeaseKeepAlive", request, LeaseKeepAliveResponse.getDefaultInstance());
    }

    private CompletableFuture<LeaseRevokeResponse> revoke(long lease) {
        LeaseRevokeRequest request =
                LeaseRevokeRequest.newBuilder().setID(lease).build();
        return etcd.call("Lease/LeaseRevoke", request, LeaseRevokeResponse.getDefaultInstance());
    }

    @Override
    public long events() {
        return objects.events();
    }

    @Override
    public void close() {
        objects.close();
    }
}
