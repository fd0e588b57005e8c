/**
 * Replicates an application's state machine, and defines the contracts between an engine, a
 * transport, a storage and a state machine.
 *
 * <p>An application begins at {@link Replica}:
 *
 * <ul>
 *   <li>Running replicas: {@link ReplicaBuilder} starts one, and {@link TypedReplica} gives it the
 *       application's types. A {@link ReplicaNode} hosts many groups. An {@link Election} elects
 *       one instance of an application.
 *   <li>Writing a state machine: {@link TypedStateMachine} and {@link Codec} for a state in memory,
 *       {@link TransactionalStateMachine} and a {@link TransactionalStore} for one on disk. {@link
 *       StateMachine} and {@link DurableStateMachine} work on plain {@link Bytes}. {@link
 *       VersionedStateMachine} adds the time and timers of a {@link GroupContext}, and {@link
 *       CanonicalState} a form in which replicas can be compared. Remote callers ask for a {@link
 *       NamedQuery}; on plain bytes, their commands need a {@link CommandCheck}.
 *   <li>Snapshots: {@link StateSnapshot}, or as files a {@link FileSnapshot} or a {@link
 *       Checkpoint}. {@code SavedCounter} says how far a counter skips after a restore. With {@link
 *       BackgroundSave}, commands go on while a state in memory is saved.
 *   <li>Requests and their outcomes: {@link ProposalResult}, {@link ReadMode}, {@link ReadResult},
 *       {@link SubmitLimits}. {@link ConsensusError} has the reasons and the texts of failures.
 *   <li>Positions and the feed: a result comes {@link Positioned}, with a {@link Position} that a
 *       read can wait for. A {@link FeedSource} has a feed of {@link FeedEvent}s, which a reader
 *       follows from a {@link FeedPlace}, unless it gets a {@link PlaceGoneException}.
 *   <li>Operating a group: {@link GroupAdmin}, {@link Membership}, {@code QuorumRule}, {@link
 *       FoundingRule}. Watching it: {@link EngineStatus}, {@link EngineEvent}, {@link NodeStatus},
 *       {@link ReplacementStatus}, {@link BackupStatus}, {@link OperationProgress}, {@link
 *       Concern}. Changing its transport: {@link TransportChange}, {@link TransportChangeStatus}.
 *   <li>Comparing engines on your state machine: {@link BenchmarkWorkload}.
 * </ul>
 *
 * <p>The author of a part begins at {@link Provider}, by which parts are found by name, and at
 * {@link Setting}:
 *
 * <ul>
 *   <li>An engine: {@link EngineProvider} creates a {@link ConsensusEngine} from an {@link
 *       EngineContext}, and names each {@link Capability}. {@link LogFormat} describes its records
 *       for repairs.
 *   <li>A transport: {@link TransportProvider} creates a {@link Transport}, which moves each {@link
 *       Envelope} on a {@link Channel}. A node identifies itself by a {@link Handshake}, and its
 *       certificate by a {@link CertificateIdentity}. A {@link NameService} finds its peers.
 *   <li>A storage: {@link StorageProvider} opens a {@link Storage}, with a {@link ReplicaLog} and a
 *       {@link SnapshotStore} for each group.
 * </ul>
 *
 * <p>Every call of an application's code passes {@code ApplicationCode}. {@link ReplicaRuntime} and
 * {@code AdminPortProvider} connect Quorate's own modules. So do the subpackages {@code session}
 * (deduplication), {@code support} (files and threads) and {@code library} (versions of libraries).
 *
 * <p>The terms are independent of any protocol. A <em>position</em> is an index in a group's
 * sequence of decisions (Raft's log index, a Paxos slot). An <em>epoch</em> numbers a period of
 * leadership (Raft's term, a Paxos ballot). <em>Decided</em> (committed, chosen) means that no
 * failure within the engine's fault model can undo it. Nothing here assumes contiguous replication,
 * a majority, or that there is a leader at all.
 */
@NullMarked
package io.quorate.api;

import org.jspecify.annotations.NullMarked;
