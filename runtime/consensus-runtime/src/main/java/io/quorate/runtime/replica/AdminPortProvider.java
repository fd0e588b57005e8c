package io.quorate.runtime.replica;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNode;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import java.nio.file.Path;
import java.util.List;

/**
 * What the module {@code consensus-admin} adds: the ports that {@link ReplicaBuilder#admin} and
 * {@link ReplicaBuilder#clientPort} open, each by a provider of its own. Internal.
 *
 * @hidden
 */
public interface AdminPortProvider extends Provider {

    /** The name of the admin port's provider. */
    String ADMIN = "admin";

    /** The name of the client port's provider. */
    String CLIENT = "client";

    /**
     * Finds a provider.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the module is missing
     */
    static AdminPortProvider named(String name) {
        return Providers.services(AdminPortProvider.class)
                .filter(provider -> provider.name().equals(name))
                .findFirst()
                .orElseThrow(
                        new ConsensusError.Invalid("the "
                                + name
                                + " port needs the module io.quorate:consensus-admin; add it to the class path")
                                ::asException);
    }

    /** Finds contradictions, and access that is more open than it looks. Reads no file. */
    List<SettingProblem> problems(Plan plan);

    /** Finds the files of a plan without {@link #problems(Plan)} that cannot be used. Keeps nothing open. */
    List<SettingProblem> fileProblems(Plan plan);

    /**
     * Starts to listen. Until the port is given something to serve, it answers that the node is starting.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the address, a setting or a file cannot be
     *     used; nothing is open then
     */
    Port open(Plan plan);

    /**
     * A port, and the node that it belongs to. Internal.
     *
     * @param transport the name of the node's transport
     * @param storage the name of its storage
     * @hidden
     */
    record Plan(
            NodeId self,
            String address,
            Settings settings,
            String transport,
            String storage,
            Path folder,
            int commandBytesMax) {}

    /**
     * An open port. Internal.
     *
     * @hidden
     */
    interface Port extends AutoCloseable {

        /** Serves a replica on its own. */
        void serve(Replica replica);

        /** Serves the groups of a node, which has opened none yet. */
        void serve(ReplicaNode node);

        /** Tells the port that its node has opened a group. */
        void onOpened(Replica replica);

        /** Does nothing the second time. */
        @Override
        void close();
    }
}
