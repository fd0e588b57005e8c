package io.quorate.kv.etcd;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.relay.CallRelay;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.ReplySpace;
import io.quorate.kv.etcd.store.ReplySpool;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * The namespaces as one front end sees them: it serves some from replicas, and relays the calls of the others.
 * Thread-safe.
 */
final class Namespaces {

    private final EtcdServices ofDefault;
    private final AccessControl usersOfDefault;
    private final ClientBudget budget;
    private final ReplySpool spool;
    private final Optional<NamespaceRouter> router;
    private final CallRelay relay;
    private final Map<String, ServedNamespace> served = new ConcurrentHashMap<>();
    private volatile boolean isStopping;

    Namespaces(EtcdServices ofDefault, ClientBudget budget, ReplySpool spool, KvNode node) {
        this.usersOfDefault = AccessControl.of(node);
        this.ofDefault = ofDefault;
        this.budget = budget;
        this.spool = spool;
        this.router = NamespaceRouter.of(node);
        this.relay = new CallRelay(ofDefault);
    }

    EtcdServices ofDefault() {
        return ofDefault;
    }

    CallRelay relay() {
        return relay;
    }

    ReplySpace spoolOf(String name) {
        return isFurther(name) ? spool.ofNamespace(name) : spool;
    }

    String nameOf(KvCaller caller) {
        return router.isEmpty() ? NamespaceRouter.DEFAULT : router.get().namespaceOf(caller);
    }

    String nameOf(AuthenticateRequest login) {
        return router.isEmpty()
                ? NamespaceRouter.DEFAULT
                : router.get().namespaceOfLogin(login.getName(), Bytes.utf8(login.getPassword()));
    }

    Destination destinationOf(String name) {
        if (name.equals(NamespaceRouter.DEFAULT)) {
            return ofDefault;
        }
        Destination replica = served.get(name);
        return replica != null
                ? replica
                : relay.to(router.orElseThrow(), name, budgetOf(name).buffers(), spoolOf(name), revisionObserver(name));
    }

    /**
     * A relayed call may go on after a replica has come to this node, which must then not answer behind that call's
     * revisions.
     */
    private LongConsumer revisionObserver(String name) {
        BooleanSupplier isSame = pin(name);
        return revision -> {
            ServedNamespace replica = served.get(name);
            if (replica != null && isSame.getAsBoolean()) {
                replica.store.observeRevision(revision);
            }
        };
    }

    /** See {@link NamespaceRouter#pin}. */
    BooleanSupplier pin(String name) {
        return router.isEmpty() ? () -> true : router.get().pin(name);
    }

    ClientBudget budgetOf(String name) {
        return isFurther(name) ? budget.ofNamespace(name) : budget;
    }

    private boolean isFurther(String name) {
        return !name.equals(NamespaceRouter.DEFAULT) && exists(name);
    }

    boolean exists(String name) {
        return name.equals(NamespaceRouter.DEFAULT)
                || (router.isPresent() && router.get().exists(name));
    }

    /** Refuses a login to a namespace that does not exist, as slowly as a wrong password. */
    void refuse(AuthenticateRequest login, Call call) {
        Requester who = Requester.of(call.caller(), Rights.ofUnknown(""), EtcdServices.PROTOCOL);
        usersOfDefault
                .logIn(who, call.caller(), login.getName(), Bytes.utf8(login.getPassword()))
                .whenComplete((token, failure) -> call.fail(EtcdException.wrongPassword()));
    }

    void add(String name, ServedNamespace namespace) {
        served.put(name, namespace);
    }

    void remove(String name, ServedNamespace namespace) {
        served.remove(name, namespace);
    }

    List<ServedNamespace> served() {
        return List.copyOf(served.values());
    }

    /** The node is about to stop, so clients of all namespaces should go to another. */
    void tellNotServing() {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }
}
