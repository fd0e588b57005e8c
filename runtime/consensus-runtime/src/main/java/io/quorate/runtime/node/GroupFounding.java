package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.runtime.host.UnfinishedCalls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores a founder's replica of a group. */
final class GroupFounding {

    private static final Logger LOG = LoggerFactory.getLogger(GroupFounding.class);

    private GroupFounding() {}

    /**
     * Stores the replica, without waiting until that is durable. If it is stored already, only the settings of its
     * first engine may change.
     *
     * @param applied the position of its state machine
     */
    static void store(int group, Founding founding, long applied, SharedParts node) {
        UnfinishedCalls.requireNone(node.storage().storage(), group);
        StoredReplica stored = node.catalog().contents().get(group);
        if (stored == null) {
            storeNew(group, founding, applied, node);
        } else if (GroupRestore.hashOf(stored.founding())
                != Lineage.hashOf(founding.members(), stored.founding().engine())) {
            throw invalid("this node stores a group "
                    + group
                    + " that began with other members; open it, or destroy it first");
        } else if (!founding.engine().equals(stored.founding().engine())) {
            warnIfUnnamed(stored, founding.engine(), node);
        } else if (!founding.settings().isEmpty()) {
            node.catalog().update(group, replica -> replica.withSettings(founding.settings()));
        }
    }

    private static void warnIfUnnamed(StoredReplica stored, String named, SharedParts node) {
        if (!stored.enginesByLog().containsValue(named)) {
            LOG.warn(
                    "node {} opens group {} with the engine that its data name, and not with {}; only admin().changeEngine changes a group's engine",
                    node.self(),
                    stored.group(),
                    named);
        }
    }

    private static void storeNew(int group, Founding founding, long applied, SharedParts node) {
        node.peers().requireKnownAddresses(founding.members());
        if (applied != 0) {
            throw invalid("group "
                    + group
                    + " is new, but its state machine is at position "
                    + applied
                    + "; give each group an empty one of its own");
        }

        Lineage lineage = node.catalog().nextLineage(group, GroupRestore.foundersOf(group, founding, node));
        node.catalog().add(group, lineage, false, 0, founding);
    }

    private static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }
}
