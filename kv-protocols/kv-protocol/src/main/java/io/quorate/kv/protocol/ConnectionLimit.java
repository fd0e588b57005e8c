package io.quorate.kv.protocol;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the client connections of a node, over all its ports. A connection counts from the moment at which it is
 * accepted, since it holds a file descriptor from then on. Thread-safe.
 *
 * <p>Each port has a reserve that the others cannot take, so clients that leak connections of one protocol do not lock
 * out the rest. Beyond the limit, a port keeps a few <i>surplus</i> connections open, to send their clients an error
 * with the reason. A few more are <i>privileged</i>: they serve other nodes and operators, who must not be locked out
 * by clients.
 *
 * <p>On a node with further namespaces, each may hold only a multiple of the room that is still free. So busy ones get
 * equal parts, and a quiet one finds room. The last connections are kept in equal shares for all namespaces, however
 * many are busy.
 */
public final class ConnectionLimit {

    /** The maximum number of surplus connections on one port. */
    public static final int SURPLUS_MAX = 24;

    /** Above this number of surplus connections, each new connection closes the oldest surplus one. */
    private static final int SURPLUS_KEPT = 16;

    /** The maximum number of privileged connections of the node. */
    public static final int PRIVILEGED_MAX = 16;

    private static final int RESERVE_DIVISOR = 16;

    /** A namespace may hold this many times the connections that are still free. */
    private static final int SHARE_FACTOR = 4;

    /** The connections divided by this number are kept for the namespaces that hold few. */
    private static final int KEPT_DIVISOR = 8;

    private final int max;

    /** The limit of the node: this object, unless it is the view of a further namespace. */
    private final ConnectionLimit node;

    private final Map<String, ConnectionLimit> namespaces = new HashMap<>();
    private final List<Port> ports = new ArrayList<>();
    private final Set<Permit> privileged = new HashSet<>();
    private long refused;
    private IntSupplier namespaceCount = namespaces::size;

    /** The admitted connections of the ports that belong to further namespaces. */
    private int ofNamespacePorts;

    /** The connections of this view's namespace. Guarded by {@link #node}. */
    private int assigned;

    /** Creates a limit of {@code max} admitted connections. */
    public ConnectionLimit(int max) {
        this.max = max;
        this.node = this;
    }

    private ConnectionLimit(ConnectionLimit node) {
        this.max = node.max;
        this.node = node;
    }

    /** See {@link ClientBudget#ofNamespace}. */
    ConnectionLimit ofNamespace(String name) {
        synchronized (node) {
            return node.namespaces.computeIfAbsent(name, absent -> new ConnectionLimit(node));
        }
    }

    /**
     * Sets the source of the number of further namespaces. It must not block. Internal.
     *
     * @hidden
     */
    public synchronized void shareAmong(IntSupplier count) {
        namespaceCount = count;
    }

    /** Adds a port, which admits at most {@code portMax} connections. That of a further namespace has no reserve. */
    public synchronized Port addPort(int portMax) {
        if (node != this) {
            return node.new Port(portMax, this);
        }
        Port port = new Port(portMax, null);
        ports.add(port);
        return port;
    }

    public int max() {
        return max;
    }

    /** Whether any port has no room for another connection. */
    public synchronized boolean isReached() {
        return !ports.stream().allMatch(Port::hasRoom);
    }

    /** How many connections have arrived beyond the limit. */
    public synchronized long refused() {
        return refused;
    }

    /** The connections of one front end. */
    public final class Port {
        private final int portMax;

        /** The further namespace that all its connections belong to; null for a port of the node. */
        private final @Nullable ConnectionLimit owner;

        /** The connections that are open beyond the limit, oldest first. */
        private final Set<Permit> surplus = new LinkedHashSet<>();

        private int admitted;

        private Port(int portMax, @Nullable ConnectionLimit owner) {
            this.portMax = portMax;
            this.owner = owner;
        }

        /**
         * Counts a connection that was just accepted. Call it before accepting the next one.
         *
         * @param disconnect starts to close the connection
         * @return empty if the connection must be closed at once
         */
        public Optional<Permit> accept(Runnable disconnect) {
            Permit permit = new Permit(this, disconnect);
            Optional<Permit> oldest;
            synchronized (ConnectionLimit.this) {
                if (permit.admit()) {
                    return Optional.of(permit);
                }
                refused++;
                if (surplus.size() == SURPLUS_MAX) {
                    return Optional.empty();
                }
                surplus.add(permit);
                oldest = surplus.stream()
                        .limit(Math.max(0, surplus.size() - SURPLUS_KEPT))
                        .reduce((older, newer) -> newer);
            }
            oldest.ifPresent(displaced -> displaced.disconnect.run());
            return Optional.of(permit);
        }

        /** The number of this port's open connections that were admitted within the limit. */
        public int admitted() {
            synchronized (ConnectionLimit.this) {
                return admitted;
            }
        }

        private boolean hasRoom() {
            return room() > 0 && (owner == null || mayGrow(owner, room()));
        }

        private boolean mayGrow(ConnectionLimit view, long room) {
            int further = namespaceCount.getAsInt();
            // With default, and the namespace that is created next.
            int sharers = further + 2;
            int all = Math.min(max, portMax);
            int kept = Math.min(all / 2, Math.max(all / KEPT_DIVISOR, sharers));
            return further == 0
                    || view.assigned < Math.max(1, kept / sharers)
                    || (room > kept && view.assigned < SHARE_FACTOR * room);
        }

        private void count(int connections) {
            admitted += connections;
            ofNamespacePorts += owner == null ? 0 : connections;
        }

        private long room() {
            int taken = ofNamespacePorts;
            for (Port port : ports) {
                taken += port == this ? admitted : Math.max(port.admitted, max / RESERVE_DIVISOR);
            }
            return Math.min(portMax - admitted, max - taken);
        }
    }

    /**
     * One open connection, either admitted or surplus. A surplus connection has arrived beyond the limit, and is kept
     * open to send its client an error with the reason.
     */
    public final class Permit {
        private final Port port;
        private final Runnable disconnect;
        private volatile boolean admitted;
        private boolean released;

        /** The view of the namespace that the connection counts for; null while that is unknown. */
        private volatile @Nullable ConnectionLimit namespace;

        private Permit(Port port, Runnable disconnect) {
            this.port = port;
            this.disconnect = disconnect;
        }

        /** Returns whether the connection may be served. Admits a surplus connection if there is room by now. */
        public boolean admit() {
            if (admitted) {
                return true;
            }
            synchronized (ConnectionLimit.this) {
                if (!admitted && !released && port.hasRoom()) {
                    admitted = true;
                    port.count(1);
                    countFor(port.owner);
                    port.surplus.remove(this);
                    privileged.remove(this);
                }
                return admitted;
            }
        }

        /** As {@link #admit}, for another node or an operator, whose connection may exceed the limit. */
        public boolean admitPrivileged() {
            if (admit()) {
                return true;
            }
            synchronized (ConnectionLimit.this) {
                if (!released && privileged.size() < PRIVILEGED_MAX) {
                    privileged.add(this);
                    port.surplus.remove(this);
                }
                return privileged.contains(this);
            }
        }

        /** See {@link ClientBudget#admit}. A connection beyond the limit counts for no namespace. */
        boolean assignTo(ConnectionLimit view) {
            if (namespace == view) {
                return true;
            }
            synchronized (ConnectionLimit.this) {
                if (!admitted || released || namespace == view) {
                    return true;
                }
                // The connection itself has taken some of the room.
                if (!port.mayGrow(view, port.room() + 1)) {
                    refused++;
                    return false;
                }
                countFor(view);
                return true;
            }
        }

        private void countFor(@Nullable ConnectionLimit view) {
            ConnectionLimit former = namespace;
            if (former != null) {
                former.assigned--;
            }
            if (view != null) {
                view.assigned++;
            }
            namespace = view;
        }

        /** Starts to close the connection. */
        public void disconnect() {
            disconnect.run();
        }

        /** Stops counting the connection. Call it once its socket is closed. */
        public void release() {
            synchronized (ConnectionLimit.this) {
                if (admitted && !released) {
                    port.count(-1);
                }
                countFor(null);
                released = true;
                port.surplus.remove(this);
                privileged.remove(this);
            }
        }
    }
}
