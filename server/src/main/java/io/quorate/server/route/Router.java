package io.quorate.server.route;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.server.access.Gate;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.users.NamespaceLookup;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The router of a node, for all its ports and namespaces. */
@Singleton
public final class Router implements NamespaceRouter {
    private final NamespaceLookup lookup;
    private final AccessControl usersOfDefault;
    private final Gate gate;
    private final ServedReplicas replicas;
    private final ClientBudget budget;
    private final Optional<LocalCatalog> catalog;
    private final Optional<NamespaceRelay> relay;

    Router(
            NamespaceLookup lookup,
            Gate gate,
            ServedReplicas replicas,
            ClientBudget budget,
            Optional<LocalCatalog> catalog,
            Optional<NamespaceRelay> relay) {
        this.budget = budget;
        this.gate = gate;
        this.lookup = lookup;
        this.usersOfDefault = gate.access();
        this.replicas = replicas;
        this.catalog = catalog;
        this.relay = relay;
    }

    @Override
    public String namespaceOf(KvCaller caller) {
        return lookup.namespaceOf(caller);
    }

    @Override
    public String namespaceOfLogin(String user, Bytes password) {
        return lookup.namespaceOfLogin(user, password);
    }

    @Override
    public boolean exists(String namespace) {
        return entry(namespace).isPresent();
    }

    @Override
    public BooleanSupplier pin(String namespace) {
        Optional<Long> id = entry(namespace).map(Namespace::getId);
        return () -> id.isPresent() && id.equals(entry(namespace).map(Namespace::getId));
    }

    @Override
    public Tunnel relay(String namespace, String protocol, KvCaller caller) {
        return entry(namespace)
                .filter(Namespace::getReady)
                .map(entry -> relay.orElseThrow().open(entry, protocol, caller, () -> false))
                .orElseGet(() -> new RefusedTunnel(absence(namespace, caller).orElseGet(Router::wrongCredentials)));
    }

    private static KvFailure wrongCredentials() {
        return KvFailure.answer(KvErrorCode.UNAUTHENTICATED, "the credentials are not known here", false);
    }

    /** Sends the calls at a shared port to their namespaces, and those of {@code default} to its own admission. */
    public KvAdmission before(String protocol, KvAdmission ofDefault) {
        return new RoutedAdmission(this, protocol, ofDefault);
    }

    /** The service for a native call to a further namespace; empty if its caller must not learn why there is none. */
    Optional<KvService> serviceOf(
            String namespace, String protocol, KvCaller caller, KvMethod<?, ?> method, BooleanSupplier hasGivenUp) {
        Optional<Namespace> entry = entry(namespace);
        Optional<ServedReplica> local = entry.flatMap(known -> replicas.get(known.getId(), protocol));
        // A node means the very node that it calls.
        if (caller.history().isPresent()) {
            return local.map(replica -> replica.servedTo(caller, method, hasGivenUp))
                    .or(() -> refusal(namespace, caller, method));
        }
        if (entry.isEmpty() || !entry.get().getReady()) {
            return refusal(namespace, caller, method);
        }
        return Optional.of(local.flatMap(replica -> replica.servedIfServing(caller, method, hasGivenUp))
                .orElseGet(() -> relay.orElseThrow().calls(entry.get(), protocol, caller, hasGivenUp)));
    }

    /** Empty while the cluster has no further namespaces, and for a caller of an unknown one. */
    Optional<ClientBudget> budgetOf(KvCaller caller) {
        if (catalog.isEmpty() || catalog.get().known().getNamespacesCount() == 0) {
            return Optional.empty();
        }
        String namespace = namespaceOf(caller);
        return namespace.equals(DEFAULT)
                ? Optional.of(budget)
                : entry(namespace).map(known -> budget.ofNamespace(namespace));
    }

    private Optional<Namespace> entry(String namespace) {
        return catalog.flatMap(all -> all.known(namespace));
    }

    private Optional<KvService> refusal(String namespace, KvCaller caller, KvMethod<?, ?> method) {
        return absence(namespace, caller)
                .map(absent -> gate.otherCluster(caller, method).orElse(absent))
                .map(RefusedCalls::new);
    }

    /** Why a namespace is not served; empty unless the caller is an operator. */
    private Optional<KvFailure> absence(String namespace, KvCaller caller) {
        if (!usersOfDefault.isCurrent()
                || !usersOfDefault.identify(caller.inNamespace(DEFAULT)).isOperator()) {
            return Optional.empty();
        }
        Optional<Namespace> entry = entry(namespace);
        if (entry.isEmpty()) {
            return Optional.of(KvFailure.answer(
                    KvErrorCode.INVALID_OPERATION, "there is no such namespace; see 'quorate namespace list'", false));
        }
        String problem = entry.get().getReady() ? " has no running replica at this node" : " is not ready yet";
        return Optional.of(KvFailure.answer(
                KvErrorCode.UNAVAILABLE,
                "the namespace " + namespace + problem + "; see 'quorate namespace describe " + namespace + "'",
                false));
    }
}
