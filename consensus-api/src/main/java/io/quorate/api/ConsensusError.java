package io.quorate.api;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The reason why a request failed. Programs distinguish errors by their type, never by their text.
 *
 * <p>An error does not show whether the request took effect; the result that contains the error does: see
 * {@link ProposalResult}.
 */
public sealed interface ConsensusError {

    /** One sentence for operators, with the relevant values and, if there is one, a remedy. */
    String message();

    /** This error as an exception, for methods that have no result to return it in. */
    default ConsensusException asException() {
        return new ConsensusException(this, null);
    }

    /**
     * Another node leads, or no leader is known.
     *
     * @param leader the last leader that this node knows of; a hint that may be outdated
     */
    record NotLeader(Optional<Member> leader) implements ConsensusError {
        @Override
        public String message() {
            return leader.map(m -> "this node does not lead; node " + m.id() + " at " + m.address() + " is believed to")
                    .orElse("this node does not lead, and knows of no leader");
        }
    }

    /**
     * The leader cannot reach enough voters.
     *
     * @param reachable the number of reachable voters, including this node
     * @param needed the number of voters that a decision needs
     */
    record NoQuorum(int reachable, int needed) implements ConsensusError {
        @Override
        public String message() {
            return "no quorum: " + reachable + " of " + needed + " needed voters can be reached";
        }
    }

    /**
     * A bounded resource is full, so the request is refused: load shedding. A later retry may succeed.
     *
     * @param resource the full resource
     * @param limit its limit, in the resource's own unit
     */
    record Overloaded(String resource, long limit) implements ConsensusError {
        @Override
        public String message() {
            return "overloaded: " + resource + " is at its limit of " + limit + "; try again later";
        }
    }

    /**
     * The request did not complete in time.
     *
     * @param after the timeout that expired
     */
    record Timeout(Duration after) implements ConsensusError {
        @Override
        public String message() {
            return "timed out after " + after.toMillis() + " ms";
        }
    }

    /**
     * A command, payload or record exceeds a size limit. A retry cannot succeed.
     *
     * @param what the thing that is too large
     * @param bytes its size
     * @param limitBytes the largest size allowed
     */
    record TooLarge(String what, long bytes, long limitBytes) implements ConsensusError {
        @Override
        public String message() {
            return what + " of " + bytes + " bytes exceeds the limit of " + limitBytes + " bytes";
        }
    }

    /**
     * The node lost leadership, or stopped, before the outcome was known.
     *
     * @param reason what happened
     */
    record LeadershipLost(String reason) implements ConsensusError {
        @Override
        public String message() {
            return "leadership lost: " + reason;
        }
    }

    /**
     * Storage failed. The replica stops; a failed sync is never retried.
     *
     * @param detail what failed, and where
     */
    record StorageFailed(String detail) implements ConsensusError {
        @Override
        public String message() {
            return "storage failed: " + detail;
        }
    }

    /**
     * A disk has too little free space. The request had no effect, and can be retried once there is space.
     *
     * @param detail which disk is full, and what could not be written
     */
    record DiskFull(String detail) implements ConsensusError {
        @Override
        public String message() {
            return "disk full: " + detail;
        }
    }

    /**
     * Stored data is damaged. No file was modified or truncated.
     *
     * @param file the damaged file
     * @param offset the offset of the damage in the file
     * @param detail what is wrong there
     */
    record Corrupt(String file, long offset, String detail) implements ConsensusError {
        @Override
        public String message() {
            return "corrupt: " + file + " at offset " + offset + ": " + detail;
        }
    }

    /**
     * A directory, peer or message does not match this node, for example in its cluster, engine or format.
     *
     * @param what the property that differs
     * @param expected this node's value
     * @param actual the other value
     */
    record Mismatch(String what, String expected, String actual) implements ConsensusError {
        @Override
        public String message() {
            return String.format(Locale.ROOT, "wrong %s: expected '%s', found '%s'", what, expected, actual);
        }
    }

    /**
     * A node has lost stored data, including its votes and promises: its directory was emptied, or replaced by an older
     * copy. The replica stops, and votes again only once it is {@linkplain GroupAdmin#replace replaced}.
     *
     * @param node the node that lost its data
     * @param peer the peer that detected the loss
     * @param known the storage that the peer remembers
     * @param found the storage that the node has now
     */
    record Amnesia(NodeId node, NodeId peer, String known, String found) implements ConsensusError {
        @Override
        public String message() {
            return String.format(
                    Locale.ROOT,
                    "node %s has lost what it had stored: node %s knows it by %s, and it has %s;"
                            + " replace it, or remove it from the members, and add it with an empty directory"
                            + " under a number that was never used",
                    node,
                    peer,
                    known,
                    found);
        }
    }

    /**
     * The membership has changed since the version that a change was based on.
     *
     * @param expectedVersion the version that the change was based on
     * @param actualVersion the current version
     */
    record StaleMembership(long expectedVersion, long actualVersion) implements ConsensusError {
        @Override
        public String message() {
            return "membership is at version "
                    + actualVersion
                    + ", not "
                    + expectedVersion
                    + "; read it again and retry";
        }
    }

    /**
     * The engine does not support the request.
     *
     * @param engine the engine's name
     * @param capability the missing capability
     */
    record Unsupported(String engine, Capability capability) implements ConsensusError {
        @Override
        public String message() {
            return "engine '" + engine + "' does not offer " + capability;
        }
    }

    /**
     * The request is invalid.
     *
     * @param detail what is wrong with it
     */
    record Invalid(String detail) implements ConsensusError {
        @Override
        public String message() {
            return detail;
        }
    }

    /**
     * A command requires a version of the state machine that some members lack. It had no effect, and can be retried
     * once they are upgraded.
     *
     * @param members those that have a lower version, or have never announced theirs
     */
    record VersionLacking(int required, List<NodeId> members) implements ConsensusError {
        public VersionLacking {
            members = List.copyOf(members);
        }

        @Override
        public String message() {
            return "the command requires version "
                    + required
                    + " of the state machine, which the nodes "
                    + members
                    + " have not announced; start them with that version, or remove them";
        }
    }

    /**
     * The state machine threw an exception. The replica stops, since other replicas may have applied the same commands
     * successfully.
     *
     * @param position the first position of the batch that failed
     * @param detail the exception
     */
    record ApplyFailed(long position, String detail) implements ConsensusError {
        @Override
        public String message() {
            return "the state machine failed at position " + position + ": " + detail;
        }
    }

    /**
     * This replica's state differs from that of the majority, although both applied the same decisions. It serves no
     * client until it is rebuilt or {@linkplain GroupAdmin#replace replaced}.
     *
     * @param position the position at which the states were compared
     * @param own the digest of this replica's state
     * @param majority the digest of the state that a majority of the voters has
     */
    record Diverged(long position, Bytes own, Bytes majority) implements ConsensusError {
        @Override
        public String message() {
            return "this replica differs from the majority at position "
                    + position
                    + (own.isEmpty() ? "" : ": its state has digest " + own.toHex() + ", theirs " + majority.toHex())
                    + "; it serves nobody until it is rebuilt, or replaced with an empty folder";
        }
    }

    /**
     * An internal invariant of the engine does not hold, which indicates a bug. The replica stopped before it sent
     * anything that depends on the faulty step.
     *
     * @param detail the broken rule
     */
    record InvariantBroken(String detail) implements ConsensusError {
        @Override
        public String message() {
            return "invariant broken: " + detail;
        }
    }

    /** The engine has not been started yet, or is closed. */
    record Closed() implements ConsensusError {
        @Override
        public String message() {
            return "not running";
        }
    }
}
