package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvNode;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/** What the connections of a front end share. Thread-safe. */
public final class Server {

    /** The version of the command set, by which clients choose what they send. */
    static final String VERSION = "7.0.0";

    private final KvNode node;
    private final Map<Long, Client> clients = new ConcurrentSkipListMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private volatile int clientsMax = FrontEndLimits.DEFAULT.connectionsMax();
    private volatile int idleSecondsMax;

    public Server(KvNode node) {
        this.node = node;
    }

    public KvNode node() {
        return node;
    }

    /** Lists a connection until it ends; empty if there are too many. */
    public synchronized Optional<Client> admit(Channel channel) {
        if (clients.size() >= clientsMax) {
            return Optional.empty();
        }
        Client client = new Client(this, lastId.incrementAndGet(), channel);
        clients.put(client.id(), client);
        channel.closeFuture().addListener(closed -> clients.remove(client.id()));
        return Optional.of(client);
    }

    public Collection<Client> clients() {
        return Collections.unmodifiableCollection(clients.values());
    }

    long admitted() {
        return lastId.get();
    }

    int clientsMax() {
        return clientsMax;
    }

    void clientsMax(int count) {
        clientsMax = count;
    }

    /** How long a connection may be idle; 0 for ever. */
    public int idleSecondsMax() {
        return idleSecondsMax;
    }

    void idleSecondsMax(int seconds) {
        idleSecondsMax = seconds;
    }
}
