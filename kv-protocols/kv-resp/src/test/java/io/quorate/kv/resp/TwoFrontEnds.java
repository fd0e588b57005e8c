package io.quorate.kv.resp;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.namespace.NamespaceFrontEnd;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import io.quorate.kv.protocol.namespace.Tunnel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * Two front ends on sockets, of which only the first has replicas of further namespaces. Their {@code default} is open,
 * and the user {@code alice} of any other namespace has that name as her password.
 */
final class TwoFrontEnds implements NamespaceRouter, AutoCloseable {

    static final int CONNECTIONS_MAX = 30;

    /** The replicas' ends of all tunnels. */
    final List<FakeTunnel> tunnels = new CopyOnWriteArrayList<>();

    final Map<String, NamespaceFrontEnd> replicas = new ConcurrentHashMap<>();
    final Map<String, FakeNode> nodes = new ConcurrentHashMap<>();
    final SharedFrontEnd holder;
    final SharedFrontEnd relay;
    private final ClientBudget ofHolder = newBudget();
    private final List<SocketClient> clients = new ArrayList<>();

    private final class Routed extends NodeWithUsers implements NamespaceRouter.Source {

        private final String namespace;

        Routed(String namespace) {
            this.namespace = namespace;
        }

        @Override
        public NamespaceRouter router() {
            return TwoFrontEnds.this;
        }

        @Override
        public CompletionStage<KvToken> logIn(Requester from, KvCaller caller, String name, Bytes password) {
            return (namespace.equals(DEFAULT) && !name.equals("nobody"))
                            || password.toUtf8().equals(namespace)
                    ? CompletableFuture.completedFuture(KvToken.shown("token"))
                    : super.logIn(from, caller, name, password);
        }
    }

    TwoFrontEnds() {
        FakeNode first = new Routed(DEFAULT);
        this.holder = new RespFrontEnd(context(first, ofHolder), first);
        this.relay = new RespFrontEnd(context(first, newBudget()), first);
        add("shop");
        add("blog");
    }

    private static ClientBudget newBudget() {
        return ClientBudget.of(
                new FrontEndLimits(CONNECTIONS_MAX, 100, 1 << 20, 256 << 20, Duration.ZERO, Duration.ZERO));
    }

    private static FrontEndContext context(KvNode node, ClientBudget budget) {
        return new FrontEndContext(
                "127.0.0.1:0",
                Optional.empty(),
                FrontEndContext.ClientCertificates.OPTIONAL,
                1 << 20,
                (caller, method) -> node.service(),
                false,
                Optional.of(node),
                budget);
    }

    void add(String namespace) {
        replicas.put(
                namespace,
                holder.add(
                        namespace,
                        context(nodes.computeIfAbsent(namespace, Routed::new), ofHolder.ofNamespace(namespace))));
    }

    SharedFrontEnd frontEnd(boolean isRelayed) {
        return isRelayed ? relay : holder;
    }

    SocketClient connect(String address) throws IOException {
        SocketClient client = new SocketClient(address);
        clients.add(client);
        return client;
    }

    @Override
    public String namespaceOf(KvCaller caller) {
        return DEFAULT;
    }

    @Override
    public String namespaceOfLogin(String user, Bytes password) {
        return NamespacePrefix.of(user)
                .or(() -> NamespacePrefix.of(password.toUtf8()))
                .orElse(DEFAULT);
    }

    @Override
    public BooleanSupplier pin(String namespace) {
        FakeNode node = nodes.get(namespace);
        return () -> Objects.equals(node, nodes.get(namespace));
    }

    @Override
    public Tunnel relay(String namespace, String protocol, KvCaller caller) {
        FakeTunnel tunnel = new FakeTunnel();
        NamespaceFrontEnd replica = replicas.get(namespace);
        if (replica == null) {
            tunnel.fail(nodes.containsKey(namespace) ? KvErrorCode.UNAVAILABLE : KvErrorCode.UNAUTHENTICATED);
        } else {
            tunnels.add(tunnel.other());
            replica.accept(tunnel.other(), caller);
        }
        return tunnel;
    }

    @Override
    public void close() throws IOException {
        for (SocketClient client : clients) {
            client.socket.close();
        }
        relay.kill();
        holder.kill();
    }

    @Override
    public boolean exists(String namespace) {
        return true;
    }
}
