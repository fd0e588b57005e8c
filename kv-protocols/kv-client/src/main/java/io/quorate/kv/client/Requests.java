package io.quorate.kv.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.kv.Fault;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvOperation;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.Transaction;
import io.quorate.kv.v1.Commit;
import io.quorate.kv.v1.CreateColumnFamily;
import io.quorate.kv.v1.Delete;
import io.quorate.kv.v1.DropColumnFamily;
import io.quorate.kv.v1.EndSession;
import io.quorate.kv.v1.Entry;
import io.quorate.kv.v1.Freshness;
import io.quorate.kv.v1.KeyRange;
import io.quorate.kv.v1.Mutation;
import io.quorate.kv.v1.OpenSession;
import io.quorate.kv.v1.Put;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.RangeReply;
import io.quorate.kv.v1.SessionCall;
import io.quorate.kv.v1.SetFaultRequest;
import io.quorate.kv.v1.WriteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Converts between the client's types and the protocol's messages. */
final class Requests {

    private Requests() {}

    static WriteRequest of(KvCommand.Action action, Optional<io.quorate.kv.SessionCall> session) {
        return action.dispatch(new ActionWriter(in(session))).build();
    }

    static WriteRequest of(ProgramCall call, Optional<io.quorate.kv.SessionCall> session) {
        return in(session).setProgramCall(message(call)).build();
    }

    static List<KvEntry> entries(RangeReply reply) {
        List<KvEntry> entries = new ArrayList<>(reply.getEntriesCount());
        for (Entry entry : reply.getEntriesList()) {
            entries.add(new KvEntry(bytes(entry.getKey()), bytes(entry.getValue())));
        }
        return entries;
    }

    static QueryRequest query(ProgramCall call, ReadMode mode) {
        return QueryRequest.newBuilder()
                .setProgramCall(message(call))
                .setFreshness(freshness(mode))
                .build();
    }

    private static io.quorate.kv.v1.ProgramCall message(ProgramCall call) {
        return io.quorate.kv.v1.ProgramCall.newBuilder()
                .setProgram(call.program())
                .addAllArguments(call.arguments().stream().map(Requests::proto).toList())
                .build();
    }

    private static WriteRequest.Builder in(Optional<io.quorate.kv.SessionCall> session) {
        WriteRequest.Builder request = WriteRequest.newBuilder();
        session.ifPresent(call -> request.setSession(SessionCall.newBuilder()
                .setSession(call.session())
                .setSequence(call.sequence())
                .setAcknowledged(call.acknowledged())));
        return request;
    }

    /** Sets the operation of a write request. */
    private record ActionWriter(WriteRequest.Builder request)
            implements KvCommand.Action.Handler<WriteRequest.Builder>, KvOperation.Handler<WriteRequest.Builder> {

        @Override
        public WriteRequest.Builder onWrite(KvCommand.Write write) {
            return write.operation().dispatch(this);
        }

        @Override
        public WriteRequest.Builder onCommit(KvCommand.Commit commit) {
            return request.setCommit(commit(commit.transaction()));
        }

        @Override
        public WriteRequest.Builder onOpenSession(KvCommand.OpenSession open) {
            return request.setOpenSession(OpenSession.newBuilder().setLeaseMillis(open.leaseMillis()));
        }

        @Override
        public WriteRequest.Builder onEndSession(KvCommand.EndSession end) {
            return request.setEndSession(EndSession.newBuilder().setSession(end.session()));
        }

        @Override
        public WriteRequest.Builder onRun(KvCommand.Run run) {
            throw new IllegalArgumentException("only nodes create this command; use KvClient.call");
        }

        @Override
        public WriteRequest.Builder onTick(KvCommand.Tick tick) {
            throw new IllegalArgumentException("only nodes create time ticks");
        }

        @Override
        public WriteRequest.Builder onPut(KvOperation.Put put) {
            return request.setPut(Put.newBuilder()
                    .setColumnFamily(put.columnFamily())
                    .setKey(proto(put.key()))
                    .setValue(proto(put.value())));
        }

        @Override
        public WriteRequest.Builder onDelete(KvOperation.Delete delete) {
            return request.setDelete(
                    Delete.newBuilder().setColumnFamily(delete.columnFamily()).setKey(proto(delete.key())));
        }

        @Override
        public WriteRequest.Builder onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            return request.setCreateColumnFamily(CreateColumnFamily.newBuilder().setName(create.columnFamily()));
        }

        @Override
        public WriteRequest.Builder onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            return request.setDropColumnFamily(DropColumnFamily.newBuilder().setName(drop.columnFamily()));
        }
    }

    private static Commit commit(Transaction transaction) {
        Commit.Builder commit = Commit.newBuilder();
        transaction.readVersion().ifPresent(commit::setReadVersion);
        for (io.quorate.kv.KeyRange range : transaction.reads()) {
            commit.addReads(range(range));
        }
        for (io.quorate.kv.KeyRange range : transaction.writeConflicts()) {
            commit.addWriteConflicts(range(range));
        }
        for (io.quorate.kv.Mutation mutation : transaction.mutations()) {
            commit.addMutations(mutation.dispatch(new MutationEncoder()));
        }
        return commit.build();
    }

    private static final class MutationEncoder implements io.quorate.kv.Mutation.Handler<Mutation.Builder> {

        private static Mutation.Builder message(Mutation.Kind kind, io.quorate.kv.Mutation mutation) {
            return Mutation.newBuilder()
                    .setKind(kind)
                    .setColumnFamily(mutation.columnFamily())
                    .setKey(proto(mutation.key()))
                    .setValue(proto(mutation.value()));
        }

        @Override
        public Mutation.Builder onPut(io.quorate.kv.Mutation.Put put) {
            return message(Mutation.Kind.PUT, put);
        }

        @Override
        public Mutation.Builder onDelete(io.quorate.kv.Mutation.Delete delete) {
            return message(Mutation.Kind.DELETE, delete);
        }

        @Override
        public Mutation.Builder onDeleteRange(io.quorate.kv.Mutation.DeleteRange delete) {
            Mutation.Builder message = message(Mutation.Kind.DELETE_RANGE, delete);
            delete.end().ifPresent(end -> message.setEnd(proto(end)));
            return message;
        }

        @Override
        public Mutation.Builder onPutStampedKey(io.quorate.kv.Mutation.PutStampedKey put) {
            return message(Mutation.Kind.PUT_STAMPED_KEY, put);
        }

        @Override
        public Mutation.Builder onPutStampedValue(io.quorate.kv.Mutation.PutStampedValue put) {
            return message(Mutation.Kind.PUT_STAMPED_VALUE, put);
        }
    }

    private static KeyRange range(io.quorate.kv.KeyRange range) {
        KeyRange.Builder message =
                KeyRange.newBuilder().setColumnFamily(range.columnFamily()).setBegin(proto(range.begin()));
        range.end().ifPresent(end -> message.setEnd(proto(end)));
        return message.build();
    }

    static SetFaultRequest of(Fault fault) {
        return SetFaultRequest.newBuilder()
                .setKind(SetFaultRequest.Kind.valueOf(fault.kind().name()))
                .setOn(SetFaultRequest.Operation.valueOf(
                        fault.on().map(Enum::name).orElse("ANY")))
                .setPerMillion((int) Math.ceil(fault.probability() * 1e6))
                .setDurationMillis(fault.duration().toMillis())
                .build();
    }

    static Freshness freshness(ReadMode mode) {
        Freshness.Builder freshness = Freshness.newBuilder();
        if (mode instanceof ReadMode.Stale stale) {
            freshness
                    .setKind(Freshness.Kind.STALE)
                    .setStalenessMillis(stale.bound().toMillis());
        } else if (mode instanceof ReadMode.Lease) {
            freshness.setKind(Freshness.Kind.LEASE);
        } else if (mode instanceof ReadMode.Quorum) {
            freshness.setKind(Freshness.Kind.QUORUM);
        } else if (!(mode instanceof ReadMode.Linearizable)) {
            throw new IllegalStateException("the protocol has no read mode " + mode);
        }
        return freshness.build();
    }

    static ByteString proto(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.asByteBuffer());
    }

    static Bytes bytes(ByteString bytes) {
        return Bytes.wrap(bytes.toByteArray());
    }
}
