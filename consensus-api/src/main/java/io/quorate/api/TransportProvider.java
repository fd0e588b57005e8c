package io.quorate.api;

import java.util.List;
import java.util.Optional;

/** Creates transports of one kind. */
public interface TransportProvider extends Provider {

    /** Whether nodes in different processes can communicate over this transport. */
    boolean crossesProcesses();

    /**
     * Why {@code address} is not a valid node address for this transport; empty if it is valid. Checked before anything
     * starts.
     */
    default Optional<String> addressProblem(String address) {
        return Optional.empty();
    }

    /**
     * Finds files named in the settings that the node {@code self} cannot read or use, such as another node's
     * certificate, and libraries that are too old. Reads the files, but keeps nothing open.
     */
    default List<SettingProblem> fileProblems(Settings settings, ClusterId cluster, NodeId self) {
        return List.of();
    }

    /**
     * The certificates and authorities that the node {@code self} would use; empty if there are none, or if they have
     * {@link #fileProblems}.
     */
    default List<CertificateValidity> certificates(Settings settings, ClusterId cluster, NodeId self) {
        return List.of();
    }

    /**
     * Creates a transport without starting it.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the address or the settings are invalid
     */
    Transport create(TransportContext context);
}
