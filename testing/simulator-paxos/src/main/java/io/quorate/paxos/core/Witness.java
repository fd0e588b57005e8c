package io.quorate.paxos.core;

import io.quorate.paxos.core.PaxosMessage.Accepted;
import io.quorate.paxos.core.PaxosMessage.Prepare;
import io.quorate.paxos.core.PaxosMessage.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Tracks what one run of a node writes, syncs and promises, for {@link PaxosInvariant}. */
final class Witness {

    private record Written(long lsn, Item item) {}

    private record Unsent(long lsn, long ballot) {}

    private final ArrayDeque<Written> waiting = new ArrayDeque<>();
    private final ArrayDeque<Unsent> unsent = new ArrayDeque<>();
    private final Set<Long> promises = new HashSet<>();
    private List<Item> written = new ArrayList<>();
    private List<Item> durable = new ArrayList<>();
    private long lastLsn;
    private long durableLsn;
    private long bound;

    void appended(List<Item> items, long lsn) {
        lastLsn = lsn;
        written.addAll(items);
        items.forEach(item -> waiting.addLast(new Written(lsn, item)));
    }

    /**
     * Records that the core sends {@code message}: immediately if {@code atOnce}, and otherwise as soon as all earlier
     * log records are durable.
     */
    void sent(PaxosMessage message, boolean atOnce) {
        long ballot = Ballot.NONE;
        if (message instanceof Promise promise) {
            ballot = promise.ballot();
            promises.add(ballot);
        } else if (message instanceof Prepare prepare) {
            ballot = prepare.ballot();
            promises.add(ballot);
        } else if (message instanceof Accepted accepted) {
            ballot = accepted.ballot();
        }
        if (atOnce || lastLsn <= durableLsn) {
            bound = Math.max(bound, ballot);
        } else {
            unsent.addLast(new Unsent(lastLsn, ballot));
        }
    }

    void durable(long lsn) {
        durableLsn = Math.max(durableLsn, lsn);
        while (!waiting.isEmpty() && waiting.getFirst().lsn() <= lsn) {
            durable.add(waiting.removeFirst().item());
        }
        while (!unsent.isEmpty() && unsent.getFirst().lsn() <= lsn) {
            bound = Math.max(bound, unsent.removeFirst().ballot());
        }
    }

    /**
     * The highest ballot that this node has promised in a message that has actually left it, and on which other nodes
     * may therefore rely.
     */
    long bound() {
        return bound;
    }

    /** Whether this node has promised the ballot, or campaigned with it, since its boot. */
    boolean promised(long ballot) {
        return promises.contains(ballot);
    }

    /** The values written since the last call. */
    List<Item> takeWritten() {
        List<Item> taken = written;
        written = new ArrayList<>();
        return taken;
    }

    /** The values that became durable since the last call. */
    List<Item> takeDurable() {
        List<Item> taken = durable;
        durable = new ArrayList<>();
        return taken;
    }
}
