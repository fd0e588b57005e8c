package io.quorate.raft.core;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.testkit.sim.ClusterInvariant;
import io.quorate.testkit.sim.ClusterView;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The properties of figure 3 of the Raft paper, checked across all nodes of a world.
 *
 * <ul>
 *   <li>Election Safety: a term has one leader, whose votes were durable when it counted them.
 *   <li>Leader Append-Only: a leader never truncates its log.
 *   <li>Log Matching: an entry of one index and term is the same everywhere, and so is the one before it.
 *   <li>Leader Completeness: a leader has everything that was committed in earlier terms.
 *   <li>State Machine Safety: what is committed at an index is committed there for ever.
 *   <li>A node uses the newest configuration of its log (§6), and none that is not in its log.
 *   <li>A follower holds the entry at the leader's match index for it, and acknowledged it in the leader's term (§5.3).
 *   <li>A leader counts only replies to messages of its own term, since they confirm its reads.
 * </ul>
 *
 * <p>Only what a step changed is checked, except for a new leader.
 */
public final class RaftInvariant implements ClusterInvariant<RaftMessage> {

    private static final long SWEEP_STEPS = 1_000;

    private record Place(long index, long term) {}

    /** An entry's term, and the term of the leader that committed it. */
    private record Committed(long term, long inTerm) {}

    private record Content(int hash, long termBefore) {}

    private static final class Seen {
        private Object core = this;
        private long last;
        private long lastTerm;
        private long commit;
        private long ledTerm;
        private long termWithVote;
        private @Nullable Configuration used;
        private int configurations;
    }

    private final Map<Long, NodeId> leaders = new HashMap<>();
    private final Map<Place, Content> entries = new HashMap<>();
    private final Map<Long, Committed> committedEntries = new HashMap<>();
    private final TreeMap<Long, Bytes> configurations = new TreeMap<>();
    private final Map<NodeId, Seen> seen = new HashMap<>();

    /** For each node, the newest term in which no crash lets it vote anew. */
    private final Map<NodeId, Long> votedTerms = new HashMap<>();

    private long highestCommit;
    private long steps;

    @Override
    public void check(NodeId stepped, ClusterView<RaftMessage> cluster) {
        RaftNode core = node(stepped, cluster);
        if (core == null) {
            return;
        }
        Seen before = seen.computeIfAbsent(stepped, id -> new Seen());
        if (before.core != core) {
            before = new Seen();
            before.core = core;
            seen.put(stepped, before);
            checkEntries(core, core.log().baseIndex());
        }
        RaftLog log = core.log();
        boolean changed = before.last != log.lastIndex() || before.lastTerm != log.lastTerm();
        if (changed) {
            checkEntries(core, Math.min(before.last, log.lastIndex()) - 8);
        }
        boolean hasVoted = core.votedFor().isPresent() && core.terms().isDurable();
        votedTerms.merge(stepped, hasVoted ? core.term() : core.term() - 1, Math::max);
        before.termWithVote = core.votedFor().isPresent() ? core.term() : 0;
        checkLeader(stepped, core, before, cluster);
        checkMatches(core, cluster);
        checkReplies(core, cluster);
        checkCommitted(core, before.commit);
        Configuration used = core.configuration();
        if (changed || before.used != used || before.configurations != configurations.size()) {
            before.used = used;
            before.configurations = configurations.size();
            checkConfiguration(core);
        }
        steps++;
        if (steps % SWEEP_STEPS == 0) {
            checkEntries(core, log.baseIndex());
        }
        before.last = log.lastIndex();
        before.lastTerm = log.lastTerm();
        before.commit = core.commitIndex();
    }

    private static @Nullable RaftNode node(NodeId id, ClusterView<RaftMessage> cluster) {
        return cluster.core(id).map(core -> ((RaftCore) core).node()).orElse(null);
    }

    private void checkLeader(NodeId node, RaftNode core, Seen before, ClusterView<RaftMessage> cluster) {
        if (!(core.role() instanceof Leader)) {
            before.ledTerm = 0;
            return;
        }
        RaftLog log = core.log();
        if (before.ledTerm == core.term()) {
            if (log.lastIndex() < before.last) {
                throw broken("leader append-only: the leader of " + core.term() + " cut its log");
            }
            return;
        }
        before.ledTerm = core.term();
        NodeId other = leaders.putIfAbsent(core.term(), node);
        if (other != null && !other.equals(node)) {
            throw broken("election safety: nodes " + other + " and " + node + " lead " + core.term());
        }
        checkVotes(node, core, cluster);
        for (long index = log.baseIndex() + 1; index <= highestCommit; index++) {
            Committed committed = committedAt(index);
            boolean has = index <= log.lastIndex() && log.term(index) == committed.term();
            if (!has && committed.inTerm() < core.term()) {
                throw broken("leader completeness: the leader of "
                        + core.term()
                        + " has another entry at "
                        + index
                        + ", which was committed in term "
                        + committed.inTerm());
            }
        }
    }

    private void checkVotes(NodeId leader, RaftNode core, ClusterView<RaftMessage> cluster) {
        if (!core.configuration()
                .quorum()
                .isReachedBy(voter -> voter.equals(leader)
                        || votedTerms.getOrDefault(voter, 0L) >= core.term()
                        || hasDiedAfterVoting(voter, core.term(), cluster))) {
            throw broken(
                    "election safety: node " + leader + " leads " + core.term() + " by votes that are not durable");
        }
    }

    /**
     * The host sends a vote once it is synced, and may die before it tells the core of the sync. Only the node's next
     * life shows whether the vote was durable.
     */
    private boolean hasDiedAfterVoting(NodeId voter, long term, ClusterView<RaftMessage> cluster) {
        Seen last = seen.get(voter);
        return last != null && last.termWithVote == term && last.core != node(voter, cluster);
    }

    /**
     * Checks the leader's match indexes. With three or more nodes, the one with the highest ID is exempt: the simulator
     * may flip a bit on its disk, which may make it drop the end of its log as a torn write.
     */
    private static void checkMatches(RaftNode core, ClusterView<RaftMessage> cluster) {
        if (!(core.role() instanceof Leader leader)) {
            return;
        }
        int intact = cluster.nodes() > 2 ? cluster.nodes() - 1 : cluster.nodes();
        for (int i = 1; i <= intact; i++) {
            NodeId id = NodeId.of(i);
            long match = leader.replication().matchIndex(id);
            RaftNode peer = node(id, cluster);
            if (match == 0 || peer == null || peer.term() > core.term()) {
                continue;
            }
            if (peer.term() < core.term() || !isSame(core.log(), peer.log(), match)) {
                throw broken("the leader of "
                        + core.term()
                        + " counts entry "
                        + match
                        + " on node "
                        + id
                        + ", which has not confirmed it");
            }
        }
    }

    private static void checkReplies(RaftNode core, ClusterView<RaftMessage> cluster) {
        if (!(core.role() instanceof Leader leader)) {
            return;
        }
        for (int i = 1; i <= cluster.nodes(); i++) {
            if (leader.replication().ackedSequence(NodeId.of(i))
                    >= leader.replication().nextSequence()) {
                throw broken("the leader of "
                        + core.term()
                        + " counts a reply of node "
                        + i
                        + " to a message that it has not sent");
            }
        }
    }

    private static boolean isSame(RaftLog log, RaftLog other, long index) {
        if (index > other.lastIndex()) {
            return false;
        }
        boolean compacted = index < Math.max(log.baseIndex(), other.baseIndex());
        return compacted || log.term(index) == other.term(index);
    }

    private void checkCommitted(RaftNode core, long before) {
        RaftLog log = core.log();
        long from = Math.max(before, log.baseIndex()) + 1;
        for (long index = from; index <= core.commitIndex(); index++) {
            long term = log.term(index);
            Committed first = committedEntries.putIfAbsent(index, new Committed(term, core.term()));
            if (first != null && first.term() != term) {
                throw broken("state machine safety: entry " + index + " of terms " + first + " and " + term);
            }
            highestCommit = Math.max(highestCommit, index);
            Entry entry = log.cached(index);
            if (entry != null && entry.kind() == Entry.Kind.CONFIGURATION) {
                configurations.put(index, entry.command());
            }
        }
    }

    private void checkConfiguration(RaftNode core) {
        Configuration used = core.configuration();
        checkIsInLog(used, core.log());
        Map.Entry<Long, Bytes> known = configurations.floorEntry(core.log().lastIndex());
        if (known == null || !holds(core.log(), known.getKey())) {
            return;
        }
        if (used.index() < known.getKey()) {
            throw broken("the configuration of " + used.index() + " is used, and the log has another");
        }
        if (used.index() == known.getKey() && !used.encode().equals(known.getValue())) {
            throw broken("the configuration of " + used.index() + " is another than was committed");
        }
    }

    private static void checkIsInLog(Configuration used, RaftLog log) {
        long index = used.index();
        if (index <= log.baseIndex()) {
            return;
        }
        Entry entry = index <= log.lastIndex() ? log.cached(index) : null;
        boolean cut = index > log.lastIndex();
        if (cut || (entry != null && !entry.command().equals(used.encode()))) {
            throw broken("the configuration of " + index + " is used, but is no longer in the log");
        }
    }

    /** Whether a log has the entry that was committed at {@code index}. */
    private boolean holds(RaftLog log, long index) {
        return index <= log.baseIndex() || log.term(index) == committedAt(index).term();
    }

    private Committed committedAt(long index) {
        return Objects.requireNonNull(committedEntries.get(index));
    }

    private void checkEntries(RaftNode core, long after) {
        RaftLog log = core.log();
        for (long index = Math.max(after, log.baseIndex()) + 1; index <= log.lastIndex(); index++) {
            Entry entry = log.cached(index);
            if (entry == null) {
                continue;
            }
            Content content = new Content(entry.encoded().hashCode(), log.term(index - 1));
            Content known = entries.putIfAbsent(new Place(index, entry.term()), content);
            if (known != null && !known.equals(content)) {
                throw broken("log matching: entry " + index + " of term " + entry.term() + " differs");
            }
        }
    }

    /** The exception for a broken rule. Callers build the text only then, since the checks run after every step. */
    private static IllegalStateException broken(String rule) {
        return new IllegalStateException(rule);
    }
}
