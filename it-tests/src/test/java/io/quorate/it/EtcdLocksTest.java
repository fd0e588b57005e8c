package io.quorate.it;

import static io.quorate.it.EtcdClient.bytes;
import static io.quorate.it.Polling.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.it.EtcdClient.Replies;
import io.quorate.kv.etcd.v3.AuthStatusRequest;
import io.quorate.kv.etcd.v3.AuthStatusResponse;
import io.quorate.kv.etcd.v3.CampaignRequest;
import io.quorate.kv.etcd.v3.CampaignResponse;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaderKey;
import io.quorate.kv.etcd.v3.LeaderRequest;
import io.quorate.kv.etcd.v3.LeaderResponse;
import io.quorate.kv.etcd.v3.LockRequest;
import io.quorate.kv.etcd.v3.LockResponse;
import io.quorate.kv.etcd.v3.ProclaimRequest;
import io.quorate.kv.etcd.v3.ProclaimResponse;
import io.quorate.kv.etcd.v3.ResignRequest;
import io.quorate.kv.etcd.v3.ResignResponse;
import io.quorate.kv.etcd.v3.UnlockRequest;
import io.quorate.kv.etcd.v3.UnlockResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The services Lock and Election. Each test has a name of its own on one cluster. */
@Tag("slow")
class EtcdLocksTest {

    private static EtcdCluster cluster;
    private static EtcdClient first;
    private static EtcdClient second;

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        cluster = new EtcdCluster(directory, "paxos", 3);
        first = cluster.client(0);
        second = cluster.client(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Replies<LockResponse> lock(EtcdClient client, String name, long lease) {
        return client.open(
                "Lock/Lock",
                LockRequest.newBuilder().setName(bytes(name)).setLease(lease),
                LockResponse.getDefaultInstance());
    }

    private static void unlock(LockResponse held) {
        first.call(
                "Lock/Unlock", UnlockRequest.newBuilder().setKey(held.getKey()), UnlockResponse.getDefaultInstance());
    }

    private static void awaitContenders(String name, int count) {
        await(() -> first.from(name).getKvsList().stream()
                        .filter(key -> key.getKey().startsWith(bytes(name + "/")))
                        .count()
                == count);
    }

    @Test
    void lockPassesOnInOrderAndSkipsThoseWhoHaveLeft() {
        long lease = first.grant();
        LockResponse held = lock(first, "order", lease).next();
        assertThat(held.getKey()).isEqualTo(bytes("order/" + Long.toHexString(lease)));
        assertThat(lock(second, "order", lease).next().getKey())
                .as("a repeated call")
                .isEqualTo(held.getKey());

        Replies<LockResponse> cancelled = lock(second, "order", first.grant());
        awaitContenders("order", 2);
        long expiring = first.grant();
        Replies<LockResponse> expired = lock(first, "order", expiring);
        awaitContenders("order", 3);
        Replies<LockResponse> last = lock(second, "order", 0);
        awaitContenders("order", 4);

        cancelled.cancel();
        awaitContenders("order", 3);
        first.revoke(expiring);
        assertThatThrownBy(expired::next).hasMessage("UNKNOWN: mutex: session is expired");

        long beforeRelease = first.put("other", "");
        unlock(held);
        assertThat(last.next().getHeader().getRevision()).isGreaterThan(beforeRelease);
    }

    @Test
    void lockOfARevokedLeasePassesOn() {
        long lease = first.grant();
        lock(first, "revoked", lease).next();
        Replies<LockResponse> waiting = lock(second, "revoked", 0);
        awaitContenders("revoked", 2);
        first.revoke(lease);
        waiting.next();
        assertThatThrownBy(() -> lock(first, "revoked", lease).next())
                .hasMessage("UNKNOWN: etcdserver: requested lease not found");
    }

    @Test
    void cancelledRepetitionOfACallDoesNotReleaseTheLock() {
        long lease = first.grant();
        ByteString key = lock(first, "repeated", lease).next().getKey();
        KeyValue held = first.from(key.toStringUtf8()).getKvs(0);
        for (int round = 0; round < 30; round++) {
            Replies<LockResponse> repeated = lock(first, "repeated", lease);
            // Calls of a connection arrive in order, so the repetition has started after this one.
            first.call("Auth/AuthStatus", AuthStatusRequest.newBuilder(), AuthStatusResponse.getDefaultInstance());
            repeated.cancel();
            first.put("other", "");
        }
        assertThat(first.from(key.toStringUtf8()).getKvsList()).startsWith(held);
    }

    @Test
    void holdersNeverOverlap() throws Exception {
        AtomicInteger holders = new AtomicInteger();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<?>> contenders = new ArrayList<>();
            for (EtcdClient client : List.of(first, second, first, second)) {
                contenders.add(threads.submit(() -> takeTurns(client, holders)));
            }
            for (Future<?> contender : contenders) {
                contender.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void takeTurns(EtcdClient client, AtomicInteger holders) {
        long lease = client.grant();
        for (int turn = 0; turn < 15; turn++) {
            LockResponse held = lock(client, "busy", lease).next();
            assertThat(holders.incrementAndGet()).isOne();
            client.put("work", "");
            holders.decrementAndGet();
            unlock(held);
        }
    }

    @Test
    void observerSeesEveryLeaderAndValue() {
        LeaderRequest.Builder name = LeaderRequest.newBuilder().setName(bytes("vote"));
        assertThatThrownBy(() -> first.call("Election/Leader", name, LeaderResponse.getDefaultInstance()))
                .hasMessage("UNKNOWN: election: no leader");
        Replies<LeaderResponse> observer = second.open("Election/Observe", name, LeaderResponse.getDefaultInstance());

        LeaderKey ann = campaign(first, "ann").next().getLeader();
        assertThat(observer.next().getKv().getValue()).isEqualTo(bytes("ann"));
        Replies<CampaignResponse> candidate = campaign(second, "bob");
        awaitContenders("vote", 2);
        proclaim(ann, "ann 2");
        LeaderResponse leader = second.call("Election/Leader", name, LeaderResponse.getDefaultInstance());
        assertThat(leader.getKv().getValue()).isEqualTo(bytes("ann 2"));
        assertThat(leader.getKv().getLease()).isEqualTo(ann.getLease());

        resign(ann);
        resign(candidate.next().getLeader());
        campaign(first, "cay").next();
        assertThatThrownBy(() -> proclaim(ann, "late")).hasMessage("UNKNOWN: election: not leader");
        assertThatThrownBy(() -> proclaim(ann.toBuilder().setRev(0).build(), "forged"))
                .hasMessage("UNKNOWN: election: not leader");
        assertThat(Stream.generate(observer::next)
                        .limit(3)
                        .map(seen -> seen.getKv().getValue().toStringUtf8()))
                .containsExactly("ann 2", "bob", "cay");
    }

    private static Replies<CampaignResponse> campaign(EtcdClient client, String value) {
        return client.open(
                "Election/Campaign",
                CampaignRequest.newBuilder()
                        .setName(bytes("vote"))
                        .setLease(client.grant())
                        .setValue(bytes(value)),
                CampaignResponse.getDefaultInstance());
    }

    private static void proclaim(LeaderKey leader, String value) {
        first.call(
                "Election/Proclaim",
                ProclaimRequest.newBuilder().setLeader(leader).setValue(bytes(value)),
                ProclaimResponse.getDefaultInstance());
    }

    private static void resign(LeaderKey leader) {
        first.call(
                "Election/Resign", ResignRequest.newBuilder().setLeader(leader), ResignResponse.getDefaultInstance());
    }
}
