package io.quorate.api;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes engines of one kind. */
public interface EngineProvider extends Provider {

    /** The capabilities of its engines, with settings that allow them. */
    Set<Capability> capabilities();

    /**
     * The version of this engine's messages: nodes of different versions refuse each other in the
     * handshake.
     */
    int protocolVersion();

    /**
     * The problems of settings for a group that begins with these members, beyond {@link
     * #problems(Settings)}.
     */
    default List<SettingProblem> problems(Settings settings, Membership members) {
        return List.of();
    }

    /**
     * Makes an engine, not yet running. Touches no file and no network.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if settings or members make no
     *     sense together
     */
    ConsensusEngine create(EngineContext context);

    /**
     * Creates the storage content of a new group that begins with an existing state. All members
     * must get it, with the same state, before any of them is started: members that begin empty
     * could decide the same positions again.
     *
     * @param position the position of the state; the first decision comes after it
     * @param members the members the group begins with
     * @param settings the provider's own settings, as the engine will have them
     * @throws ConsensusException with {@link ConsensusError.Unsupported} if these engines do not
     *     support this, {@link ConsensusError.Invalid} if settings or members make no sense
     *     together
     */
    default Beginning beginning(long position, Membership members, Settings settings) {
        throw new ConsensusError.Unsupported(name(), Capability.SNAPSHOT).asException();
    }

    /**
     * The keys of the settings that must be the same on all nodes. When a running group changes to
     * this engine, it fixes their values until its next change. A setting {@code quorum} among them
     * has the notation of {@link QuorumRule}; without it a majority is assumed.
     */
    default Set<String> groupSettings() {
        return Set.of();
    }

    /**
     * Describes a record that its engines wrote.
     *
     * @throws IllegalArgumentException if they wrote no such record
     */
    default RecordSummary describe(Bytes record) {
        return new RecordSummary("record", 0, 0, 0);
    }

    /** The format of its engines' records. Without one, a damaged log is not repaired. */
    default Optional<LogFormat> logFormat() {
        return Optional.empty();
    }
}
