package io.quorate.kv.resp;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.namespace.NamespaceFrontEnd;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.protocol.namespace.Tunnel;
import io.quorate.kv.resp.command.Arrival;
import io.quorate.kv.resp.command.Callers;
import io.quorate.kv.resp.command.Mode;
import io.quorate.kv.resp.command.Transfers;
import io.quorate.kv.resp.command.UnreadInput;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.tunnel.TunnelChannel;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The namespaces of a front end. A connection is served by this node's replica of its namespace, or else relayed.
 * Thread-safe.
 *
 * <p>Invariant: only the node with a client's socket opens tunnels for it, so relays form no chain.
 */
final class Namespaces implements Transfers {

    private final Optional<NamespaceRouter> router;
    private final EventLoopGroup threads;
    private final Mode mode;
    private final Memory memory;

    private final ClientBudget ofNode;
    private final Connections first;
    private final Map<String, Connections> added = new ConcurrentHashMap<>();
    private final OpenChannels tunnels = new OpenChannels();

    Namespaces(KvNode node, ClientBudget budget, EventLoopGroup threads) {
        this.router = NamespaceRouter.of(node);
        this.threads = threads;
        this.mode = Mode.of(node.settings(new RespFrontEndProvider()));
        this.memory = Memory.of(budget.buffers(), node.callLimits(), System::nanoTime);
        this.ofNode = budget;
        this.first = new Connections(node, budget, threads.next(), memory, this, Optional.empty());
        first.server().mode(mode);
    }

    /** The namespace {@code default}. */
    Connections first() {
        return first;
    }

    /** The connections that other nodes relay to this one. */
    OpenChannels tunnels() {
        return tunnels;
    }

    NamespaceFrontEnd add(String name, FrontEndContext context, String address) {
        ClientBudget budget = context.budget();
        Connections connections = new Connections(
                context.node().orElseThrow(),
                budget,
                threads.next(),
                memory.ofNamespace(name, budget.buffers()),
                this,
                Optional.of(budget.addPort()));
        connections.server().mode(mode);
        added.put(name, connections);
        return new Added(name, connections, address);
    }

    /** Serves a new connection of the shared port. */
    void serve(Channel channel) {
        String namespace =
                router.map(known -> known.namespaceOf(Callers.of(channel))).orElse(NamespaceRouter.DEFAULT);
        transfer(channel, new Arrival(namespace, Arrival.Reason.SHARED_PORT), UnreadInput.NONE);
    }

    /** What serves the new connections of a namespace's own port, until that namespace is deleted. */
    Consumer<Channel> ownPort(String owner) {
        BooleanSupplier exists = router.orElseThrow().pin(owner);
        return channel -> {
            if (exists.getAsBoolean()) {
                transfer(channel, new Arrival(owner, Arrival.Reason.OWN_PORT), UnreadInput.NONE);
            } else {
                channel.close();
            }
        };
    }

    @Override
    public String namespaceOfLogin(String user, Bytes password) {
        return router.map(known -> known.namespaceOfLogin(user, password)).orElse(NamespaceRouter.DEFAULT);
    }

    @Override
    public void transfer(Channel channel, Arrival arrival, UnreadInput input) {
        if (!channel.isOpen()) {
            input.release();
        } else if (channel instanceof TunnelChannel) {
            input.passTo(channel, new InputReturn(arrival));
        } else if (arrival.namespace().equals(NamespaceRouter.DEFAULT)) {
            first.serve(channel, channel.eventLoop(), arrival, input);
        } else {
            Connections local = added.get(arrival.namespace());
            if (local != null && local.isMember()) {
                local.serve(channel, channel.eventLoop(), arrival, input);
            } else {
                Tunnel tunnel = router.orElseThrow().relay(arrival.namespace(), RespProgram.NAME, Callers.of(channel));
                input.passTo(channel, new ConnectionRelay(channel, arrival, new TunnelChannel(tunnel), ofNode, this));
            }
        }
    }

    void awaitWaiters(Grace grace) {
        first.awaitWaiters(grace);
        added.values().forEach(each -> each.awaitWaiters(grace));
    }

    void stop() {
        first.stop();
        added.values().forEach(Connections::stop);
        added.clear();
    }

    /** A further namespace of which this node has a replica. */
    private final class Added implements NamespaceFrontEnd {

        private final String name;
        private final Connections connections;
        private final String address;

        Added(String name, Connections connections, String address) {
            this.name = name;
            this.connections = connections;
            this.address = address;
        }

        @Override
        public void accept(Tunnel tunnel, KvCaller caller) {
            TunnelChannel channel = new TunnelChannel(tunnel);
            Callers.setRelayed(channel, caller);
            channel.pipeline().addLast(new RelayedClient(connections));
            threads.next().register(channel).addListener(registered -> {
                if (registered.isSuccess() && !tunnels.add(channel)) {
                    channel.close();
                }
            });
        }

        @Override
        public String address() {
            return address;
        }

        @Override
        public Optional<String> program() {
            return Optional.of(RespProgram.NAME);
        }

        @Override
        public OptionalInt openConnections() {
            return OptionalInt.of(connections.server().clients().size());
        }

        @Override
        public void kill() {
            added.remove(name, connections);
            connections.stop();
        }

        @Override
        public void close() {
            if (added.remove(name, connections)) {
                connections.drain();
            }
            connections.stop();
        }
    }
}
