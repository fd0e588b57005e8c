package io.quorate.server.digest;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.digest.DigestTally;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the {@link IntervalDigests} of this replica with those of its peers, position by position. A position is
 * settled once a majority of the voters has the same digest; if this replica's digest differs from it, this replica has
 * diverged. Used by one thread.
 */
public final class DivergenceCheck {
    private static final Logger LOG = LoggerFactory.getLogger(DivergenceCheck.class);

    /** The digests that the peers have reported. */
    public interface PeerDigests {
        Optional<Bytes> at(NodeId peer, long position);
    }

    private final NodeId self;
    private final Supplier<Membership> membership;
    private final Supplier<SortedMap<Long, Bytes>> own;
    private final PeerDigests peers;

    /** Positions up to this one are not compared again: they have a result, or were skipped. */
    private long settled;

    /** The position since which no majority of replicas has had the same digest; 0 if a majority agrees. */
    private volatile long splitSince;

    public DivergenceCheck(
            NodeId self, Supplier<Membership> membership, Supplier<SortedMap<Long, Bytes>> own, PeerDigests peers) {
        this.self = self;
        this.membership = membership;
        this.own = own;
        this.peers = peers;
    }

    /**
     * Compares this replica's digests with its peers' at the positions that have no result yet, and returns the first
     * position at which this replica has diverged.
     */
    public Optional<ConsensusError.Diverged> run() {
        for (Map.Entry<Long, Bytes> digest : own.get().tailMap(settled + 1).entrySet()) {
            Optional<ConsensusError.Diverged> diverged = compare(digest.getKey(), digest.getValue());
            if (diverged.isPresent()) {
                return diverged;
            }
        }
        return Optional.empty();
    }

    private Optional<ConsensusError.Diverged> compare(long position, Bytes mine) {
        Collection<NodeId> voters = membership.get().voters();
        Map<NodeId, Bytes> digests = new TreeMap<>();
        for (NodeId voter : voters) {
            (voter.equals(self) ? Optional.of(mine) : peers.at(voter, position))
                    .ifPresent(digest -> digests.put(voter, digest));
        }
        DigestTally<Bytes> tally = new DigestTally<>(voters.size(), List.copyOf(digests.values()));
        if (tally.majority().isPresent()) {
            settled = position;
            splitSince = 0;
        } else if (tally.isSplit()) {
            settled = position;
            splitSince = splitSince == 0 ? position : splitSince;
            LOG.error(
                    "the states of the replicas differ at position {}, and no majority agrees:{};"
                            + " compare them by hand",
                    position,
                    describe(digests));
        }
        return tally.majority()
                .filter(majority -> !majority.equals(mine))
                .map(majority -> new ConsensusError.Diverged(position, mine, majority));
    }

    /** The position since which no majority of replicas has had the same digest. Any thread may call this. */
    public OptionalLong splitSince() {
        long position = splitSince;
        return position == 0 ? OptionalLong.empty() : OptionalLong.of(position);
    }

    private static String describe(Map<NodeId, Bytes> digests) {
        return digests.entrySet().stream()
                .map(each -> " node " + each.getKey() + " " + each.getValue().toHex())
                .collect(Collectors.joining());
    }
}
