package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.TransportLimits;
import io.quorate.kv.ColumnFamilies;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOperation;
import io.quorate.kv.Mutation;
import io.quorate.kv.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Checks the limits of a command before it is proposed. */
public final class CommandCheck {

    /** At least what an engine adds to a command in a message. */
    public static final int MESSAGE_OVERHEAD_BYTES = 1 << 10;

    private final KvLimits limits;
    private final IntFunction<Optional<NodeId>> unableToReceive;
    private final ActionCheck actions = new ActionCheck();
    private final MutationCheck mutations = new MutationCheck();

    /** @param unableToReceive finds a member that cannot receive a payload of the given size */
    CommandCheck(KvLimits limits, IntFunction<Optional<NodeId>> unableToReceive) {
        this.limits = limits;
        this.unableToReceive = unableToReceive;
    }

    /**
     * Encodes a command.
     *
     * @throws KvException if it breaks a limit
     */
    Bytes encoded(KvCommand command) {
        require(command.action().dispatch(actions));
        Bytes encoded = KvCommandCodec.encode(command);
        if (encoded.size() > limits.commandBytesMax()) {
            throw new KvException(new KvError.TooLarge(
                    command.action() instanceof KvCommand.Commit ? "transaction" : "command",
                    encoded.size(),
                    limits.commandBytesMax()));
        }
        require(problemWithMembers(encoded.size()));
        return encoded;
    }

    /** A member that cannot receive a command would stay behind it until its upgrade. */
    private Optional<KvError> problemWithMembers(int commandBytes) {
        int payloadBytes = commandBytes + MESSAGE_OVERHEAD_BYTES;
        if (payloadBytes <= TransportLimits.DEFAULT.payloadBytesMax()) {
            return Optional.empty();
        }
        return unableToReceive
                .apply(payloadBytes)
                .map(member -> new KvError.Invalid(
                        "a command of %d bytes is too large for node %s, which runs an older release; upgrade it first"
                                .formatted(commandBytes, member)));
    }

    private static void require(Optional<KvError> problem) {
        if (problem.isPresent()) {
            throw new KvException(problem.get());
        }
    }

    private Optional<KvError> problem(Transaction transaction) {
        int ranges = transaction.reads().size() + transaction.writeConflicts().size();
        if (ranges > KvLimits.CONFLICT_RANGES_MAX) {
            return Optional.of(new KvError.TooMany("conflict ranges", ranges, KvLimits.CONFLICT_RANGES_MAX));
        }
        for (Mutation mutation : transaction.mutations()) {
            Optional<KvError> problem = problemWithName(mutation.columnFamily()).or(() -> mutation.dispatch(mutations));
            if (problem.isPresent()) {
                return problem;
            }
        }
        return problemWithRanges(transaction.reads()).or(() -> problemWithRanges(transaction.writeConflicts()));
    }

    private Optional<KvError> problemWithRanges(List<KeyRange> ranges) {
        for (KeyRange range : ranges) {
            Optional<KvError> problem = problemWithName(range.columnFamily())
                    .or(() -> problemWithBound(range.begin()))
                    .or(() -> range.end().flatMap(this::problemWithBound));
            if (problem.isPresent()) {
                return problem;
            }
        }
        return Optional.empty();
    }

    /** The bound of a range may be one byte longer than a key, so that it can sort just after the longest key. */
    private Optional<KvError> problemWithBound(Bytes end) {
        int limit = limits.keyBytesMax() + 1;
        return end.size() > limit ? Optional.of(new KvError.TooLarge("key", end.size(), limit)) : Optional.empty();
    }

    private static Optional<KvError> problemWithName(String name) {
        return name.length() > ColumnFamilies.NAME_BYTES_MAX
                ? Optional.of(new KvError.Invalid("the name of a column family has at most "
                        + ColumnFamilies.NAME_BYTES_MAX
                        + " letters, not "
                        + name.length()))
                : Optional.empty();
    }

    private final class ActionCheck
            implements KvCommand.Action.Handler<Optional<KvError>>, KvOperation.Handler<Optional<KvError>> {
        @Override
        public Optional<KvError> onWrite(KvCommand.Write write) {
            return problemWithName(write.operation().columnFamily())
                    .or(() -> write.operation().dispatch(this));
        }

        @Override
        public Optional<KvError> onCommit(KvCommand.Commit commit) {
            return problem(commit.transaction());
        }

        @Override
        public Optional<KvError> onOpenSession(KvCommand.OpenSession open) {
            return Optional.empty();
        }

        @Override
        public Optional<KvError> onEndSession(KvCommand.EndSession end) {
            return Optional.empty();
        }

        @Override
        public Optional<KvError> onRun(KvCommand.Run run) {
            return Optional.empty();
        }

        @Override
        public Optional<KvError> onTick(KvCommand.Tick tick) {
            return Optional.empty();
        }

        @Override
        public Optional<KvError> onPut(KvOperation.Put put) {
            return problemWithEntry(put.key(), put.value());
        }

        @Override
        public Optional<KvError> onDelete(KvOperation.Delete delete) {
            return limits.problemWithKey(delete.key());
        }

        @Override
        public Optional<KvError> onCreateColumnFamily(KvOperation.CreateColumnFamily create) {
            return Optional.empty();
        }

        @Override
        public Optional<KvError> onDropColumnFamily(KvOperation.DropColumnFamily drop) {
            return Optional.empty();
        }
    }

    private final class MutationCheck implements Mutation.Handler<Optional<KvError>> {
        @Override
        public Optional<KvError> onPut(Mutation.Put put) {
            return problemWithEntry(put.key(), put.value());
        }

        @Override
        public Optional<KvError> onDelete(Mutation.Delete delete) {
            return limits.problemWithKey(delete.key());
        }

        @Override
        public Optional<KvError> onDeleteRange(Mutation.DeleteRange delete) {
            return problemWithBound(delete.key()).or(() -> delete.end().flatMap(CommandCheck.this::problemWithBound));
        }

        @Override
        public Optional<KvError> onPutStampedKey(Mutation.PutStampedKey put) {
            return problemWithEntry(put.key(), put.value());
        }

        @Override
        public Optional<KvError> onPutStampedValue(Mutation.PutStampedValue put) {
            return problemWithEntry(put.key(), put.value());
        }
    }

    private Optional<KvError> problemWithEntry(Bytes key, Bytes value) {
        return limits.problemWithKey(key).or(() -> limits.problemWithValue(value));
    }
}
