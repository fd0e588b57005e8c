/**
 * The contract of Quorate: what applications call, and what engines, transports and storages implement. Begin at the
 * part that is yours.
 *
 * <h2>For an application</h2>
 *
 * <p>Begin at {@link Replica}, and at {@link TypedStateMachine} for your state.
 *
 * <ul>
 *   <li>Running replicas: {@link ReplicaBuilder} starts one, and {@link TypedReplica} gives it the application's types.
 *       A {@link ReplicaNode} hosts many groups. An {@link Election} elects one instance of an application.
 *   <li>Writing a state machine: {@link TypedStateMachine} and {@link Codec} for a state in memory,
 *       {@link TransactionalStateMachine} and a {@link TransactionalStore} for one on disk. {@link StateMachine} and
 *       {@link DurableStateMachine} work on plain {@link Bytes}. {@link VersionedStateMachine} adds the time and timers
 *       of a {@link GroupContext}, and {@link CanonicalState} a form in which replicas can be compared. Remote callers
 *       ask for a {@link NamedQuery}; on plain bytes, their commands need a {@link CommandCheck}.
 *   <li>Snapshots: {@link StateSnapshot}, or as files a {@link FileSnapshot} or a {@link Checkpoint}. With
 *       {@link BackgroundSave}, commands go on while a state in memory is saved.
 *   <li>Requests and their outcomes: {@link ProposalResult}, {@link ReadMode}, {@link ReadResult},
 *       {@link SubmitLimits}. {@link ConsensusError} has the reasons and the texts of failures.
 *   <li>Positions and the feed: a result comes {@link Positioned}, with a {@link Position} that a read can wait for. A
 *       {@link FeedSource} has a feed of {@link FeedEvent}s, which a reader follows from a {@link FeedPlace}, unless it
 *       gets a {@link PlaceGoneException}. A {@link FeedFollower} does that for a {@link FeedHandler}, with the retries
 *       of {@code RetryingFollower}, and a {@link FeedStatus} shows the readers.
 *   <li>Operating a group: {@link GroupAdmin}, {@link Membership}, {@link FoundingRule}. Watching it:
 *       {@link EngineStatus}, {@link EngineEvent}, {@link NodeStatus}, {@link ReplacementStatus}, {@link BackupStatus},
 *       {@link OperationProgress}, {@link Concern}. Changing its transport: {@link TransportChange},
 *       {@link TransportChangeStatus}.
 *   <li>Comparing engines on your state machine: {@link BenchmarkWorkload}.
 * </ul>
 *
 * <h2>For the author of an engine</h2>
 *
 * <p>An {@link EngineProvider} creates a {@link ConsensusEngine} from an {@link EngineContext}, and names each
 * {@link Capability}. {@link LogFormat} describes its records for repairs. With the module {@code consensus-host}, you
 * write only a deterministic core.
 *
 * <h2>For the author of a transport</h2>
 *
 * <p>A {@link TransportProvider} creates a {@link Transport}, which moves each {@link Envelope} on a {@link Channel}. A
 * node identifies itself by a {@link Handshake}, and its certificate by a {@link CertificateIdentity}. A
 * {@link NameService} finds its peers.
 *
 * <h2>For the author of a storage</h2>
 *
 * <p>A {@link StorageProvider} opens a {@link Storage}, with a {@link ReplicaLog} and a {@link SnapshotStore} for each
 * group.
 *
 * <h2>For everybody</h2>
 *
 * <p>Each part is a {@link Provider}, by whose name it is found, and declares each {@link Setting}. The module
 * {@code consensus-runtime} implements replicas, nodes and elections. The subpackage {@code internal} is for Quorate's
 * own modules.
 *
 * <p>The terms are independent of any protocol. A <em>position</em> is an index in a group's sequence of decisions
 * (Raft's log index, a Paxos slot). An <em>epoch</em> numbers a period of leadership (Raft's term, a Paxos ballot).
 * <em>Decided</em> (committed, chosen) means that no failure within the engine's fault model can undo it. Nothing here
 * assumes contiguous replication, a majority, or that there is a leader at all.
 */
@NullMarked
package io.quorate.api;

import org.jspecify.annotations.NullMarked;
