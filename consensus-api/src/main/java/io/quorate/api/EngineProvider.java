package io.quorate.api;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates engines of one kind. */
public interface EngineProvider extends Provider {

    /** All capabilities that this provider's engines can have. Settings may turn some of them off. */
    Set<Capability> capabilities();

    /** The version of this engine's messages: nodes of different versions refuse each other in the handshake. */
    int protocolVersion();

    /**
     * Finds settings that do not suit a group with these initial members, in addition to {@link #problems(Settings)}.
     */
    default List<SettingProblem> problems(Settings settings, Membership members) {
        return List.of();
    }

    /**
     * Creates an engine without starting it. Does not access files or the network.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if settings or members are inconsistent
     */
    ConsensusEngine create(EngineContext context);

    /**
     * Creates the storage content of a new group that begins with an existing state. Every member must store this
     * content and the same state before any member starts: members that start empty could decide the same positions
     * again.
     *
     * @param position the position of the state; the first decision comes after it
     * @param members the members the group begins with
     * @param settings the provider's own settings, as the engine will have them
     * @throws ConsensusException with {@link ConsensusError.Unsupported} if these engines do not support this,
     *     {@link ConsensusError.Invalid} if settings or members are inconsistent
     */
    default Beginning beginning(long position, Membership members, Settings settings) {
        throw new ConsensusError.Unsupported(name(), Capability.SNAPSHOT).asException();
    }

    /**
     * The keys of the settings that must be equal on all nodes. When a running group switches to this engine, their
     * values are fixed until the next switch. If one of them is {@code quorum}, it must use the notation of
     * {@code QuorumRule}; otherwise majority quorums are assumed.
     */
    default Set<String> groupSettings() {
        return Set.of();
    }

    /**
     * Describes a log record of this kind of engine, for tools.
     *
     * @throws IllegalArgumentException if the bytes are not such a record
     */
    default RecordSummary describe(Bytes record) {
        return new RecordSummary("record", 0, 0, 0);
    }

    /** The format of this engine's log records. Without a format, a damaged log cannot be repaired. */
    default Optional<LogFormat> logFormat() {
        return Optional.empty();
    }
}
