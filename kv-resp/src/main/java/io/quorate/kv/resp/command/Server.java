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

/**
 * The state that the connections of a front end share: the client list and the settings of CONFIG
 * SET. Thread-safe.
 */
public final class Server {

    /** The Redis version that is reported. Clients use it to choose their commands. */
    static final String VERSION = "7.0.0";

    private final KvNode node;
    private final Map<Long, Client> clients = new ConcurrentSkipListMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final int connectionsMax;
    private volatile int clientsMax;
    private volatile int idleSecondsMax;

    public Server(KvNode node) {
        this(node, FrontEndLimits.DEFAULT.connectionsMax());
    }

    /** Creates the state of a front end to which the node grants {@code connectionsMax}. */
    public Server(KvNode node, int connectionsMax) {
        this.connectionsMax = connectionsMax;
        this.clientsMax = connectionsMax;
        this.node = node;
    }

    public KvNode node() {
        return node;
    }

    /** Registers a connection until it closes; returns empty if the connection limit is reached. */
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

    /** The highest value of {@link #clientsMax} that has an effect. */
    int connectionsMax() {
        return connectionsMax;
    }

    int clientsMax() {
        return clientsMax;
    }

    void clientsMax(int count) {
        clientsMax = count;
    }

    /** How long a connection may be idle; 0 for no limit. */
    public int idleSecondsMax() {
        return idleSecondsMax;
    }

    void idleSecondsMax(int seconds) {
        idleSecondsMax = seconds;
    }
}
