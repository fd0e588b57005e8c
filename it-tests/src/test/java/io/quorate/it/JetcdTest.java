package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.election.CampaignResponse;
import io.etcd.jetcd.election.NoLeaderException;
import io.etcd.jetcd.election.NotLeaderException;
import io.etcd.jetcd.lock.LockResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The unchanged Java client of etcd, on nodes in this process. */
@Tag("slow")
class JetcdTest {

    private static final ByteSequence KEY = bytes("key");
    private static final ByteSequence NAME = bytes("name");

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    @Test
    void jetcdUsesEveryService(@TempDir Path directory) throws Exception {
        try (EtcdCluster cluster = new EtcdCluster(directory, "raft", 3);
                Client client = Client.builder()
                        .endpoints("http://" + cluster.address(0), "http://" + cluster.address(1))
                        .build()) {
            useKeysWatchesAndLeases(client);
            useLock(client);
            useElection(client);
            assertThat(client.getClusterClient().listMember().get().getMembers())
                    .extracting(member -> member.getClientURIs().get(0).getAuthority())
                    .containsExactly(cluster.address(0), cluster.address(1), cluster.address(2));
            assertThat(client.getMaintenanceClient()
                            .statusMember("http://" + cluster.address(2))
                            .get()
                            .getVersion())
                    .isEqualTo("3.5.24");
        }
    }

    private static long grant(Client client) throws Exception {
        return client.getLeaseClient().grant(600).get().getID();
    }

    private static void useKeysWatchesAndLeases(Client client) throws Exception {
        BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
        Watch.Watcher watcher = client.getWatchClient()
                .watch(
                        KEY,
                        WatchOption.builder().withRevision(1).withPrevKV(true).build(),
                        response -> events.addAll(response.getEvents()));
        long lease = grant(client);
        assertThat(client.getKVClient()
                        .txn()
                        .If(new Cmp(KEY, Cmp.Op.EQUAL, CmpTarget.version(0)))
                        .Then(Op.put(
                                KEY,
                                bytes("1"),
                                PutOption.builder().withLeaseId(lease).build()))
                        .commit()
                        .get()
                        .isSucceeded())
                .isTrue();
        assertThat(client.getKVClient().get(KEY).get().getKvs().get(0).getLease())
                .isEqualTo(lease);
        assertThat(client.getLeaseClient().keepAliveOnce(lease).get().getTTL()).isEqualTo(600);
        client.getLeaseClient().revoke(lease).get();
        assertThat(events.take().getEventType()).isEqualTo(WatchEvent.EventType.PUT);
        assertThat(events.take().getPrevKV().getValue()).isEqualTo(bytes("1"));
        watcher.close();
    }

    private static void useLock(Client client) throws Exception {
        LockResponse held = client.getLockClient().lock(NAME, grant(client)).get();
        Future<LockResponse> waiting = client.getLockClient().lock(NAME, grant(client));
        long released =
                client.getLockClient().unlock(held.getKey()).get().getHeader().getRevision();
        assertThat(waiting.get().getHeader().getRevision()).isGreaterThanOrEqualTo(released);
        client.getLockClient().unlock(waiting.get().getKey()).get();
    }

    private static void useElection(Client client) throws Exception {
        assertThatThrownBy(client.getElectionClient().leader(NAME)::get).hasCauseInstanceOf(NoLeaderException.class);
        CampaignResponse won = client.getElectionClient()
                .campaign(NAME, grant(client), bytes("ann"))
                .get();
        assertThat(client.getElectionClient().leader(NAME).get().getKv().getValue())
                .isEqualTo(bytes("ann"));
        client.getElectionClient().resign(won.getLeader()).get();
        assertThatThrownBy(client.getElectionClient().proclaim(won.getLeader(), bytes("late"))::get)
                .hasCauseInstanceOf(NotLeaderException.class);
    }
}
