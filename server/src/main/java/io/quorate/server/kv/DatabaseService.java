package io.quorate.server.kv;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.Entry;
import io.quorate.kv.v1.Freshness;
import io.quorate.kv.v1.GetReply;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.ListColumnFamiliesReply;
import io.quorate.kv.v1.ListColumnFamiliesRequest;
import io.quorate.kv.v1.QueryReply;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.ReadVersionReply;
import io.quorate.kv.v1.ReadVersionRequest;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Handles the calls that read or write data, over every client protocol: limits, sessions, freshness and errors are the
 * same for all.
 */
public final class DatabaseService {
    private static final int RANGE_ENTRIES_MAX = 10_000;
    private static final int RANGE_ENTRIES_DEFAULT = 1_000;

    private final KvDatabase database;
    private final Watches watches;
    private final Function<ProgramCall, CompletionStage<KvCommand.Run>> programs;
    private final WriteGate gate;
    private final Executor readers;

    /**
     * Creates the handlers.
     *
     * @param programs creates the command for the call of a program, or refuses the call
     * @param gate is passed by the writes that may set a deadline
     */
    public DatabaseService(
            KvDatabase database,
            Watches watches,
            Function<ProgramCall, CompletionStage<KvCommand.Run>> programs,
            WriteGate gate,
            Executor readers) {
        this.readers = readers;
        this.database = database;
        this.watches = watches;
        this.programs = programs;
        this.gate = gate;
    }

    /** Registers the handlers. */
    public void addTo(MethodTable table) {
        table.onCall(KvMethod.WRITE, this::write);
        table.onCall(KvMethod.QUERY, this::programQuery);
        table.onCall(KvMethod.READ_VERSION, this::readVersion);
        table.onCall(KvMethod.GET, request -> get(request).thenApply(DatabaseService::found));
        table.onCall(KvMethod.RANGE, request -> range(request).thenApply(DatabaseService::entries));
        table.onCall(KvMethod.LIST_COLUMN_FAMILIES, this::columnFamilies);
        table.onStream(KvMethod.RANGE_STREAM, (request, sink) -> rangeStream(request, sink, table.failures()));
        table.onStream(KvMethod.WATCH, (request, sink) -> WatchReplies.begin(watches, table.failures(), request, sink));
    }

    private KvStream rangeStream(RangeRequest request, KvSink<RangeReply> sink, Failures failures) {
        RangeStream stream = new RangeStream(
                database,
                query(request),
                request.getLimit() == 0 ? Long.MAX_VALUE : Integer.toUnsignedLong(request.getLimit()),
                request.hasVersion() ? OptionalLong.of(request.getVersion()) : OptionalLong.empty(),
                mode(request.getFreshness()),
                sink,
                failures,
                new HoldDeadline(System::nanoTime),
                readers);
        stream.wake();
        return stream;
    }

    private CompletionStage<WriteReply> write(WriteRequest request) {
        Optional<ProgramCall> call = CommandConversion.call(request);
        if (call.isPresent()) {
            return programCall(call.get(), CommandConversion.session(request));
        }
        KvCommand.Action action = CommandConversion.action(request);
        Optional<SessionCall> session = CommandConversion.session(request);
        boolean setsDeadline = session.isPresent() || action instanceof KvCommand.OpenSession;
        CompletionStage<Long> done =
                setsDeadline ? gate.pass(() -> database.execute(action, session)) : database.execute(action, session);
        return done.thenApply(
                version -> WriteReply.newBuilder().setVersion(version).build());
    }

    private CompletionStage<WriteReply> programCall(ProgramCall call, Optional<SessionCall> session) {
        return programs.apply(call)
                .thenCompose(run -> gate.pass(() -> database.run(run, session)))
                .thenApply(DatabaseService::reply);
    }

    static WriteReply reply(KvOutcome.Replied done) {
        return WriteReply.newBuilder()
                .setVersion(done.version())
                .setReply(proto(done.reply()))
                .build();
    }

    private CompletionStage<QueryReply> programQuery(QueryRequest request) {
        return database.query(CommandConversion.call(request.getProgramCall()), mode(request.getFreshness()))
                .thenApply(
                        reply -> QueryReply.newBuilder().setReply(proto(reply)).build());
    }

    private CompletionStage<ReadVersionReply> readVersion(ReadVersionRequest request) {
        return database.readVersion(mode(request.getFreshness()))
                .thenApply(version ->
                        ReadVersionReply.newBuilder().setVersion(version).build());
    }

    private CompletionStage<Optional<Bytes>> get(GetRequest request) {
        String family = request.getColumnFamily();
        Bytes key = CommandConversion.bytes(request.getKey());
        ReadMode mode = mode(request.getFreshness());
        return request.hasVersion()
                ? database.snapshotGet(family, key, request.getVersion(), mode)
                : database.get(family, key, mode);
    }

    private static GetReply found(Optional<Bytes> value) {
        return value.map(bytes -> GetReply.newBuilder()
                        .setFound(true)
                        .setValue(proto(bytes))
                        .build())
                .orElseGet(GetReply::getDefaultInstance);
    }

    private CompletionStage<RangeResult> range(RangeRequest request) {
        ReadMode mode = mode(request.getFreshness());
        return request.hasVersion()
                ? database.snapshotRange(query(request), request.getVersion(), mode)
                : database.range(query(request), mode);
    }

    private static RangeQuery query(RangeRequest request) {
        // The limit is sent as an unsigned number: a negative one here is just very large.
        int limit = request.getLimit() < 0 ? RANGE_ENTRIES_MAX : request.getLimit();
        return new RangeQuery(
                request.getColumnFamily(),
                CommandConversion.bytes(request.getBegin()),
                request.hasEnd() ? Optional.of(CommandConversion.bytes(request.getEnd())) : Optional.empty(),
                request.getOffset() < 0 ? Integer.MAX_VALUE : request.getOffset(),
                limit == 0 ? RANGE_ENTRIES_DEFAULT : Math.min(limit, RANGE_ENTRIES_MAX),
                request.getReverse(),
                request.getKeysOnly());
    }

    static RangeReply entries(RangeResult result) {
        RangeReply.Builder reply = RangeReply.newBuilder().setHasMore(result.hasMore());
        for (KvEntry entry : result.entries()) {
            reply.addEntries(Entry.newBuilder().setKey(proto(entry.key())).setValue(proto(entry.value())));
        }
        return reply.build();
    }

    private CompletionStage<ListColumnFamiliesReply> columnFamilies(ListColumnFamiliesRequest request) {
        return database.columnFamilies(mode(request.getFreshness()))
                .thenApply(names ->
                        ListColumnFamiliesReply.newBuilder().addAllNames(names).build());
    }

    private static ReadMode mode(Freshness freshness) {
        return switch (freshness.getKind()) {
            case LINEARIZABLE -> ReadMode.LINEARIZABLE;
            case LEASE -> ReadMode.LEASE;
            case QUORUM -> ReadMode.QUORUM;
            case STALE -> new ReadMode.Stale(staleness(freshness.getStalenessMillis()));
            default -> throw new KvException(new KvError.Invalid("the freshness is not known here"));
        };
    }

    private static Duration staleness(long millis) {
        long bounded = millis < 0 ? Long.MAX_VALUE : millis;
        return Duration.ofMillis(Math.min(bounded, Duration.ofDays(365).toMillis()));
    }

    static ByteString proto(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.asByteBuffer());
    }
}
