package io.quorate.kv.resp;

import io.netty.channel.Channel;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.LargeGate;
import io.quorate.kv.resp.blocking.Waiters;
import io.quorate.kv.resp.command.Server;
import io.quorate.kv.resp.enrolment.Enrolment;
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
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sets up new connections, and passes the program's events to their event loops. Thread-safe. */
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

    /** Starts listening for the program's events. Blocking commands run on the given event loop. */
    Connections(KvNode node, ClientBudget budget, EventExecutor loopOfWaiters) {
        this.node = node;
        this.budget = budget;
        this.memory =
                new Memory(
                        budget.buffers(),
                        node.callLimits(),
                        () -> loopOfWaiters.ticker().nanoTime());
        this.gate = new LargeGate(memory::hasRoomForLargeReply);

        Batchers batchers = Batchers.settling(node, loopOfWaiters, gate);
        Enrolment enrolment = new Enrolment(node, loopOfWaiters, batchers);
        Waiters waiters = new Waiters(node, loopOfWaiters, batchers, enrolment);
        SubscriberCounts counts = new SubscriberCounts(enrolment);
        this.server =
                new Server(
                        node,
                        budget.limits().connectionsMax(),
                        new Channels(budget, counts),
                        waiters,
                        new Tracking(budget.buffers().bytesMax() / 2));
        enrolment.start(List.of(counts, waiters));
        listen(loopOfWaiters, waiters);
        listeners.add(node.listen(RespProgram.NAME, server.statistics()));
    }

    Server server() {
        return server;
    }

    /** Serves a new connection on an event loop, unless the limit of connections is reached. */
    void serve(Channel channel, EventExecutor executor) {
        Loop loop = loops.computeIfAbsent(executor, this::addLoop);
        server.admit(channel)
                .ifPresentOrElse(
                        client ->
                                channel.pipeline()
                                        .addLast(
                                                new Connection(
                                                        client, loop, budget.limits(), memory)),
                        () -> Connection.refuse(channel, server));
    }

    private Loop addLoop(EventExecutor executor) {
        Subscriptions subscriptions = server.channels().addLoop(executor);
        listen(executor, subscriptions);
        TrackingTable tracked = server.tracking().addLoop(executor);
        listen(executor, tracked);
        return new Loop(new Batchers(node, executor, gate), subscriptions, tracked);
    }

    private void listen(EventExecutor executor, EventConsumer consumer) {
        listeners.add(
                node.listen(
                        RespProgram.NAME,
                        new EventFeed(executor, consumer, budget.buffers().bytesMax() / 2)));
    }

    /** Closes the connections that hold up large commands by not reading. Call it every second. */
    void evictStalled() {
        memory.largeReplies().evictStalled();
    }

    void stopListening() {
        listeners.forEach(Runnable::run);
    }
}
