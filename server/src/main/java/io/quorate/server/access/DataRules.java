package io.quorate.server.access;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.api.Bytes;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.program.KeyRanges;
import io.quorate.kv.program.TimeToLive;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.v1.Commit;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.KeyRange;
import io.quorate.kv.v1.ListColumnFamiliesRequest;
import io.quorate.kv.v1.Mutation;
import io.quorate.kv.v1.ProgramCall;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.ReadVersionRequest;
import io.quorate.kv.v1.WatchRequest;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.peer.Features;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks a call of Quorate's own protocol against the grants of a user who lacks the method's role. What it does not
 * know, it refuses.
 */
final class DataRules {

    /** The programs behind other protocols, whose front ends check the keys. */
    static final Set<String> FRONT_END_PROGRAMS = Set.of("resp", "etcd");

    /** A versionstamp replaces this many bytes at the end of a key. */
    private static final int STAMP_BYTES = 10;

    /**
     * What a user lacks.
     *
     * @param what an infinitive, such as "write 'a' in 'default'"
     */
    record Lack(Refusal.Reason reason, String what) {}

    private final Rights rights;

    DataRules(Rights rights) {
        this.rights = rights;
    }

    /** What no role allows, or not to this user; empty if the request is no such call. */
    static Optional<Lack> closedProgram(Rights rights, Message request) {
        String program = programOf(request);
        boolean isClosed = Features.NODE_PROGRAMS.contains(program)
                || (program.equals("resp") && rights.redisLimits().isPresent());
        return isClosed ? lacksProgram(program) : Optional.empty();
    }

    /** The program that a request calls; empty if it calls none. */
    static String programOf(Message request) {
        if (request instanceof WriteRequest write) {
            return write.getProgramCall().getProgram();
        }
        return request instanceof QueryRequest query ? query.getProgramCall().getProgram() : "";
    }

    Optional<Lack> check(Message request) {
        if (request instanceof WriteRequest write) {
            return check(write);
        } else if (request instanceof GetRequest get) {
            return key(false, get.getColumnFamily(), get.getKey());
        } else if (request instanceof RangeRequest range) {
            return range(false, range.getColumnFamily(), bytes(range.getBegin()), end(range.hasEnd(), range.getEnd()));
        } else if (request instanceof WatchRequest watch) {
            return prefix(false, watch.getColumnFamily(), bytes(watch.getPrefix()));
        } else if (request instanceof QueryRequest query) {
            return program(false, query.getProgramCall());
        }
        boolean isAboutNoKey = request instanceof ReadVersionRequest || request instanceof ListColumnFamiliesRequest;
        return unless(isAboutNoKey && (rights.mayReadSome(Space.KEYS) || writes()), "make this call");
    }

    private Optional<Lack> check(WriteRequest write) {
        return switch (write.getOperationCase()) {
            case PUT ->
                key(true, write.getPut().getColumnFamily(), write.getPut().getKey());
            case DELETE ->
                key(true, write.getDelete().getColumnFamily(), write.getDelete().getKey());
            case EXPIRING_PUT ->
                key(
                        true,
                        write.getExpiringPut().getColumnFamily(),
                        write.getExpiringPut().getKey());
            case CREATE_COLUMN_FAMILY ->
                prefix(true, write.getCreateColumnFamily().getName(), Bytes.EMPTY);
            case DROP_COLUMN_FAMILY -> destruction(write.getDropColumnFamily().getName());
            case COMMIT -> commit(write.getCommit());
            case PROGRAM_CALL -> program(true, write.getProgramCall());
            case OPEN_SESSION, END_SESSION -> unless(writes(), "write");
            case DRY_RUN, OPERATION_NOT_SET -> unless(false, "make this call");
        };
    }

    private boolean writes() {
        return rights.mayWriteSome(Space.KEYS) || rights.mayWriteSome(Space.PROGRAMS);
    }

    private Optional<Lack> commit(Commit commit) {
        return Stream.of(
                        Stream.of(unless(writes(), "write")),
                        commit.getReadsList().stream().map(read -> range(false, read)),
                        commit.getWriteConflictsList().stream().map(each -> range(true, each)),
                        commit.getMutationsList().stream().map(this::mutation))
                .flatMap(Function.identity())
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<Lack> mutation(Mutation mutation) {
        String family = mutation.getColumnFamily();
        Bytes key = bytes(mutation.getKey());
        return switch (mutation.getKind()) {
            case PUT, DELETE, PUT_STAMPED_VALUE -> key(true, family, mutation.getKey());
            case PUT_STAMPED_KEY -> prefix(true, family, key.slice(0, Math.max(0, key.size() - STAMP_BYTES)));
            case DELETE_RANGE ->
                key.isEmpty() && !mutation.hasEnd()
                        ? destruction(family)
                        : range(true, family, key, end(mutation.hasEnd(), mutation.getEnd()));
            case UNRECOGNIZED -> unless(false, "make this call");
        };
    }

    private Optional<Lack> destruction(String family) {
        return prefix(true, family, Bytes.EMPTY).or(() -> unless(rights.mayDestroy(), "destroy " + quote(family)));
    }

    private Optional<Lack> program(boolean writes, ProgramCall call) {
        String name = call.getProgram();
        if (name.equals(TimeToLive.ID.name())) {
            return timeToLive(call.getArgumentsList());
        }
        KeyRanges allowed = writes ? rights.writable(Space.PROGRAMS) : rights.readable(Space.PROGRAMS);
        return allowed.contains(Bytes.utf8(name)) && !FRONT_END_PROGRAMS.contains(name)
                ? Optional.empty()
                : lacksProgram(name);
    }

    /** Its other queries list the deadlines of all keys. */
    private Optional<Lack> timeToLive(List<ByteString> arguments) {
        String action = arguments.size() < 3 ? "" : arguments.get(0).toStringUtf8();
        return action.equals("put") || action.equals("left")
                ? key(action.equals("put"), arguments.get(1).toStringUtf8(), arguments.get(2))
                : lacksProgram(TimeToLive.ID.name());
    }

    private static Optional<Lack> lacksProgram(String name) {
        return unless(false, "call the program " + quote(name));
    }

    private Optional<Lack> key(boolean writes, String family, ByteString key) {
        Bytes only = bytes(key);
        return allowed(writes, family).contains(only) ? Optional.empty() : lacks(writes, family, Grants.quote(only));
    }

    private Optional<Lack> prefix(boolean writes, String family, Bytes prefix) {
        return range(writes, family, prefix, RangeQuery.afterPrefix(prefix));
    }

    private Optional<Lack> range(boolean writes, KeyRange range) {
        return range(writes, range.getColumnFamily(), bytes(range.getBegin()), end(range.hasEnd(), range.getEnd()));
    }

    private Optional<Lack> range(boolean writes, String family, Bytes begin, Optional<Bytes> end) {
        return allowed(writes, family).covers(begin, end)
                ? Optional.empty()
                : lacks(writes, family, Grants.describe(begin, end));
    }

    private KeyRanges allowed(boolean writes, String family) {
        return writes ? rights.writable(Space.KEYS, family) : rights.readable(Space.KEYS, family);
    }

    /** Whether the user may know that a column family exists. */
    boolean sees(String family) {
        return !allowed(false, family).isEmpty() || !allowed(true, family).isEmpty();
    }

    private static Optional<Lack> lacks(boolean writes, String family, String keys) {
        return Optional.of(new Lack(Refusal.Reason.KEY, (writes ? "write " : "read ") + keys + " in " + quote(family)));
    }

    private static Optional<Lack> unless(boolean isAllowed, String what) {
        return isAllowed ? Optional.empty() : Optional.of(new Lack(Refusal.Reason.COMMAND, what));
    }

    private static String quote(String name) {
        return Grants.quote(Bytes.utf8(name));
    }

    static Optional<Bytes> end(boolean hasEnd, ByteString end) {
        return hasEnd ? Optional.of(bytes(end)) : Optional.empty();
    }

    static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }
}
