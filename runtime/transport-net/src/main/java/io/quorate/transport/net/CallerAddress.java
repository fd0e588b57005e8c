package io.quorate.transport.net;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The IP address from which a peer calls. A peer that has moved is there before this node's lookups say so. Guarded by
 * its own monitor.
 *
 * <p>It counts only while that connection is open, and never for a process that has run beside another with the same
 * ID: it might be the copy, and lack what the real node has promised. Each of the two replaces the other's connection,
 * so they show themselves by calling in turns.
 */
final class CallerAddress {

    private static final int PROCESSES_MAX = 16;

    /** What a call tells. */
    enum News {
        NONE,
        /** The peer calls from another address than before. */
        MOVED,
        /** Two processes with the peer's ID run, of which at least one was not known to. */
        DOUBLE
    }

    /** For the latest processes that have called, whether each has run beside another. */
    private final Map<UUID, Boolean> isDouble = new LinkedHashMap<>(PROCESSES_MAX, 0.75f, true);

    private @Nullable UUID process;
    private @Nullable InetAddress address;
    private @Nullable InboundSession open;

    /** Records a connection that has passed the handshake. */
    synchronized News opened(InboundSession session, UUID caller, InetAddress from) {
        UUID before = process;
        boolean hasMoved = !from.equals(address);
        process = caller;
        address = from;
        open = session;
        Boolean wasDouble = isDouble.putIfAbsent(caller, false);
        if (isDouble.size() > PROCESSES_MAX) {
            isDouble.remove(isDouble.keySet().iterator().next());
        }
        if (wasDouble != null && before != null && !before.equals(caller)) {
            boolean wasKnown = wasDouble && isDouble.getOrDefault(before, false);
            isDouble.put(before, true);
            isDouble.put(caller, true);
            return wasKnown ? News.NONE : News.DOUBLE;
        }
        return hasMoved && find().isPresent() ? News.MOVED : News.NONE;
    }

    synchronized void closed(InboundSession session) {
        if (session.equals(open)) {
            open = null;
        }
    }

    /** The address; empty if the peer has no connection to this node, or runs twice. */
    synchronized Optional<InetAddress> find() {
        return open == null || isDouble.getOrDefault(process, true) ? Optional.empty() : Optional.ofNullable(address);
    }
}
