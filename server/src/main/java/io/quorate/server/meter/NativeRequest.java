package io.quorate.server.meter;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.KvStore;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.MeteredRequest;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.Mutation;
import io.quorate.kv.v1.ProgramCall;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.WatchRequest;
import io.quorate.kv.v1.WriteRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call of the native protocol, as the meters see it.
 *
 * @param reply null if there is none
 */
record NativeRequest(
        Supplier<Requester> sender,
        Message request,
        @Nullable Message reply) implements MeteredRequest {

    /** The scope in which the name of a program stands for the keys of its call. */
    static final String PROGRAM = "(program)";

    /** The name of a call's method, or of the operation of a write. */
    static String command(KvMethod<?, ?> method, Message request) {
        if (!(request instanceof WriteRequest write)) {
            return method.name();
        }
        return switch (write.getOperationCase()) {
            case PUT -> "Put";
            case EXPIRING_PUT -> "ExpiringPut";
            case DELETE -> "Delete";
            case COMMIT -> "Commit";
            case CREATE_COLUMN_FAMILY -> "CreateColumnFamily";
            case DROP_COLUMN_FAMILY -> "DropColumnFamily";
            case OPEN_SESSION -> "OpenSession";
            case END_SESSION -> "EndSession";
            case PROGRAM_CALL -> "ProgramCall";
            case DRY_RUN, OPERATION_NOT_SET -> method.name();
        };
    }

    static KeyName keyName(String columnFamily, Bytes key) {
        return new KeyName(columnFamily.equals(KvStore.DEFAULT_COLUMN_FAMILY) ? "" : columnFamily, key);
    }

    @Override
    public Requester requester() {
        return sender.get();
    }

    @Override
    public long bytes() {
        return (long) request.getSerializedSize() + (reply == null ? 0 : reply.getSerializedSize());
    }

    @Override
    public KeyName key() {
        if (request instanceof WriteRequest write) {
            return name(write);
        } else if (request instanceof GetRequest get) {
            return name(get.getColumnFamily(), get.getKey());
        } else if (request instanceof RangeRequest range) {
            return name(range.getColumnFamily(), range.getBegin());
        } else if (request instanceof WatchRequest watch) {
            return name(watch.getColumnFamily(), watch.getPrefix());
        }
        return request instanceof QueryRequest query ? name(query.getProgramCall()) : KeyName.NONE;
    }

    private static KeyName name(WriteRequest write) {
        return switch (write.getOperationCase()) {
            case PUT -> name(write.getPut().getColumnFamily(), write.getPut().getKey());
            case EXPIRING_PUT ->
                name(
                        write.getExpiringPut().getColumnFamily(),
                        write.getExpiringPut().getKey());
            case DELETE ->
                name(write.getDelete().getColumnFamily(), write.getDelete().getKey());
            case COMMIT ->
                write.getCommit().getMutationsCount() == 0
                        ? KeyName.NONE
                        : name(write.getCommit().getMutations(0));
            case CREATE_COLUMN_FAMILY -> keyName(write.getCreateColumnFamily().getName(), Bytes.EMPTY);
            case DROP_COLUMN_FAMILY -> keyName(write.getDropColumnFamily().getName(), Bytes.EMPTY);
            case PROGRAM_CALL -> name(write.getProgramCall());
            case OPEN_SESSION, END_SESSION, DRY_RUN, OPERATION_NOT_SET -> KeyName.NONE;
        };
    }

    private static KeyName name(Mutation mutation) {
        return name(mutation.getColumnFamily(), mutation.getKey());
    }

    private static KeyName name(ProgramCall call) {
        return name(PROGRAM, call.getProgramBytes());
    }

    private static KeyName name(String columnFamily, ByteString key) {
        return keyName(columnFamily, Bytes.wrap(key.toByteArray()));
    }
}
