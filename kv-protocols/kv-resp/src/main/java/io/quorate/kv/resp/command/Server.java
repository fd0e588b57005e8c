package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.blocking.Waiters;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.subscriber.Channels;
import io.quorate.kv.resp.tracking.Tracking;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The state that the connections of one namespace share: the clients, their subscriptions and blocking commands, and
 * the settings of CONFIG SET. Thread-safe.
 */
public final class Server {

    /** The Redis version in INFO. Clients use it to choose their commands. */
    static final String VERSION = "7.0.0";

    /**
     * The version in HELLO. redis-py and Jedis cache only if it is at least this, although tracking is older. Libraries
     * that choose commands by version read INFO.
     */
    static final String HELLO_VERSION = "7.4.0";

    private static final int PRIVILEGES_MAX = 1_024;

    private final KvNode node;
    private final AccessControl access;
    private final RequestMeter meter;
    private final Statistics statistics;

    /** The last privileges of each stored user, which its connections share. */
    private final Map<String, Privileges> privileges = new ConcurrentHashMap<>();

    private final Map<Long, Client> clients = new ConcurrentSkipListMap<>();
    private final AtomicLong lastId = new AtomicLong();
    private final Channels channels;
    private final Waiters waiters;
    private final Tracking tracking;
    private final Transfers transfers;
    private final Map<InertParameter, String> inertValues = new ConcurrentHashMap<>();
    private final AtomicLong peakMemory = new AtomicLong();
    private final int connectionsMax;
    private volatile long connectionsAtReset;
    private volatile long commandsAtReset;
    private volatile Mode mode = Mode.AUTO;
    private volatile int clientsMax;
    private volatile int idleSecondsMax;

    /** Creates the state of a front end for which the node allows {@code connectionsMax} connections. */
    public Server(
            KvNode node,
            int connectionsMax,
            Channels channels,
            Waiters waiters,
            Tracking tracking,
            Transfers transfers) {
        this.transfers = transfers;
        this.tracking = tracking;
        this.channels = channels;
        this.waiters = waiters;
        this.connectionsMax = connectionsMax;
        this.clientsMax = connectionsMax;
        this.node = node;
        this.access = AccessControl.of(node);
        this.meter = RequestMeter.of(node);
        this.statistics = new Statistics(meter);
        meter.setStoredKeys(new KeyCensus(node));
        meter.setCulpritFinder(Culprits::find);
    }

    AccessControl access() {
        return access;
    }

    Transfers transfers() {
        return transfers;
    }

    RequestMeter meter() {
        return meter;
    }

    public Statistics statistics() {
        return statistics;
    }

    Privileges privilegesOf(Rights rights) {
        Privileges known = privileges.get(rights.user());
        if (known != null && known.rights().equals(rights)) {
            return known;
        }
        Privileges prepared = new Privileges(rights);
        if (rights.isStored()) {
            if (privileges.size() >= PRIVILEGES_MAX) {
                privileges.clear();
            }
            privileges.put(rights.user(), prepared);
        }
        return prepared;
    }

    public KvNode node() {
        return node;
    }

    /** Registers a connection until it closes or leaves; returns empty if the connection limit is reached. */
    public synchronized Optional<Client> admit(Channel channel, Arrival arrival) {
        if (clients.size() >= clientsMax) {
            return Optional.empty();
        }
        Client client = new Client(this, lastId.incrementAndGet(), channel, arrival);
        clients.put(client.id(), client);
        client.stay().whenEnded().thenRun(() -> clients.remove(client.id()));
        client.stay().begin();
        return Optional.of(client);
    }

    public Collection<Client> clients() {
        return Collections.unmodifiableCollection(clients.values());
    }

    Optional<Client> client(long id) {
        return Optional.ofNullable(clients.get(id));
    }

    public Channels channels() {
        return channels;
    }

    public Waiters waiters() {
        return waiters;
    }

    public Tracking tracking() {
        return tracking;
    }

    /**
     * Completes once the cluster knows what these commands depend on of this node's subscribers and blocked clients.
     * That is nearly always at once.
     */
    CompletableFuture<?> whenSettledFor(Access access, List<Unit.Step> steps) {
        CompletableFuture<?> settled =
                access == Access.WRITE ? waiters.whenSettled(steps) : CompletableFuture.completedFuture(true);
        if (channels.counts().isChanging()
                && steps.stream()
                        .anyMatch(step -> !PubSubCommands.whenCountedFor(step.request(), channels.counts())
                                .isDone())) {
            return CompletableFuture.allOf(settled, channels.counts().whenStored());
        }
        return settled;
    }

    /** The values that CONFIG SET has stored for the parameters that have no effect. */
    Map<InertParameter, String> inertValues() {
        return inertValues;
    }

    /** Records the memory that is in use now, and returns the peak so far. */
    long peakMemory(long bytes) {
        return peakMemory.accumulateAndGet(bytes, Math::max);
    }

    long connectionsReceived() {
        return lastId.get() - connectionsAtReset;
    }

    long commandsProcessed() {
        return node.calls().sum() - commandsAtReset;
    }

    /** Restarts the counters of INFO. The node's metrics keep counting. */
    void resetStatistics() {
        connectionsAtReset = lastId.get();
        commandsAtReset = node.calls().sum();
        peakMemory.set(0);
        statistics.reset();
    }

    /** The node's limit of connections. Setting {@link #clientsMax} above it has no effect. */
    int connectionsMax() {
        return connectionsMax;
    }

    Mode mode() {
        return mode;
    }

    public void mode(Mode configured) {
        mode = configured;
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
