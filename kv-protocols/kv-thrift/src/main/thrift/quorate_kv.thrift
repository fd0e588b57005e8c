// The protocol between clients and nodes of the key-value server, for Thrift. It uses framed
// transport (each message is preceded by its length as a big-endian 32-bit integer), with the
// compact or the binary protocol. The structs are the messages of quorate_kv.proto, with the same
// fields and numbers. Unsigned integers are signed here, and names that some languages reserve end
// with _. That file has more documentation.
namespace java io.quorate.kv.thrift.v1
namespace py quorate_kv
namespace go quorate_kv
namespace js quorate_kv

enum FreshnessKind {
  // Sees every write that was acknowledged before the read began.
  LINEARIZABLE = 0
  // Linearizable, using the leader's read lease instead of a round trip.
  LEASE = 1
  // Linearizable, confirmed by a quorum instead of the leader.
  QUORUM = 2
  // Reads this node's applied state, if its last contact with the leader is recent enough.
  STALE = 3
}

enum MutationKind {
  PUT = 0
  DELETE = 1
  // The last 10 bytes of the key are replaced by the versionstamp: the commit version in 8 bytes,
  // then the mutation's index (from 0) in 2 bytes, both big-endian.
  PUT_STAMPED_KEY = 2
  // Like PUT_STAMPED_KEY, but the versionstamp replaces the last 10 bytes of the value.
  PUT_STAMPED_VALUE = 3
  DELETE_RANGE = 4
}

enum SetFaultRequestKind {
  TIMEOUT = 0
  CONFLICT = 1
  CORRUPTION = 2
  NETWORK = 3
}

enum SetFaultRequestOperation {
  ANY = 0
  WRITE = 1
  COMMIT = 2
  GET = 3
  RANGE = 4
  READ_VERSION = 5
  COLUMN_FAMILIES = 6
  WATCH = 7
}

// How fresh a read must be.
struct Freshness {
  1: FreshnessKind kind
  // For STALE: the maximum time since the node's last contact with the leader.
  2: i64 staleness_millis
}

struct SessionCall {
  1: i64 session
  // The command's sequence number in the session, starting at 1.
  2: i64 sequence
  // The client has received the outcomes of all commands up to this sequence number.
  3: i64 acknowledged
}

// Opens a session; its id is the version of the reply.
struct OpenSession {
  1: i64 lease_millis
}

struct EndSession {
  1: i64 session
}

struct KeyRange {
  1: string column_family
  2: binary begin_
  // The exclusive end of the range; absent for no end.
  3: optional binary end_
}

struct Mutation {
  1: MutationKind kind
  2: string column_family
  3: binary key
  4: binary value
  // For DELETE_RANGE: the exclusive end of the range; absent for no end.
  5: optional binary end_
}

// Applies several mutations atomically, unless a range in reads was written after read_version.
struct Commit {
  // The version at which the reads were made.
  1: optional i64 read_version
  2: list<KeyRange> reads
  // Ranges that conflict with the reads of other transactions as if they were written, in addition
  // to the mutated keys.
  3: list<KeyRange> write_conflicts
  4: list<Mutation> mutations
}

struct Put {
  1: string column_family
  2: binary key
  3: binary value
}

struct Delete {
  1: string column_family
  2: binary key
}

struct CreateColumnFamily {
  1: string name
}

struct DropColumnFamily {
  1: string name
}

// Runs a program of the state machine. Refused with PROGRAM_MISSING unless all members have it.
struct ProgramCall {
  1: string program
  2: list<binary> arguments
}

// Sets a key that is deleted after a time, unless it is written again before.
struct ExpiringPut {
  1: string column_family
  2: binary key
  3: binary value
  4: i64 ttl_millis
}

struct QueryRequest {
  1: optional ProgramCall program_call
  2: optional Freshness freshness
}

struct QueryReply {
  1: binary reply
}

// Asks whether the node would propose a write, and changes nothing. It is never forwarded. The
// reply's bytes name the node and its cluster. Nodes use it for their health checks.
struct DryRun {
  // The program that the write would call; empty for a plain write.
  1: string program
}

struct WriteRequest {
  1: optional Put put
  2: optional Delete delete_
  3: optional CreateColumnFamily create_column_family
  4: optional DropColumnFamily drop_column_family
  5: optional Commit commit
  6: optional OpenSession open_session
  7: optional EndSession end_session
  9: optional ProgramCall program_call
  10: optional ExpiringPut expiring_put
  11: optional DryRun dry_run
  // Makes the write part of a session. A repeated write with the same session and sequence number
  // takes effect only once.
  8: optional SessionCall session
}

struct WriteReply {
  // The position of the write in the order of all writes, the same on every node.
  1: i64 version
  // What a program returned.
  2: optional binary reply
}

struct ReadVersionRequest {
  1: optional Freshness freshness
}

struct ReadVersionReply {
  1: i64 version
}

struct GetRequest {
  1: string column_family
  2: binary key
  3: optional Freshness freshness
  // The version to read; absent for the current one.
  4: optional i64 version
}

struct GetReply {
  1: bool found
  2: binary value
}

struct RangeRequest {
  1: string column_family
  // The smallest key of the range; empty to begin at the first key.
  2: binary begin_
  // The exclusive end of the range; absent for no end.
  3: optional binary end_
  // The maximum number of entries. Range returns at most 10,000, and 1,000 if the limit is 0.
  // RangeStream has no cap, and returns all entries if the limit is 0.
  4: i32 limit
  5: bool reverse
  6: bool keys_only
  7: optional Freshness freshness
  // The version to read; absent for the current one.
  8: optional i64 version
  // How many of the first entries to skip.
  9: i32 offset
}

struct Entry {
  1: binary key
  2: binary value
}

struct RangeReply {
  1: list<Entry> entries
  // Whether the range holds more entries than this reply and those before it.
  2: bool has_more
  // In a stream: the version of all its entries.
  3: optional i64 version
}

struct ListColumnFamiliesRequest {
  1: optional Freshness freshness
}

struct ListColumnFamiliesReply {
  1: list<string> names
}

struct WatchRequest {
  1: string column_family
  // The prefix of the keys to watch.
  2: binary prefix
  // The first version to report, from 1 up. If it is no longer kept, the call ends with TOO_OLD.
  3: i64 from_version
}

struct Change {
  1: i64 version
  2: binary key
  // Absent if the key was removed.
  3: optional binary value
}

struct WatchReply {
  1: list<Change> changes
  // All changes up to this version have been sent; to resume the watch, start at the next version.
  // A reply without changes is sent about once a second, as a heartbeat.
  2: i64 through_version
}

struct StatisticsRequest {
}

struct StatisticsReply {
  1: i64 version
  // The oldest version that may be read.
  2: i64 oldest_version
  3: i64 history_versions
  4: i64 history_bytes
  5: i64 conflict_segments
  6: i64 sessions
  // The cluster's replicated time, in milliseconds since the Unix epoch.
  7: i64 time_millis
  // Estimates: the number of keys, and the bytes that keys and values take in the store.
  8: i64 keys
  9: i64 bytes
  // Transactions committed since the node opened its store.
  10: i64 committed
  // Transactions that were refused because their reads were outdated or too old.
  11: i64 aborted
}

struct ClusterHealthRequest {
}

struct MemberHealth {
  1: i32 node
  2: string client_address
  3: bool votes
  // Whether the leader has recently received a message from the member.
  4: bool up
  // The time since the leader's last contact with the member; absent for the leader itself, and if
  // there was none.
  5: optional i64 since_contact_millis
}

struct ClusterHealthReply {
  // healthy: all members are up, and none needs a person. degraded: enough voters are up to serve
  // clients (a majority, unless the engine uses other quorums). unhealthy: too few voters are up.
  1: string health
  2: i32 leader
  3: list<MemberHealth> members
}

struct PingRequest {
  1: binary payload
}

struct PingReply {
  1: binary payload
}

struct StatusRequest {
  // Whether to compute a digest of the whole state. Requests that overlap share the work.
  1: bool digest
  // Also requests the node's recent history after this time, in milliseconds since the Unix epoch.
  2: optional i64 past_after_millis
  // With digest: a position at which to take it. A node that has passed it, or does not reach it
  // within 3 s, takes the digest of its present state.
  3: i64 digest_position
}

struct RunningOperation {
  // snapshot, digest or backup.
  1: string kind
  // What the node does, for people, such as "saves its state".
  2: string step
  // What that step has written or hashed so far.
  3: i64 bytes
  // Changes whenever the operation advances, or the work that it waits for.
  4: i64 ticks
}

struct FeedReaderLag {
  // "local", or the user and the address of a remote reader.
  1: string name
  // The positions that the replica has applied, and not yet handed to the reader.
  2: i64 lag
}

// How far back the feed of an application's replica reaches, and who reads it.
struct FeedReach {
  // The position after which the replica holds every event.
  1: i64 oldest
  // The age of the oldest of those events on the disk; absent if none is there.
  2: optional i64 age_millis
  3: i64 disk_bytes
  // Whether the replica is getting events that it lacks from its peers.
  4: bool fetching
  // How often the feed's disk has failed, or was found damaged, since the replica's start.
  5: i64 failures
  // Why new events do not reach the disk; empty if they do.
  6: string problem
  // The connected readers, those that lag most first.
  7: list<FeedReaderLag> readers
}

// The commands that an application's replica could not apply.
struct FailedCommandStatus {
  // The position of the failed command at which the replica waits for its peers; 0 if there is none.
  1: i64 waiting_position
  // The class and the message of that command's exception.
  2: string cause
  // The members that the replica waits for.
  3: list<i32> awaited
  // The position of the last failed command that was rejected since the replica's start; 0 if none.
  4: i64 rejected_position
}

struct MemberDigest {
  1: i32 node
  // Empty if the member has given none.
  2: binary digest
  // equal, not-compared, split, suspected or diverged.
  3: string verdict
  // The reason for the verdict, for people; may be empty.
  4: string detail
}

struct MemberStatus {
  1: i32 node
  2: string address
  3: string client_address
  4: bool votes
  // The newest position known to be durable on the member; absent if this node does not know it.
  5: optional i64 matched
  // The time since this node's last contact with the member; absent for the node itself, and if
  // there was none.
  6: optional i64 since_contact_millis
  // The version of the application's state machine that the member has last announced; 0 if it
  // declares none, or was never heard.
  10: i32 application_version
}

// A node's link to another one. Counts are since the node's start.
struct LinkStatus {
  1: i32 node
  2: string address
  3: bool connected
  // Why the link is not connected, if known.
  4: string problem
  5: i64 sent
  6: i64 sent_bytes
  // The number of network writes that carried the sent messages.
  7: i64 batches
  // The size of the batches before and after compression.
  8: i64 encoded_bytes
  9: i64 wire_bytes
  10: i64 received
  11: i64 received_bytes
  // The number of messages that were dropped without being sent.
  12: i64 dropped
  // Messages that wait to be sent.
  13: i32 queued
  // The number of connections that were established.
  14: i64 connects
  // The round-trip time; 0 if it has not been measured yet.
  15: i64 round_trip_nanos
  // The time since the connection was lost; absent while it is up, and if it was never established.
  16: optional i64 lost_millis
}

struct PastLag {
  1: i32 node
  2: i64 positions
}

struct PastSecond {
  1: i64 at_millis
  // The writes and reads that the node answered in this second, and the calls that failed.
  2: i64 writes
  3: i64 reads
  4: i64 failures
  // The median and 99th percentile latencies of those calls.
  5: i64 write_p50_micros
  6: i64 write_p99_micros
  7: i64 read_p50_micros
  8: i64 read_p99_micros
  9: i64 decided
  10: i64 applied
  // The leader's id; 0 if no leader is known.
  11: i32 leader
  12: i64 epoch
  // On a leader: how far each other member lags behind.
  13: list<PastLag> lags
}

struct PastEvent {
  // Increases with each event since the node started.
  1: i64 number
  2: i64 at_millis
  3: string kind
  4: i64 epoch
  5: i64 position
  // The leader's id; 0 if no leader is known.
  6: i32 leader
  7: string detail
}

// A node's metrics and events of the last minutes. Times are by its own clock, in milliseconds
// since the Unix epoch.
struct Past {
  1: i64 now_millis
  2: list<PastSecond> seconds
  3: list<PastEvent> events
}

struct FrontEndStatus {
  1: string protocol
  // The listen address.
  2: string address
  3: bool tls
  // The number of open connections; absent if the front end does not count them.
  4: optional i32 connections
  // The calls or commands since the node started, including refused ones.
  5: i64 calls
  // Whether a client needs neither a user nor a certificate.
  6: bool open
  // The largest request; absent if the protocol has no limit of its own.
  7: optional i64 request_bytes_max
}

struct ProgramStatus {
  1: string name
  2: i32 version
  // The name of the program's jar file; empty if it was not loaded from a jar.
  3: string jar
}

struct NodeStep {
  1: i32 node
  // 0 before the change, and 3 after it; absent if the node does not answer.
  2: optional i32 step
}

struct TransportChangeProgress {
  // The new transport, such as "grpc with TLS".
  1: string target
  2: list<NodeStep> nodes
  // 2 or 3, if the nodes below that step may be restarted with it now; otherwise 0.
  3: i32 safe_step
}

// What a node knows of the scheduled backups. Each node looks at the store itself.
struct BackupProgress {
  // A fingerprint of the folder or URL: the same at all nodes that name the same one.
  1: string settings_id
  // The newest position that can be restored; 0 if none is known.
  2: i64 position
  // For how long the node has had commands that cannot be restored; 0 if it has none.
  3: i64 age_millis
  // The age of the newest complete snapshot in the store; absent if none is known.
  4: optional i64 snapshot_age_millis
  // The disk space of the commands that wait for the store.
  5: i64 spool_bytes
  // Why the last attempt has failed; empty if it has not.
  6: string problem
  // The greatest age among the node's further namespaces; age_millis includes it.
  7: i64 further_age_millis
  // Present while backups may be encrypted to earlier recipients: about how much longer.
  8: optional i64 old_key_millis
}

struct ConcernStatus {
  // A stable name, such as certificate-expiry. Newer nodes may send new ones.
  1: string kind
  // What is wrong.
  2: string problem
  // What to do about it.
  3: string remedy
  // The command line that helps, without the options that select the cluster; empty if none does.
  4: string command
}

struct StatusReply {
  1: i32 node
  2: string cluster
  // standalone or replicated for a key-value server, and application for any other replica.
  3: string mode
  4: string engine
  5: string transport
  6: string storage
  7: string store
  8: string health
  9: string role
  10: bool leading
  // The leader's id; 0 if no leader is known.
  11: i32 leader
  12: i64 epoch
  13: i64 decided
  14: i64 applied
  15: string explanation
  16: list<MemberStatus> members
  // Present only if the request asks for it.
  17: binary digest
  18: i64 digest_position
  19: string version
  // The links to other nodes.
  20: list<LinkStatus> links
  // The engine's counters since the node started, by name.
  30: map<string,i64> counters
  // The position of the newest snapshot; 0 if there is none.
  31: i64 snapshot_position
  // The size and the free space of the node's disk, in bytes; 0 if the node stores no files.
  32: i64 disk_size
  33: i64 disk_free
  // Whether the disk is too full for writes.
  34: bool disk_full
  // The quorum rule, as in the engine's settings: majority, simple:e,d, grid:RxC or
  // weighted:id=w,...; empty if unknown.
  35: string quorum
  // How long the node has been up.
  36: optional i64 uptime_millis
  // The disk space that the node's log, snapshots and store use.
  37: optional i64 data_bytes
  // The memory that the node's process uses.
  38: optional i64 memory_bytes
  // An estimate of the number of native keys; see also protocol_keys.
  39: optional i64 keys
  // The URL of the node's status page; empty if it has none.
  40: string page
  // The node's recent history. Present only if the request asks for it, and the node records it.
  41: optional Past past
  // How long another member may be silent before this node considers it down.
  42: optional i64 down_after_millis
  // The number of engine changes so far.
  43: i32 generation
  // The engine counts its own epochs from 0; this number is added to them.
  44: i64 epoch_offset
  // The engine of generation 0.
  45: string first_engine
  // The current step of an engine change: asking, sealed, fetching or completing; empty if none is
  // in progress.
  46: string engine_change
  // The engine in the node's config. After an engine change, the running engine may differ.
  // Empty from an application's replica up to 0.6.0.
  47: string configured_engine
  // How far the node's clock is ahead of or behind the clocks of most nodes; 0 if the offset is
  // within tolerance.
  48: i64 clock_ahead_millis
  49: i64 clock_behind_millis
  // The programs that the node has.
  50: list<ProgramStatus> programs
  // The protocols over which it serves clients.
  51: list<FrontEndStatus> front_ends
  // Why a program in use cannot be called, as far as the node knows; empty if all can.
  70: string program_problem
  // The lasting problems that this node knows of, and that need a person.
  71: list<ConcernStatus> concerns
  // The ID of the history that the node belongs to: the same on all nodes of a cluster, and new
  // after a restore. Empty on a standalone node, and until the node has founded or joined a cluster.
  80: string history
  // The number of the group, if the node hosts many.
  90: optional i32 group
  // The highest version of the application's state machine that a command has required.
  91: i32 application_version_in_use
  // How the states of all members compare at digest_position. Only from an application, and only if
  // the request asks for a digest.
  120: list<MemberDigest> member_digests
  // The number of keys of each front end that has keys of its own, by protocol.
  130: map<string,i64> protocol_keys
  // Present only if the node has scheduled backups.
  140: optional BackupProgress backup
  // The namespace that this status is about; empty for default.
  150: string namespace_name
  // In a further namespace: the size of its keys and values, and its quota, which is 0 for none.
  151: i64 namespace_bytes
  152: i64 quota_bytes
  // Whether the node knows of no namespace besides default. Nodes up to 0.5.0 never set it.
  159: bool only_namespace
  // Whether the digest is of the requested position. It is then the SHA-256 of the state as a
  // snapshot, and compares only with others of that kind.
  160: bool digest_of_snapshot
  // Present only while the node is at step 1 or 2 of a change of the transport.
  175: optional TransportChangeProgress transport_change
  // The snapshot, digest and backups on which the replica works. Nodes up to 0.5.0 list none.
  180: list<RunningOperation> operations
  // Present only in the status of an application's replica of a release after 0.6.0.
  190: optional FailedCommandStatus failed_commands
  // Whether the transport between the nodes uses TLS; during a change of the transport, whether both
  // ports do. Absent from a standalone node, and from nodes up to 0.6.0.
  200: optional bool transport_tls
  // Present only if an application's replica has a feed, in releases after 0.6.0.
  210: optional FeedReach feed
}

struct SetFaultRequest {
  1: SetFaultRequestKind kind
  2: SetFaultRequestOperation on
  // How many operations per million the fault affects, chosen at random; 0 clears the fault.
  3: i32 per_million
  4: i64 duration_millis
}

struct SetFaultReply {
  // The node that got the request.
  1: i32 node
}

struct StateRequest {
  // A learner that has lost its data, and requests a snapshot to join again from. Only the leader
  // serves this. 0 requests the node's present state.
  1: i32 learner
}

struct StateReply {
  // The log position of the state; the same in every chunk.
  1: i64 position
  // The next chunk of the state, in snapshot format.
  2: binary piece
  // For a learner: what its storage needs besides the state. Sent once, before the first chunk.
  3: binary join_point
}

// Why a call failed. gRPC sends it in a trailer, and Thrift as an exception.
exception ErrorDetail {
  // The request is at fault: INVALID_KEY, INVALID_CF, INVALID_OPERATION, INVALID_UNSUPPORTED, and
  // other codes that begin like these. A transaction or session is no longer valid: CONFLICT,
  // TOO_OLD, VERSION_AHEAD, SESSION_EXPIRED, SEQUENCE_ERROR. The cluster cannot do it now:
  // NOT_LEADER, NO_QUORUM, OVERLOADED, DISK_FULL, TIMEOUT, UNAVAILABLE, STALE_MEMBERSHIP,
  // PROGRAM_MISSING. The write may have taken effect: OUTCOME_UNKNOWN. The caller may not do this:
  // UNAUTHENTICATED, PERMISSION_DENIED, ADMIN_CLOSED. The node is at fault: DIVERGED, CORRUPT,
  // INTERNAL. The call has named another cluster: OTHER_CLUSTER. Newer nodes may send others.
  1: string code
  2: string message
  // Whether a write may still have taken effect.
  3: bool outcome_unknown
  // For NOT_LEADER, if a leader is known.
  4: i32 leader
  5: string leader_client_address
  // Whether the session has recorded this error as the outcome of the write. Then no attempt of
  // the write has taken effect, and none will.
  6: bool recorded
  // Tells errors of one code apart: QUOTA_FULL for DISK_FULL, INVARIANT_VIOLATED for
  // INVALID_OPERATION. Usually empty. Newer nodes may send others.
  7: string reason
  // For OTHER_CLUSTER: the node's cluster, as NAME/HISTORY/VERSION/UNIX_MILLIS.
  8: string cluster
}

struct TopRequest {
  // Also asks for keys and clients. A caller without the role read gets the reply without them.
  1: bool with_keys
  // Asks only for the load of the node that receives the call.
  2: bool local
}

// Each list begins with its greatest or newest entry. Keys and names are printable text: other
// bytes are written as \xNN, and long ones are cut.
struct TopReply {
  // The nodes whose requests are included.
  1: list<i32> nodes
  // The members that have not answered, or run a release without this call.
  2: list<i32> missing_nodes
  // Whether keys and clients are included.
  3: bool with_keys
  // The time up to now that commands, clients and keys cover; a minute at most.
  4: i64 span_millis
  // Whether their numbers are estimates from a sample.
  5: bool sampled
  6: list<TopLoad> commands
  7: list<TopLoad> clients
  8: list<TopLoad> keys
  // Requests that took long to apply, and so held up all other writes.
  9: list<TopSlowRequest> culprits
  // Other slow requests.
  10: list<TopSlowRequest> slow
  11: list<TopStoredKeys> stored
}

// What a line is about. Fields that do not apply, or are not known, are empty.
struct TopSubject {
  // native, or the name of a front end with commands of its own.
  1: string protocol
  2: string command
  // The key's database or column family.
  3: string scope
  4: string key
  5: string user
  6: string address
  // The name that the client has given itself.
  7: string client
}

struct TopLoad {
  1: optional TopSubject subject
  2: i64 requests
  3: i64 errors
  // The sum of the times that the clients saw.
  4: i64 micros
  // The sum of the sizes of requests and replies.
  5: i64 bytes
}

struct TopSlowRequest {
  1: optional TopSubject subject
  // The node that has the client; 0 if it is not known.
  2: i32 node
  // When the request ended, in milliseconds since the Unix epoch.
  3: i64 at_millis
  // The time that the client saw; without a node, the same as held_micros.
  4: i64 micros
  // For a culprit: how long it held up other writes, and its position in the log.
  5: i64 held_micros
  6: i64 position
  7: string outcome
}

// The keys of one protocol, in the state of the node that answers.
struct TopStoredKeys {
  1: string protocol
  // Absent if they could not be counted. For the protocol native, it is an estimate.
  2: optional i64 count
  // The largest of the keys that a scan has read.
  3: list<TopKeySize> largest
  4: i64 scanned
  // How long ago that scan ended; 0 if nothing has changed since. Absent if it is not complete.
  5: optional i64 age_millis
}

struct TopKeySize {
  1: optional TopSubject subject
  // The size of the key with its value.
  2: i64 bytes
  // Such as hash; empty if the protocol has no types.
  3: string kind
}

// Each function takes the call's timeout in milliseconds (0 for none), and the caller's token. The
// token is needed only if the node authenticates callers and the caller has presented no
// certificate. To name a namespace, use the multiplexed protocol, with it as the service's name.
// A further argument, 4: string cluster, names the cluster that the call is meant for, as the
// header quorate-cluster does with gRPC.
service KvService {
  WriteReply write(1: WriteRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  ReadVersionReply readVersion(1: ReadVersionRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  GetReply get(1: GetRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  RangeReply range(1: RangeRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  // Returns one page of a range. While has_more is set, call again after the page's last entry, at
  // its version.
  RangeReply rangeStream(1: RangeRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  ListColumnFamiliesReply listColumnFamilies(1: ListColumnFamiliesRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  // Returns the next changes from a version on, in order. Waits at most a second for changes. To
  // continue, call again with the reply's through_version plus 1.
  WatchReply watch(1: WatchRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  StatusReply status(1: StatusRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  StatisticsReply statistics(1: StatisticsRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  // Answered by the leader.
  ClusterHealthReply clusterHealth(1: ClusterHealthRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  PingReply ping(1: PingRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  // Injects a fault into the node that receives the call; refused unless its config allows that.
  SetFaultReply setFault(1: SetFaultRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  // Returns only the first chunk of the current state. Nodes that are rebuilt fetch all of it over
  // gRPC.
  StateReply state(1: StateRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  // Runs a read-only program at the node that receives the call.
  QueryReply query(1: QueryRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
  // The busiest commands, clients and keys of the whole cluster, its slow requests and largest keys.
  TopReply top(1: TopRequest request, 2: i64 timeout_millis, 3: string auth_token)
      throws (1: ErrorDetail failure)
}
