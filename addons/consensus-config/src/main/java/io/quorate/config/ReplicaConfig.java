package io.quorate.config;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.DurableFiles;
import io.quorate.config.application.ReplicaBuilders;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.application.ReplicaSchema;
import io.quorate.config.reader.ConfigError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The config of one member of an application's group, checked and ready to start:
 *
 * <pre>{@code
 * Replica replica = ReplicaConfig.load(Path.of("shop.toml")).replica(shop).start();
 * }</pre>
 *
 * <p>All members can share one file. The key {@code node} says which of them this process is, usually through the
 * variable {@code QUORATE_NODE} or the system property {@code quorate.node}. The manual's page on the config file lists
 * all keys. Immutable.
 */
public final class ReplicaConfig {

    private static final Logger LOG = LoggerFactory.getLogger(ReplicaConfig.class);

    private final ReplicaBuilders builders;

    private ReplicaConfig(ReplicaBuilders builders) {
        this.builders = builders;
    }

    /**
     * Reads a TOML file, and checks it with the certificates and users that it names. Later sources override earlier
     * ones: the file, the variables that begin with {@code QUORATE_}, the system properties that begin with
     * {@code quorate.}, and {@code overrides}. Settings that work but deserve a look are logged as warnings. Nothing is
     * written or opened.
     *
     * @param overrides each as {@code key=value}, such as {@code node=2}
     * @throws ConsensusException with {@link ConsensusError.Invalid} that lists all mistakes, each with its place
     */
    public static ReplicaConfig load(Path file, String... overrides) {
        ReplicaReading reading = new ReplicaReading(ProcessSources.read(new ReplicaSchema(), file, overrides));
        Optional<ReplicaBuilders> builders = reading.checkOwnNode();
        ConfigError.refuse(reading.mistakes());
        for (String warning : reading.warnings()) {
            LOG.warn("{}: {}", file, warning);
        }
        return new ReplicaConfig(builders.orElseThrow());
    }

    /** The ID of this member. */
    public NodeId self() {
        return builders.self();
    }

    /**
     * The folder for the state machine's own files, such as its database, which this call creates if it is missing. It
     * is {@code node-ID/state} in {@code server.data_dir}, and the replica never touches it.
     *
     * @throws ConsensusException with {@link ConsensusError.StorageFailed} if it cannot be created; or with
     *     {@link ConsensusError.Invalid} if the config sets {@code directory}, but no {@code server.data_dir} outside
     *     it
     */
    public Path stateFolder() {
        Path folder = builders.folders().state();
        try {
            DurableFiles.createDirectories(folder);
        } catch (IOException e) {
            throw new ConsensusException(new ConsensusError.StorageFailed(folder + " cannot be created: " + e), e);
        }
        return folder;
    }

    /** The folder of the log and the snapshots, which restores and recoveries take. Its files belong to the replica. */
    public Path replicaFolder() {
        return builders.folders().replica();
    }

    /** A builder with everything that the config sets. Add listeners if you need them, and start it. */
    public ReplicaBuilder replica(StateMachine stateMachine) {
        for (String key : builders.groupSettings()) {
            LOG.warn("{} has no effect on a single replica", key);
        }
        return builders.replica(stateMachine);
    }

    /**
     * As {@link #replica}, for a node with many groups. The members are its nodes.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the storage is not {@code wal}
     */
    public ReplicaNodeBuilder node() {
        ConfigError.refuse(builders.nodeMistakes());
        return builders.node();
    }
}
