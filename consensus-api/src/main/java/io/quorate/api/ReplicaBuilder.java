package io.quorate.api;

import java.time.Duration;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Configures and starts a {@link Replica}. Everything except the arguments of {@link Replica#builder} has a default:
 * the only engine and the only transport on the class path, and the storage {@code wal}.
 */
public abstract class ReplicaBuilder {

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected ReplicaBuilder() {}

    /** Sets the cluster's name, {@code quorate} by default. Nodes of different clusters refuse each other. */
    public abstract ReplicaBuilder cluster(String name);

    /**
     * Sets when replicas without data bootstrap a new group: by default once {@linkplain FoundingRule#ALL all voters}
     * are up.
     */
    public abstract ReplicaBuilder founding(FoundingRule rule);

    /** Selects the consensus engine, with its default settings. */
    public abstract ReplicaBuilder engine(String name);

    /**
     * Selects the consensus engine of a new group. The replica of an existing group runs the engine that its data or
     * its peers name. The settings apply whenever it runs the engine named here; those that are not given keep their
     * defaults.
     */
    public abstract ReplicaBuilder engine(String name, Map<String, String> settings);

    /** Sets a factory that creates the selected engine, in place of calling its provider directly. */
    public abstract ReplicaBuilder engineFactory(EngineFactory engineFactory);

    /** Selects the transport between the replicas, with its default settings. */
    public abstract ReplicaBuilder transport(String name);

    /** Selects the transport. Settings that are not given keep their defaults. */
    public abstract ReplicaBuilder transport(String name, Map<String, String> settings);

    /**
     * Starts this replica at a step of a change from the selected transport to another one, or to other settings for
     * TLS. {@link Replica#transportChange} says when the next step is safe.
     */
    public abstract ReplicaBuilder transportChange(TransportChange change);

    /**
     * Sets what creates the selected transport, in place of its provider. Internal.
     *
     * @hidden
     */
    public abstract ReplicaBuilder transportFactory(BiFunction<TransportProvider, TransportContext, Transport> creator);

    /** Selects the storage for the engine's log and snapshots, with its default settings. */
    public abstract ReplicaBuilder storage(String name);

    /** Selects the storage. Settings that are not given keep their defaults. */
    public abstract ReplicaBuilder storage(String name, Map<String, String> settings);

    /** Sets the limits for commands and pending requests. */
    public abstract ReplicaBuilder limits(EngineLimits limits);

    /** Sets the limits for messages. The largest payload must be able to hold the largest command. */
    public abstract ReplicaBuilder limits(TransportLimits limits);

    /** Sets the timeout of {@link Replica#submit} and of reads, and the limits for idempotency keys. */
    public abstract ReplicaBuilder limits(SubmitLimits limits);

    /** Adds a listener, which receives all events, including those of the start. */
    public abstract ReplicaBuilder listener(EngineListener listener);

    /**
     * Sets the least time between two comparisons of the replicas' states that this replica begins by itself, 5 s by
     * default. With {@link Duration#ZERO}, it begins none. It still answers its peers, so give all replicas the same
     * value. {@link GroupAdmin#digest} works in any case.
     *
     * @throws IllegalArgumentException unless the interval is zero, or from 5 s to 10 years
     */
    public abstract ReplicaBuilder digestInterval(Duration interval);

    /** As {@link #admin(String, Map)}, with the default settings: for this machine only. */
    public abstract ReplicaBuilder admin(String address);

    /**
     * Opens a port for {@code quorate status} and {@code quorate cluster}, until the replica closes. Without this call
     * there is none. It needs the module {@code consensus-admin}.
     *
     * @param address where it listens, such as {@code 127.0.0.1:7200}
     * @param settings its TLS files, users and page, as the manual's guide to the admin port lists them
     */
    public abstract ReplicaBuilder admin(String address, Map<String, String> settings);

    /** As {@link #clientPort(String, Map)}, with the default settings: for this machine only. */
    public abstract ReplicaBuilder clientPort(String address);

    /**
     * Opens a port at which other processes submit commands, run {@linkplain NamedQuery queries} and follow the feed,
     * until the replica closes. Without this call there is none. It needs the module {@code consensus-admin}, and a
     * typed state machine or a {@link CommandCheck}.
     *
     * @param address where it listens, such as {@code 127.0.0.1:7300}
     * @param settings its TLS files, users and limits, as the manual's guide to the client port lists them
     */
    public abstract ReplicaBuilder clientPort(String address, Map<String, String> settings);

    /**
     * Keeps encrypted snapshots and all commands in a folder or an object store, from which the state at any second can
     * be restored. Give all replicas the same settings. A store that fails holds up no command; it becomes a
     * {@link Concern}. It needs the module {@code consensus-backup}, and for S3 {@code backup-s3}.
     *
     * @param settings at least {@code folder} or {@code url}, and {@code recipients}, as the manual's page on backups
     *     lists them
     */
    public abstract ReplicaBuilder backups(Map<String, String> settings);

    /**
     * Creates the parts and starts them. If one cannot be created or started, those already opened are closed.
     *
     * <p>A damaged log or snapshot is repaired first, unless the storage's setting {@code repair} is off. If that needs
     * data from peers, this method blocks until one supplies them, or the thread is interrupted.
     *
     * <p>A replica without data waits up to 10 s for the peers that are up to say what they know of it. If it is being
     * {@linkplain GroupAdmin#replace replaced}, this method blocks until it has the leader's snapshot, which takes the
     * place of an outdated or damaged folder.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if a name, a setting or an address is wrong,
     *     before anything is opened; otherwise with the error of the part that failed
     */
    public abstract Replica start();
}
