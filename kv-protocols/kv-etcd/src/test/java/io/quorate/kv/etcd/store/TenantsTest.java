package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.FakeUsers.grant;
import static io.quorate.kv.etcd.store.ServedNode.DENIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.Policy;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.access.Grants;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What users with rights for some keys can do to each other. */
class TenantsTest {

    private final ServedNode served = new ServedNode();
    private final FakeUsers users = served.users;

    private String call(String user, String method, String request) {
        return served.call(user, method, request).text();
    }

    @Test
    void previousValuesNeedTheRightToRead() {
        users.put("blind", "", grant("a/", false, true));
        assertThat(call("blind", "Put", "key:'a/1'")).contains("revision: 2");
        assertThat(call("blind", "Put", "key:'a/1' prev_kv:true")).isEqualTo(DENIED);
        assertThat(call("blind", "DeleteRange", "key:'a/1' prev_kv:true")).isEqualTo(DENIED);
        assertThat(call("blind", "Txn", "success{request_put{key:'a/1' prev_kv:true}}"))
                .isEqualTo(DENIED);
        assertThat(call("blind", "Lock", "name:'a/lock'")).isEqualTo(DENIED);
    }

    @Test
    void leaseOfAnotherTenantIsOutOfReachWithAndWithoutKeys() {
        call("a", "LeaseGrant", "ID:1 TTL:600");
        call("a", "LeaseKeepAlive", "ID:1");
        for (String step : List.of("Range", "Put")) {
            assertThat(call("a", step, step.equals("Put") ? "key:'a/1' lease:1" : "key:'a/1'"))
                    .doesNotContain(DENIED);
            assertThat(List.of(
                            call("b", "Put", "key:'b/1' lease:1"),
                            call("b", "Txn", "failure{request_txn{success{request_put{key:'b/1' lease:1}}}}"),
                            call("b", "Lock", "name:'b/lock' lease:1"),
                            call("b", "Campaign", "name:'b/election' lease:1"),
                            call("b", "LeaseKeepAlive", "ID:1"),
                            call("b", "LeaseTimeToLive", "ID:1 keys:true"),
                            call("b", "LeaseRevoke", "ID:1")))
                    .containsOnly(DENIED);
            assertThat(call("b", "LeaseLeases", "")).doesNotContain("ID");
            assertThat(call("a", "LeaseLeases", "")).contains("ID: 1");
        }
        assertThat(call("a", "LeaseRevoke", "ID:1")).contains("revision: 3");
    }

    @Test
    void everyKeyOfALeaseCounts() {
        users.put("ac", "", grant("a/", true, true), grant("c/", true, true));
        call("root", "LeaseGrant", "ID:1 TTL:600");
        assertThat(call("ac", "LeaseLeases", "")).doesNotContain("ID");
        assertThat(call("ac", "Put", "key:'a/1' lease:1") + call("ac", "Put", "key:'c/1' lease:1"))
                .doesNotContain(DENIED);
        for (String foreign : List.of("a", "a0", "b/1", "c0")) {
            call("root", "Put", "key:'" + foreign + "' lease:1");
            assertThat(call("ac", "LeaseRevoke", "ID:1")).as(foreign).isEqualTo(DENIED);
            call("root", "DeleteRange", "key:'" + foreign + "'");
        }
        assertThat(call("ac", "LeaseRevoke", "ID:1")).doesNotContain(DENIED);
    }

    @Test
    void listOfLeasesGoesOnAfterAPageOfOthers() {
        IntStream.rangeClosed(1, 1_100)
                .forEach(id -> served.node.store.leaseGrant(
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(600).build(), EtcdStore.PATIENT));
        call("a", "LeaseGrant", "ID:2000 TTL:600");
        assertThat(call("a", "LeaseLeases", "")).containsOnlyOnce("ID").contains("ID: 2000");
    }

    @Test
    void lostRightCancelsOnlyItsWatchAlsoForQueuedEvents() {
        users.put("ab", "", grant("a/", true, false), grant("b/", true, false));
        ServedNode.Exchange watch =
                served.call("ab", "Watch", "create_request{key:'a/1'}").send("create_request{key:'b/1'}");
        watch.isReady = false;
        call("b", "Put", "key:'b/1' value:'queued'");
        users.put("ab", "", grant("a/", true, false));
        call("b", "Put", "key:'b/1' value:'later'");
        watch.isReady = true;
        watch.listener.onReady();
        call("a", "Put", "key:'a/1' value:'kept'");
        users.put("ab", "", grant("", true, false));
        call("b", "Put", "key:'b/1' value:'after a gap'");
        served.node.pass(Duration.ofSeconds(2));
        assertThat(watch.text()).contains("kept").containsOnlyOnce(DENIED).doesNotContain("queued", "later", "gap");
        assertThat(served.node.store.counts().watches()).isEqualTo(1);
    }

    @Test
    void idleWatchEndsWithItsRight() {
        ServedNode.Exchange watch = served.call("a", "Watch", "create_request{key:'a/1'}");
        users.put("a", "");
        served.node.pass(Duration.ofSeconds(2));
        assertThat(watch.text()).contains(DENIED);
    }

    @Test
    void observerAndWaiterGetNothingAfterTheyHaveLostTheRight() {
        call("root", "LeaseGrant", "ID:1 TTL:600");
        call("root", "Campaign", "name:'a/e' lease:1");
        ServedNode.Exchange observer = served.call("a", "Observe", "name:'a/e'");
        ServedNode.Exchange waiter = served.call("a", "Campaign", "name:'a/e'");
        users.put("a", "");
        call("root", "LeaseRevoke", "ID:1");
        served.node.pass(Duration.ofSeconds(1));
        assertThat(List.of(observer.error, waiter.error)).containsOnly(DENIED);
        assertThat(observer.replies).hasSize(1);
        assertThat(waiter.replies).isEmpty();
    }

    @Test
    void compactionIsARightOfItsOwn() {
        users.put("wide", "", grant("", true, true));
        users.edit(all -> all.put(
                all.user("b").orElseThrow().toBuilder().setMayDestroy(true).build()));
        users.put(
                "a",
                "",
                Grants.ofKey(Space.ETCD, Bytes.utf8("compact_rev_key"))
                        .setWrite(true)
                        .build());
        assertThat(List.of(call("wide", "Compact", "revision:1"), call("b", "Compact", "revision:1")))
                .containsOnly(DENIED);
        assertThat(call("a", "Compact", "revision:1")).contains("revision: 1");
    }

    @Test
    void nodeThatLagsAuthorizesOnceItHasCaughtUp() {
        call("a", "LeaseGrant", "ID:1 TTL:600");
        ServedNode.Exchange renewals = served.call("a", "LeaseKeepAlive", "ID:1");
        users.confirmed = new CompletableFuture<>();
        List<ServedNode.Exchange> calls = List.of(
                served.call("a", "Put", "key:'a/1'"),
                served.call("a", "Range", "key:'a/1'"),
                served.call("a", "Range", "key:'a/1' serializable:true"),
                served.call("a", "Lock", "name:'a/lock'"),
                renewals.send("ID:1"));
        assertThat(served.call("a", "Status", "").replies).hasSize(1);
        users.put("a", "");
        users.confirmed.complete(null);
        served.node.settle();
        assertThat(calls).map(each -> each.error).containsOnly(DENIED);
        assertThat(renewals.replies).hasSize(1);
    }

    @Test
    void withoutALeaderOnlyStaleReadsAreServed() {
        call("a", "Put", "key:'a/1' value:'old'");
        served.node.servingState = ServingState.NO_LEADER;
        users.confirmed = CompletableFuture.failedFuture(KvFailure.answer(KvErrorCode.NO_QUORUM, "no quorum", false));
        assertThat(call("a", "Put", "key:'a/1'")).isEqualTo("etcdserver: no leader");
        assertThat(call("a", "Range", "key:'a/1' serializable:true")).contains("old");
    }

    @Test
    void rolesLeaveTheGrantsOfOtherProtocolsAlone() {
        Grant redis = grant("c/", true, true).toBuilder().setSpace(Space.REDIS).build();
        users.edit(
                all -> all.put(Policy.newBuilder().setName("r").addGrants(redis).build()));
        call("root", "UserGrantRole", "user:'a' role:'r'");
        call("root", "RoleGrantPermission", "name:'r' perm{permType:READWRITE key:'c/' range_end:'c0'}");
        call("root", "RoleGrantPermission", "name:'r' perm{key:'c/' range_end:'c0'}");
        assertThat(call("a", "RoleGet", "role:'r'")).containsOnlyOnce("c0");
        assertThat(call("a", "Range", "key:'c/1'")).doesNotContain(DENIED);
        assertThat(call("a", "Put", "key:'c/1'")).isEqualTo(DENIED);
        call("root", "RoleRevokePermission", "role:'r' key:'c/' range_end:'c0'");
        assertThat(call("root", "RoleDelete", "role:'r'")).contains("other protocols");
        assertThat(users.table.getPolicies(0).getGrantsList()).containsExactly(redis);
    }

    @Test
    void userDefaultNeitherOpensNorStaysClosedInSilence() {
        users.put("default", "");
        assertThat(call("root", "AuthDisable", "")).contains("'default' requires a login");
        assertThat(call("root", "UserDelete", "name:'default'")).contains("all callers without credentials");
    }
}
