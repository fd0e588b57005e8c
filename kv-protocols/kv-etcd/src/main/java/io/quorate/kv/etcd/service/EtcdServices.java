package io.quorate.kv.etcd.service;

import com.google.common.collect.Maps;
import com.google.protobuf.Message;
import io.quorate.admin.wire.Role;
import io.quorate.kv.etcd.lock.Elections;
import io.quorate.kv.etcd.lock.Locks;
import io.quorate.kv.etcd.meter.Culprits;
import io.quorate.kv.etcd.meter.EtcdMetrics;
import io.quorate.kv.etcd.meter.KeySizes;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdException.Code;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.store.ReplySpace;
import io.quorate.kv.etcd.v3.CampaignRequest;
import io.quorate.kv.etcd.v3.CompactionRequest;
import io.quorate.kv.etcd.v3.DeleteRangeRequest;
import io.quorate.kv.etcd.v3.HashKVRequest;
import io.quorate.kv.etcd.v3.HashRequest;
import io.quorate.kv.etcd.v3.LeaderKey;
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
import io.quorate.kv.etcd.v3.SnapshotRequest;
import io.quorate.kv.etcd.v3.TxnRequest;
import io.quorate.kv.etcd.v3.UnlockRequest;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.meter.RequestMeter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** All methods of etcd's API, as one replica serves them. Thread-safe. */
public final class EtcdServices implements Destination {

    /** The name of the client protocol. */
    public static final String PROTOCOL = "etcd";

    private final EtcdStore store;
    private final ReplySpace spool;
    private final Access access;
    private final AuditedWrites audited;
    private final EtcdMetrics metrics;
    private final LongCalls longCalls;
    private final List<EtcdMethod> methods;
    private final Map<String, EtcdMethod> byName;
    private final Pages pages;

    /**
     * Declares the methods.
     *
     * @param tls whether clients connect with TLS, for the members' URLs
     */
    public EtcdServices(KvNode node, EtcdStore store, ReplySpace spool, String version, boolean tls) {
        this.access = new Access(node);
        this.audited = new AuditedWrites(store);
        this.store = store;
        this.spool = spool;
        this.longCalls = new LongCalls(access);
        RequestMeter meter = RequestMeter.of(node);

        ApiMethods table = new ApiMethods(node, meter, access, spool);
        addKeys(table, new HealthRead(node, store));
        addLeases(table);
        addLocks(table, new Locks(store));
        addElections(table, new Elections(store));
        new NodeMethods(node, store, version, tls).addTo(table);
        table.add("Maintenance/Snapshot", SnapshotRequest.getDefaultInstance(), "maintenance/snapshot")
                .waits((call, guard) -> new SnapshotCall(call, guard, longCalls, node));
        new AuthMethods(store, access).addTo(table);
        UnofferedMethods.addTo(table);
        this.methods = table.methods();
        this.byName = Maps.uniqueIndex(methods, EtcdMethod::name);
        this.pages = new Pages(node, this, version);
        this.metrics = new EtcdMetrics(
                node::status,
                meter,
                store,
                methods.stream().map(EtcdMethod::meter).toList());
    }

    /** Lets the node's meters find the largest keys, and the culprits of slow commands. */
    public static void describeKeys(KvNode node, EtcdStore store) {
        RequestMeter meter = RequestMeter.of(node);
        meter.setStoredKeys(new KeySizes(node, store));
        meter.setCulpritFinder(Culprits::find);
    }

    private void addKeys(ApiMethods table, HealthRead reads) {
        table.add("KV/Range", RangeRequest.getDefaultInstance(), "kv/range")
                .lists(
                        Rule.roleOr(Role.READ, HealthRead::lack),
                        range -> range.getSerializable() ? Route.STALE_READ : Route.READ,
                        reads::range);
        table.add("KV/Put", PutRequest.getDefaultInstance(), "kv/put")
                .lists(Rule.roleOr(Role.WRITE, KeyRules::put), put -> Route.WRITE, store::put);
        table.add("KV/DeleteRange", DeleteRangeRequest.getDefaultInstance(), "kv/deleterange")
                .lists(Rule.roleOr(Role.WRITE, KeyRules::delete), deletion -> Route.WRITE, audited::deleteRange);
        table.add("KV/Txn", TxnRequest.getDefaultInstance(), "kv/txn")
                .lists(Rule.roleOr(Role.WRITE, KeyRules::txn), EtcdServices::routeOf, audited::txn);
        table.add("KV/Compact", CompactionRequest.getDefaultInstance(), "kv/compaction")
                .serves(
                        (rights, request) -> KeyRules.compact(rights, access.control()::users),
                        Route.WRITE,
                        audited::compact);
        table.add("Watch/Watch", WatchRequest.getDefaultInstance(), "watch")
                .waits((call, guard) -> WatchCall.open(call, guard, longCalls, store, spool));
    }

    private static Route routeOf(TxnRequest txn) {
        if (!EtcdStore.isReadOnly(txn)) {
            return Route.WRITE;
        }
        return EtcdStore.isSerializable(txn) ? Route.STALE_READ : Route.READ;
    }

    private void addLeases(ApiMethods table) {
        table.add("Lease/LeaseGrant", LeaseGrantRequest.getDefaultInstance(), "lease/grant")
                .serves(KeyRules::writeSome, Route.WRITE, store::leaseGrant);
        table.add("Lease/LeaseRevoke", LeaseRevokeRequest.getDefaultInstance(), "lease/revoke", "kv/lease/revoke")
                .serves(KeyRules::writeSome, Route.WRITE, audited::revoke);
        table.add("Lease/LeaseKeepAlive", LeaseKeepAliveRequest.getDefaultInstance(), "lease/keepalive")
                .waits((call, guard) -> KeepAliveCall.open(call, guard, longCalls, store));
        table.add(
                        "Lease/LeaseTimeToLive",
                        LeaseTimeToLiveRequest.getDefaultInstance(),
                        "lease/timetolive",
                        "kv/lease/timetolive")
                .lists(KeyRules::useSome, request -> Route.READ, store::leaseTimeToLive);
        table.add("Lease/LeaseLeases", LeaseLeasesRequest.getDefaultInstance(), "lease/leases", "kv/lease/leases")
                .lists(KeyRules::useSome, request -> Route.READ, store::leaseLeases);
    }

    private void addLocks(ApiMethods table, Locks locks) {
        table.add("Lock/Lock", LockRequest.getDefaultInstance(), "lock/lock")
                .waits((call, guard) ->
                        new WaitingCall(call, guard, longCalls, request -> locks.lock((LockRequest) request, guard)));
        table.add("Lock/Unlock", UnlockRequest.getDefaultInstance(), "lock/unlock")
                .serves(
                        (rights, request) -> KeyRules.write(rights, KeyRules.span(request.getKey()), false),
                        Route.WRITE,
                        locks::unlock);
    }

    private void addElections(ApiMethods table, Elections elections) {
        table.add("Election/Campaign", CampaignRequest.getDefaultInstance(), "election/campaign")
                .waits((call, guard) -> new WaitingCall(
                        call, guard, longCalls, request -> elections.campaign((CampaignRequest) request, guard)));
        table.add("Election/Proclaim", ProclaimRequest.getDefaultInstance(), "election/proclaim")
                .serves((rights, request) -> lackFor(rights, request.getLeader()), Route.WRITE, elections::proclaim);
        table.add("Election/Leader", LeaderRequest.getDefaultInstance(), "election/leader")
                .serves(
                        (rights, request) -> KeyRules.read(rights, Locks.keysOf(request.getName())),
                        Route.READ,
                        (request, guard) -> elections.leader(request));
        table.add("Election/Observe", LeaderRequest.getDefaultInstance(), "election/observe")
                .waits((call, guard) -> new ObserveCall(call, guard, longCalls, elections));
        table.add("Election/Resign", ResignRequest.getDefaultInstance(), "election/resign")
                .serves((rights, request) -> lackFor(rights, request.getLeader()), Route.WRITE, elections::resign);
    }

    private static Optional<Lack> lackFor(Rights rights, LeaderKey leader) {
        return KeyRules.write(rights, KeyRules.span(leader.getKey()), true);
    }

    /** The page {@code /metrics}. It is as open as the status. */
    public CompletionStage<String> metrics(KvCaller caller) {
        AccessControl control = access.control();
        Rights rights = control.identify(caller);
        if (rights.isKnown() || control.showsStatusTo(caller)) {
            return metrics.page();
        }
        control.audit().refuse(Requester.of(caller, rights, PROTOCOL), Refusal.Reason.LOGIN, "/metrics", "");
        return CompletableFuture.failedFuture(new EtcdException(
                Code.UNAUTHENTICATED,
                "the metrics need a user with the role monitor: send its token in the header Authorization"));
    }

    public List<EtcdMethod> methods() {
        return methods;
    }

    /** The method with this {@link EtcdMethod#name}, if there is one. */
    public Optional<EtcdMethod> method(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    private EtcdMethod own(EtcdMethod method) {
        return Objects.requireNonNull(byName.get(method.name()));
    }

    @Override
    public CallListener open(EtcdMethod method, Call call) {
        return own(method).open(call);
    }

    @Override
    public CompletableFuture<?> prepareRelayed(Message request) {
        return isAnsweredLocally(request) ? store.confirmRevision() : Destination.super.prepareRelayed(request);
    }

    private static boolean isAnsweredLocally(Message request) {
        return (request instanceof RangeRequest range && range.getSerializable())
                || (request instanceof TxnRequest txn && routeOf(txn) == Route.STALE_READ)
                || (request instanceof WatchRequest watch && !watch.hasCancelRequest())
                || request instanceof HashRequest
                || request instanceof HashKVRequest;
    }

    @Override
    public void onRefused(EtcdMethod method, KvCaller caller, EtcdException error) {
        own(method).onRefused(caller, error);
    }

    @Override
    public CompletionStage<Page> page(String uri, KvCaller caller) {
        return pages.serve(uri, caller);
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
