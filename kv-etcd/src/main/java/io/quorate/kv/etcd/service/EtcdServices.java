package io.quorate.kv.etcd.service;

import io.quorate.kv.etcd.lock.Elections;
import io.quorate.kv.etcd.lock.Locks;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.Spool;
import io.quorate.kv.etcd.v3.CampaignRequest;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.LeaderRequest;
import io.quorate.kv.etcd.v3.LeaseGrantRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseLeasesRequest;
import io.quorate.kv.etcd.v3.LeaseRevokeRequest;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveRequest;
import io.quorate.kv.etcd.v3.LockRequest;
import io.quorate.kv.etcd.v3.ProclaimRequest;
import io.quorate.kv.etcd.v3.PutRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.ResignRequest;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.UnlockRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvRole;
import java.util.List;

/** All methods of etcd's API, as one node serves them. Thread-safe. */
public final class EtcdServices {

    /** The name of the client protocol. */
    public static final String PROTOCOL = "etcd";

    private final EtcdStore store;
    private final Spool spool;
    private final LongCalls longCalls;
    private final List<EtcdMethod> methods;

    /**
     * Declares the methods.
     *
     * @param tls whether clients connect with TLS, for the members' URLs
     */
    public EtcdServices(KvNode node, EtcdStore store, Spool spool, String version, boolean tls) {
        Access access = new Access(node);
        this.store = store;
        this.spool = spool;
        this.longCalls = new LongCalls(access);
        MethodTable table = new MethodTable(node, access, spool);
        addKeys(table, new HealthRead(node, store));
        addLeases(table);
        addLocks(table, new Locks(store));
        addElections(table, new Elections(store));
        new NodeMethods(node, store, access, version, tls).addTo(table);
        UnofferedMethods.addTo(table);
        this.methods = table.methods();
    }

    private void addKeys(MethodTable table, HealthRead reads) {
        table.add("KV/Range", RangeRequest.getDefaultInstance(), "kv/range").lists(reads::range);
        table.add("KV/Put", PutRequest.getDefaultInstance(), "kv/put")
                .needs(put -> KvRole.WRITE, store::put);
        table.add("KV/DeleteRange", DeleteRangeRequest.getDefaultInstance(), "kv/deleterange")
                .needs(deletion -> KvRole.WRITE, store::deleteRange);
        table.add("KV/Txn", TxnRequest.getDefaultInstance(), "kv/txn")
                .needs(txn -> EtcdStore.isReadOnly(txn) ? KvRole.READ : KvRole.WRITE, store::txn);
        table.add("KV/Compact", CompactionRequest.getDefaultInstance(), "kv/compaction")
                .writes(store::compact);
        table.add("Watch/Watch", WatchRequest.getDefaultInstance(), "watch")
                .opens(call -> WatchCall.open(call, longCalls, store, spool));
    }

    private void addLeases(MethodTable table) {
        table.add("Lease/LeaseGrant", LeaseGrantRequest.getDefaultInstance(), "lease/grant")
                .writes(store::leaseGrant);
        table.add(
                        "Lease/LeaseRevoke",
                        LeaseRevokeRequest.getDefaultInstance(),
                        "lease/revoke",
                        "kv/lease/revoke")
                .writes(store::leaseRevoke);
        table.add(
                        "Lease/LeaseKeepAlive",
                        LeaseKeepAliveRequest.getDefaultInstance(),
                        "lease/keepalive")
                .opens(call -> KeepAliveCall.open(call, longCalls, store));
        table.add(
                        "Lease/LeaseTimeToLive",
                        LeaseTimeToLiveRequest.getDefaultInstance(),
                        "lease/timetolive",
                        "kv/lease/timetolive")
                .lists(store::leaseTimeToLive);
        table.add(
                        "Lease/LeaseLeases",
                        LeaseLeasesRequest.getDefaultInstance(),
                        "lease/leases",
                        "kv/lease/leases")
                .lists(store::leaseLeases);
    }

    private void addLocks(MethodTable table, Locks locks) {
        table.add("Lock/Lock", LockRequest.getDefaultInstance(), "lock/lock")
                .opens(
                        call ->
                                new WaitingCall(
                                        call,
                                        longCalls,
                                        request ->
                                                locks.lock(
                                                        (LockRequest) request, call::hasGivenUp)));
        table.add("Lock/Unlock", UnlockRequest.getDefaultInstance(), "lock/unlock")
                .writes(locks::unlock);
    }

    private void addElections(MethodTable table, Elections elections) {
        table.add("Election/Campaign", CampaignRequest.getDefaultInstance(), "election/campaign")
                .opens(
                        call ->
                                new WaitingCall(
                                        call,
                                        longCalls,
                                        request ->
                                                elections.campaign(
                                                        (CampaignRequest) request,
                                                        call::hasGivenUp)));
        table.add("Election/Proclaim", ProclaimRequest.getDefaultInstance(), "election/proclaim")
                .writes(elections::proclaim);
        table.add("Election/Leader", LeaderRequest.getDefaultInstance(), "election/leader")
                .reads(elections::leader);
        table.add("Election/Observe", LeaderRequest.getDefaultInstance(), "election/observe")
                .opens(call -> new ObserveCall(call, longCalls, elections));
        table.add("Election/Resign", ResignRequest.getDefaultInstance(), "election/resign")
                .writes(elections::resign);
    }

    public List<EtcdMethod> methods() {
        return methods;
    }

    /** Ends the calls that {@linkplain Call#requiresLeader require a leader}, if there is none. */
    public void endCallsWithoutLeader() {
        longCalls.endThoseWithoutLeader();
    }

    /** Ends all streams and all calls that wait for a lock or an election, and refuses new ones. */
    public void endLongCalls() {
        longCalls.endAll();
    }
}
