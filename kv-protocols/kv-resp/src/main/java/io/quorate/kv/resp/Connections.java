package io.quorate.kv.resp;

import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.LargeGate;
import io.quorate.kv.resp.blocking.Waiters;
import io.quorate.kv.resp.command.Arrival;
import io.quorate.kv.resp.command.Client;
import io.quorate.kv.resp.command.Server;
import io.quorate.kv.resp.command.Transfers;
import io.quorate.kv.resp.command.UnreadInput;
import io.quorate.kv.resp.enrolment.Enrolment;
import io.quorate.kv.resp.enrolment.EnrolmentEvents;
import io.quorate.kv.resp.event.EventConsumer;
import io.quorate.kv.resp.event.EventFeed;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.subscriber.Channels;
import io.quorate.kv.resp.subscriber.SubscriberCounts;
import io.quorate.kv.resp.subscriber.Subscriptions;
import io.quorate.kv.resp.tracking.Tracking;
import io.quorate.kv.resp.tracking.TrackingTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sets up the connections of one namespace, and passes the program's events to their event loops. Thread-safe. */
final class Connections {

    /** What the connections of one event loop share. */
    record Loop(Batchers batchers, Subscriptions subscriptions, TrackingTable tracked) {}

    private final KvNode node;
    private final ClientBudget budget;
    private final Memory memory;
    private final LargeGate gate;
    private final Server server;
    private final Map<EventExecutor, Loop> loops = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    private final Enrolment enrolment;

    /** Counts the clients that other nodes relay; empty for {@code default}, which has none. */
    private final Optional<ConnectionLimit.Port> relayed;

    private boolean isClosed;

    /** Serves a node that has no further namespaces. */
    Connections(KvNode node, ClientBudget budget, EventExecutor loopOfWaiters) {
        this(
                node,
                budget,
                loopOfWaiters,
                Memory.of(
                        budget.buffers(),
                        node.callLimits(),
                        () -> loopOfWaiters.ticker().nanoTime()),
                Transfers.NONE,
                Optional.empty());
    }

    /**
     * Starts listening for the program's events. Blocking commands run on the given event loop.
     *
     * @param relayed empty for {@code default}. Any other namespace has no timer while it is idle
     */
    Connections(
            KvNode node,
            ClientBudget budget,
            EventExecutor loopOfWaiters,
            Memory memory,
            Transfers transfers,
            Optional<ConnectionLimit.Port> relayed) {
        this.node = node;
        this.budget = budget;
        this.memory = memory;
        this.relayed = relayed;
        this.gate = new LargeGate(memory::hasRoomForLargeReply);

        Batchers batchers = Batchers.settling(node, loopOfWaiters, gate);
        this.enrolment = new Enrolment(node, loopOfWaiters, batchers);
        Waiters waiters = new Waiters(node, loopOfWaiters, batchers, enrolment);
        SubscriberCounts counts = new SubscriberCounts(enrolment);
        this.server = new Server(
                node,
                budget.limits().connectionsMax(),
                new Channels(budget, counts),
                waiters,
                new Tracking(budget.buffers().bytesMax() / 2),
                transfers);
        if (relayed.isPresent()) {
            listeners.add(node.listen(RespProgram.NAME, new EnrolmentEvents(enrolment)));
        }
        enrolment.start(List.of(counts, waiters), relayed.isPresent());
        listen(loopOfWaiters, waiters);
        listeners.add(node.listen(RespProgram.NAME, server.statistics()));
    }

    Server server() {
        return server;
    }

    /** Whether this node's replica takes new clients. */
    synchronized boolean isMember() {
        ServingState state = node.servingState();
        return !isClosed && state != ServingState.NOT_A_MEMBER && state != ServingState.STOPPED;
    }

    /** Serves a new connection of {@code default}. */
    void serve(Channel channel, EventExecutor executor) {
        serve(channel, executor, new Arrival(NamespaceRouter.DEFAULT, Arrival.Reason.SHARED_PORT), UnreadInput.NONE);
    }

    /** Serves a connection on an event loop, unless the limit of connections is reached. */
    void serve(Channel channel, EventExecutor executor, Arrival arrival, UnreadInput input) {
        Optional<Connection> connection = admit(channel, executor, arrival);
        connection.ifPresentOrElse(handler -> input.passTo(channel, handler), input::release);
    }

    private synchronized Optional<Connection> admit(Channel channel, EventExecutor executor, Arrival arrival) {
        if (isClosed) {
            channel.close();
            return Optional.empty();
        }
        Optional<Client> client = server.admit(channel, arrival);
        if (client.isEmpty() || !count(client.get())) {
            refuse(channel);
            return Optional.empty();
        }
        return Optional.of(
                new Connection(client.get(), loops.computeIfAbsent(executor, this::addLoop), budget, memory));
    }

    /**
     * Counts a client for a further namespace, if that has room. One of {@code default} may yet log in elsewhere, so
     * its {@link RequestReader} counts it.
     */
    private boolean count(Client client) {
        if (relayed.isEmpty()) {
            return true;
        } else if (AcceptedConnections.isSocket(client.channel())) {
            return AcceptedConnections.countFor(budget, client.channel());
        }
        Optional<ConnectionLimit.Permit> permit = relayed.get().accept(() -> {});
        permit.ifPresent(held -> client.stay().whenEnded().thenRun(held::release));
        return permit.filter(ConnectionLimit.Permit::admit).isPresent();
    }

    void refuse(Channel channel) {
        server.statistics().countRejectedConnection();
        ClientHandler.refuse(channel);
    }

    private Loop addLoop(EventExecutor executor) {
        Subscriptions subscriptions = server.channels().addLoop(executor);
        listen(executor, subscriptions);
        TrackingTable tracked = server.tracking().addLoop(executor);
        listen(executor, tracked);
        return new Loop(new Batchers(node, executor, gate), subscriptions, tracked);
    }

    private void listen(EventExecutor executor, EventConsumer consumer) {
        listeners.add(node.listen(
                RespProgram.NAME,
                new EventFeed(executor, consumer, budget.buffers().bytesMax() / 2)));
    }

    /** Closes the connections that hold up large commands by not reading. Call it every second. */
    void evictStalled() {
        memory.allLargeReplies().evictStalled();
    }

    /** Ends the clients after their accepted requests, and waits a bounded time for that. */
    void drain() {
        Grace grace = new Grace();
        List<Client> clients = closeToNewClients();
        clients.forEach(client -> client.channel().pipeline().fireUserEventTriggered(new Connection.Drain(server)));
        clients.forEach(client -> grace.await(client.stay().whenEnded()));
        awaitWaiters(grace);
    }

    private synchronized List<Client> closeToNewClients() {
        isClosed = true;
        return List.copyOf(server.clients());
    }

    void awaitWaiters(Grace grace) {
        grace.await(server.waiters().whenIdle());
    }

    /** Cuts the clients, and ends all listeners and timers. */
    void stop() {
        closeToNewClients().forEach(client -> client.channel().close());
        listeners.forEach(Runnable::run);
        listeners.clear();
        enrolment.stop();
        server.waiters().stop();
    }
}
