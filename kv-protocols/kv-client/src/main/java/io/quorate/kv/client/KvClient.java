package io.quorate.kv.client;

import static io.quorate.kv.client.Requests.bytes;
import static io.quorate.kv.client.Requests.freshness;
import static io.quorate.kv.client.Requests.proto;

import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.Fault;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.Mutation;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.StoreSize;
import io.quorate.kv.Transaction;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.ClusterHealthRequest;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.ListColumnFamiliesRequest;
import io.quorate.kv.v1.PingRequest;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.ReadVersionReply;
import io.quorate.kv.v1.ReadVersionRequest;
import io.quorate.kv.v1.SetFaultReply;
import io.quorate.kv.v1.SetFaultRequest;
import io.quorate.kv.v1.StatisticsRequest;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopRequest;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A client of the key-value server. Thread-safe; only {@code runNow} and {@link #close} block.
 *
 * <p>A future that fails with a {@link KvClientException} means that the call had no effect, and never will. A write
 * can also fail with an {@link io.quorate.kv.OutcomeUnknownException}: it may have taken effect.
 *
 * <p>The client retries reads and refused writes until the timeout, as its {@link RetryPolicy} allows. It never retries
 * a plain write with an unknown outcome, since the retry could overwrite a newer write. The writes of a
 * {@link #session} are retried in that case too, and take effect exactly once.
 *
 * <p>Cancelling the future of a write, or completing it as {@code orTimeout} does, ends its retries. The write then has
 * no effect, unless an attempt has reached a node that did not refuse it.
 */
public final class KvClient implements AutoCloseable {

    private final Calls calls;

    /** The session that transactions and program calls use. */
    private final KvSession ownSession;

    KvClient(Calls calls) {
        this.calls = calls;
        calls.prepare();
        this.ownSession = new KvSession(calls, calls.sessionTimeout());
    }

    /**
     * Creates a client, and starts to connect to the first endpoint without waiting for it. Other connections are
     * opened when they are needed. The first client of a process loads the protocol's library here, which takes about a
     * second.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Invalid} if the protocol's
     *     library is missing; the message lists the available protocols
     * @throws IllegalArgumentException if a TLS file cannot be used; the message names it
     */
    public static KvClient create(KvClientConfig config) {
        return new KvClient(new Calls(config));
    }

    /**
     * Creates a client whose calls share one deadline.
     *
     * @param timeLeft evaluated, on any thread, when a call starts; the call uses this time if it is shorter than the
     *     configured timeout. Scans and watches ignore it while they wait for data
     */
    public static KvClient create(KvClientConfig config, Supplier<Duration> timeLeft) {
        return new KvClient(new Calls(config, timeLeft));
    }

    /** A view of this client whose methods block. */
    public KvNow now() {
        return new KvNow(this);
    }

    /** Sets a key. Completes with the version of the write. */
    public CompletableFuture<Long> put(String columnFamily, Bytes key, Bytes value) {
        return write(new KvOperation.Put(columnFamily, key, value));
    }

    /**
     * Sets a key that is deleted after a time. Any later write of the key replaces or removes the deadline. Completes
     * with the version of the write.
     *
     * @param timeToLive from 1 ms to 100 years
     */
    public CompletableFuture<Long> put(String columnFamily, Bytes key, Bytes value, Duration timeToLive) {
        ProgramCall put = TimeToLive.put(columnFamily, key, value, timeToLive.toMillis());
        return send(Requests.of(put, Optional.empty()));
    }

    /** The remaining time to live of a key; empty if the key does not exist or does not expire. */
    public CompletableFuture<Optional<Duration>> timeToLive(String columnFamily, Bytes key, ReadMode mode) {
        return query(TimeToLive.left(columnFamily, key), mode).thenApply(TimeToLive::timeOf);
    }

    /**
     * Runs a program exactly once, as a {@link KvSession} does. Completes with its reply. Fails with the code
     * {@code PROGRAM_MISSING} unless all members have the program.
     */
    public CompletableFuture<Bytes> call(ProgramCall call) {
        return ownSession.call(call);
    }

    /** Runs a read-only program at one node, without writing to the log. Completes with its reply. */
    public CompletableFuture<Bytes> query(ProgramCall call, ReadMode mode) {
        return calls.read(KvMethod.QUERY, Requests.query(call, mode)).thenApply(reply -> bytes(reply.getReply()));
    }

    /** Deletes a key, if it exists. Completes with the version of the write. */
    public CompletableFuture<Long> delete(String columnFamily, Bytes key) {
        return write(new KvOperation.Delete(columnFamily, key));
    }

    /**
     * Deletes all keys of a range. Fails, and deletes nothing, if the range has more than
     * {@link io.quorate.kv.KvLimits#CLEARED_KEYS_MAX} keys. Completes with the version of the write.
     *
     * @param end the exclusive end of the range; empty for no end
     */
    public CompletableFuture<Long> deleteRange(String columnFamily, Bytes begin, Optional<Bytes> end) {
        return commit(Transaction.blind(new Mutation.DeleteRange(columnFamily, begin, end)));
    }

    /** Executes any write operation. Completes with the version of the write. */
    public CompletableFuture<Long> write(KvOperation operation) {
        return execute(new KvCommand.Write(operation), Optional.empty());
    }

    /**
     * Commits a transaction atomically. Completes with its version. Fails with a {@link KvClientException} with the
     * code {@code CONFLICT} if data that it read has been written since.
     */
    public CompletableFuture<Long> commit(Transaction transaction) {
        return execute(new KvCommand.Commit(transaction), Optional.empty());
    }

    /**
     * Executes any command. Completes with the version at which it took effect.
     *
     * @param session the command's session id and sequence number. After an unknown outcome, the command can be sent
     *     again with the same values, and takes effect only once
     */
    public CompletableFuture<Long> execute(KvCommand.Action action, Optional<SessionCall> session) {
        return send(Requests.of(action, session));
    }

    private CompletableFuture<Long> send(WriteRequest request) {
        return Caller.of(caller ->
                caller.step(() -> calls.write(KvMethod.WRITE, request)).thenApply(WriteReply::getVersion));
    }

    /**
     * Creates a session, whose writes take effect exactly once. It expires a minute after its last command, or after
     * twice the client's timeout if that is longer.
     */
    public KvSession session() {
        return session(calls.sessionTimeout());
    }

    /**
     * Creates a session, whose writes take effect exactly once.
     *
     * @param sessionTimeout how long after its last command the session expires, from 1 s to a day. It must exceed the
     *     client's timeout, so that the session cannot expire while a command is being retried
     * @throws IllegalArgumentException if the session timeout is out of bounds
     */
    public KvSession session(Duration sessionTimeout) {
        return new KvSession(calls, sessionTimeout);
    }

    KvSession ownSession() {
        return ownSession;
    }

    /** Begins a transaction. It makes no call before its first read or commit. */
    public KvTransaction transaction() {
        return new KvTransaction(this);
    }

    /** Runs a transaction until it commits, within {@link RetryLimit#DEFAULT}. */
    public <T> CompletableFuture<Committed<T>> run(Function<KvTransaction, ? extends CompletionStage<T>> body) {
        return run(RetryLimit.DEFAULT, body);
    }

    /**
     * Runs a transaction until it commits. The body reads and writes, and the client then commits. After a conflict,
     * the body runs again in a new transaction, so it must have no side effects.
     *
     * <p>Completes with the body's result from the attempt that committed. If the limit is reached, it fails with the
     * last conflict (see {@link KvClientException#isConflict}). Any other failure of the body or of
     * {@link KvTransaction#commit} is not retried.
     *
     * @param body runs on the caller's thread first, and on a client thread for retries; it must not block
     */
    public <T> CompletableFuture<Committed<T>> run(
            RetryLimit limit, Function<KvTransaction, ? extends CompletionStage<T>> body) {
        return new TransactionLoop(this, calls, limit).run(body);
    }

    /** Like {@link #runNow(RetryLimit, Function)}, with {@link RetryLimit#DEFAULT}. */
    public <T> Committed<T> runNow(Function<KvTransaction, T> body) {
        return runNow(RetryLimit.DEFAULT, body);
    }

    /**
     * Like {@link #run(RetryLimit, Function)}, but blocks and runs every attempt on the caller's thread, so the body
     * may wait for its reads with {@link CompletableFuture#join}. Failures are thrown unwrapped.
     */
    public <T> Committed<T> runNow(RetryLimit limit, Function<KvTransaction, T> body) {
        return new TransactionLoop(this, calls, limit).runNow(body);
    }

    /** Gets a version to read at, as fresh as {@code mode} requires. */
    public CompletableFuture<Long> readVersion(ReadMode mode) {
        ReadVersionRequest request =
                ReadVersionRequest.newBuilder().setFreshness(freshness(mode)).build();
        return calls.read(KvMethod.READ_VERSION, request).thenApply(ReadVersionReply::getVersion);
    }

    /** The value of a key. */
    public CompletableFuture<Optional<Bytes>> get(String columnFamily, Bytes key, ReadMode mode) {
        return get(columnFamily, key, OptionalLong.empty(), mode);
    }

    /**
     * The value of a key.
     *
     * @param version the version to read; absent for the current one
     */
    public CompletableFuture<Optional<Bytes>> get(String columnFamily, Bytes key, OptionalLong version, ReadMode mode) {
        GetRequest.Builder request = GetRequest.newBuilder()
                .setColumnFamily(columnFamily)
                .setKey(proto(key))
                .setFreshness(freshness(mode));
        version.ifPresent(request::setVersion);
        GetRequest built = request.build();
        return calls.read(KvMethod.GET, built)
                .thenApply(reply -> reply.getFound() ? Optional.of(bytes(reply.getValue())) : Optional.empty());
    }

    /**
     * Reads the first entries of a range: at most 10,000, even with a larger limit. {@link RangeResult#hasMore} shows
     * whether there are more; {@link #scan} returns all.
     */
    public CompletableFuture<RangeResult> range(RangeQuery query, ReadMode mode) {
        return range(query, OptionalLong.empty(), mode);
    }

    /**
     * Like {@link #range(RangeQuery, ReadMode)}, at a given version.
     *
     * @param version the version to read; absent for the current one
     */
    public CompletableFuture<RangeResult> range(RangeQuery query, OptionalLong version, ReadMode mode) {
        RangeRequest built =
                request(query, version).setFreshness(freshness(mode)).build();
        return calls.read(KvMethod.RANGE, built).thenApply(KvClient::result);
    }

    private static RangeRequest.Builder request(RangeQuery query, OptionalLong version) {
        RangeRequest.Builder request = RangeRequest.newBuilder()
                .setColumnFamily(query.columnFamily())
                .setBegin(proto(query.begin()))
                .setOffset(query.offset())
                .setLimit(query.limit())
                .setReverse(query.reverse())
                .setKeysOnly(query.keysOnly());
        query.end().ifPresent(end -> request.setEnd(proto(end)));
        version.ifPresent(request::setVersion);
        return request;
    }

    /**
     * Reads a range of any length page by page, all at one version. No call is made before the first
     * {@link KvScan#next}.
     *
     * @param query the range; a limit of {@link Integer#MAX_VALUE} means all entries
     * @param mode how fresh the version must be
     */
    public KvScan scan(RangeQuery query, ReadMode mode) {
        return scan(query, OptionalLong.empty(), mode);
    }

    /**
     * Like {@link #scan(RangeQuery, ReadMode)}, at a given version.
     *
     * @param version the version to read; absent for the current one. It must stay readable until the scan ends
     */
    public KvScan scan(RangeQuery query, OptionalLong version, ReadMode mode) {
        RangeRequest.Builder request = request(query, version);
        if (query.limit() == Integer.MAX_VALUE) {
            request.clearLimit();
        }
        return new KvScan(calls, request.build(), mode);
    }

    /** The keys that start with {@code prefix}, without values. */
    public CompletableFuture<RangeResult> listKeys(String columnFamily, Bytes prefix, int limit, ReadMode mode) {
        return range(RangeQuery.prefix(columnFamily, prefix, limit), mode);
    }

    private static RangeResult result(RangeReply reply) {
        return new RangeResult(Requests.entries(reply), reply.getHasMore());
    }

    /**
     * Watches the writes under a prefix. It makes no call before its first {@link KvWatch#next}.
     *
     * @param fromVersion the first version to report, from 1 up; if that version does not exist yet, the watch waits
     *     for it
     */
    public KvWatch watch(String columnFamily, Bytes prefix, long fromVersion) {
        return new KvWatch(calls, columnFamily, prefix, fromVersion);
    }

    /** Watches the writes under a prefix, starting after all writes that were acknowledged before this call. */
    public CompletableFuture<KvWatch> watch(String columnFamily, Bytes prefix) {
        return readVersion(ReadMode.LINEARIZABLE).thenApply(version -> watch(columnFamily, prefix, version + 1));
    }

    /** The names of the column families, in alphabetical order. */
    public CompletableFuture<List<String>> columnFamilies(ReadMode mode) {
        ListColumnFamiliesRequest request = ListColumnFamiliesRequest.newBuilder()
                .setFreshness(freshness(mode))
                .build();
        return calls.read(KvMethod.LIST_COLUMN_FAMILIES, request).thenApply(reply -> List.copyOf(reply.getNamesList()));
    }

    /**
     * The status of the node at the first endpoint.
     *
     * @param digest whether the node should compute a digest, which reads its entire state
     */
    public CompletableFuture<StatusReply> status(boolean digest) {
        return status(StatusRequest.newBuilder().setDigest(digest).build());
    }

    /**
     * As {@link #status(boolean)}, with all fields of the request. Internal.
     *
     * @hidden
     */
    public CompletableFuture<StatusReply> status(StatusRequest request) {
        return calls.read(KvMethod.STATUS, request);
    }

    /**
     * The load of the cluster, as {@code quorate top} shows it. Any node answers. Internal.
     *
     * @hidden
     */
    public CompletableFuture<TopReply> top(TopRequest request) {
        return calls.read(KvMethod.TOP, request);
    }

    /** The health of the cluster, as its leader sees it. */
    public CompletableFuture<ClusterHealthReply> clusterHealth() {
        return calls.read(KvMethod.CLUSTER_HEALTH, ClusterHealthRequest.getDefaultInstance());
    }

    /** Statistics about the state of the node at the first endpoint. */
    public CompletableFuture<KvStatistics> statistics() {
        return calls.read(KvMethod.STATISTICS, StatisticsRequest.getDefaultInstance())
                .thenApply(reply -> new KvStatistics(
                        reply.getVersion(),
                        reply.getOldestVersion(),
                        Math.toIntExact(reply.getHistoryVersions()),
                        reply.getHistoryBytes(),
                        Math.toIntExact(reply.getConflictSegments()),
                        Math.toIntExact(reply.getSessions()),
                        reply.getTimeMillis(),
                        new StoreSize(reply.getKeys(), reply.getBytes()),
                        reply.getCommitted(),
                        reply.getAborted()));
    }

    /** Injects a fault into the node at the first endpoint, if its config allows that. Completes with the node's id. */
    public CompletableFuture<Integer> setFault(Fault fault) {
        SetFaultRequest request = Requests.of(fault);
        return calls.read(KvMethod.SET_FAULT, request).thenApply(SetFaultReply::getNode);
    }

    /** Asks a node to send {@code payload} back. */
    public CompletableFuture<Bytes> ping(Bytes payload) {
        PingRequest request =
                PingRequest.newBuilder().setPayload(proto(payload)).build();
        return calls.read(KvMethod.PING, request).thenApply(reply -> bytes(reply.getPayload()));
    }

    /**
     * Fails pending calls and closes all connections. If the client has run transactions or programs, it first closes
     * their session at the servers, and waits at most a second for that.
     */
    @Override
    public void close() {
        ownSession.close();
        calls.close();
    }
}
