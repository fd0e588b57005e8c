package io.quorate.server.kv;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.KvError;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.KvException;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.SessionCall;
import io.quorate.kv.program.BatchProgram;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.state.LimitedCall;
import io.quorate.kv.state.MergedCall;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.thread.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the writes in which front ends send the requests of their clients. It proposes several as one
 * {@link MergedCall}, and others like any call of a program. Thread-safe.
 *
 * <p>The state does not keep a small reply to a merged write. A retry gets it from the memory of the leader, or else
 * from that of the front end's own node, which applies the write too.
 */
public final class BatchWrites {
    private static final int PART_BYTES_MAX = 2 * BatchMerger.FULL_BYTES;

    /** The outcome of a write that has run, if neither node has its reply any more. */
    private static final ErrorDetail REPLY_LOST = ErrorDetail.newBuilder()
            .setCode(KvErrorCode.OUTCOME_UNKNOWN)
            .setMessage("the write has run, but its reply was lost with a change of the leader")
            .setOutcomeUnknown(true)
            .setRecorded(true)
            .build();

    /**
     * How a call becomes a command.
     *
     * @param commands creates the command for a call, or refuses the call
     * @param mayMerge whether all these members can apply a {@link MergedCall}
     */
    public record Proposing(
            Function<ProgramCall, CompletionStage<KvCommand.Run>> commands,
            Predicate<List<NodeId>> mayMerge,
            WriteGate gate) {}

    private record Write(
            BatchProgram program, ProgramCall call, SessionCall session, CompletableFuture<KvOutcome.Replied> outcome) {
        Bytes requests() {
            return call.arguments().get(call.arguments().size() - 1);
        }

        /** Its call without the requests. */
        ProgramCall kind() {
            return new ProgramCall(
                    call.program(), call.arguments().subList(0, call.arguments().size() - 1));
        }

        void complete(KvOutcome.@Nullable Replied reply, @Nullable Throwable failure) {
            if (failure == null) {
                outcome.complete(reply);
            } else {
                outcome.completeExceptionally(failure);
            }
        }
    }

    private final ReplicatedDatabase replica;
    private final KvDatabase database;
    private final Proposing proposing;
    private final Map<String, BatchProgram> programs = new HashMap<>();
    private final BatchMerger<Write> merger;
    private final OwnReplies ownReplies;

    /** Whether the last entry could be merged. Until then, holding a write would gain nothing. */
    private volatile boolean isMerging;

    /** The size above which a write is not merged. An entry has less than twice as much. */
    private final int bytesMax;

    /** @param database the replica as clients see it */
    public BatchWrites(
            ReplicatedDatabase replica,
            KvDatabase database,
            Programs available,
            KvLimits limits,
            Proposing proposing,
            Scheduler scheduler) {
        this.replica = replica;
        this.database = database;
        this.proposing = proposing;
        this.ownReplies = new OwnReplies(replica);
        this.merger = new BatchMerger<>(scheduler, this::propose);
        this.bytesMax = limits.commandBytesMax() >= 4 * PART_BYTES_MAX ? PART_BYTES_MAX : 0;
        for (KvProgram program : available.all().values()) {
            if (program instanceof BatchProgram batching) {
                programs.putIfAbsent(program.name(), batching);
            }
        }
    }

    /** Whether a write of a front end is a batch, of which its session has one open at a time. */
    public boolean isBatch(WriteRequest request) {
        return programs.containsKey(request.getProgramCall().getProgram())
                && request.getProgramCall().getArgumentsCount() > 0
                && request.getSession().getSequence() == request.getSession().getAcknowledged() + 1;
    }

    /** The service for the writes that {@link #isBatch} accepts. It forwards none. */
    public KvService service(Failures failures) {
        MethodTable table = new MethodTable(failures);
        table.onCall(KvMethod.WRITE, this::write);
        return table;
    }

    private CompletionStage<WriteReply> write(WriteRequest request) {
        ProgramCall call = CommandConversion.call(request.getProgramCall());
        Write write = new Write(
                Objects.requireNonNull(programs.get(call.program())),
                call,
                CommandConversion.session(request).orElseThrow(),
                new CompletableFuture<>());
        int bytes = request.getSerializedSize();
        if (bytes > bytesMax) {
            proposeAlone(write);
        } else if (isMerging) {
            merger.add(write.kind(), write, bytes);
        } else {
            propose(List.of(write));
        }
        return write.outcome()
                .exceptionally(failure -> replyToRetry(write.session(), failure))
                .thenApply(DatabaseService::reply);
    }

    /** A session that has run a merged write rejects its retry as acknowledged. */
    private KvOutcome.Replied replyToRetry(SessionCall call, Throwable failure) {
        if (FutureFailure.of(failure) instanceof KvException rejected
                && rejected.error() instanceof KvError.BadSequence bad
                && bad.acknowledged() == call.sequence()) {
            return replica.recentReply(call).orElseThrow(() -> KvFailure.answer(REPLY_LOST));
        }
        throw new CompletionException(FutureFailure.of(failure));
    }

    /**
     * Forwards a batch, and returns the leader's answer. Between sites, this node may apply the batch a round trip
     * earlier, and then returns its own reply.
     */
    public CompletableFuture<WriteReply> forward(
            WriteRequest request, Supplier<CompletableFuture<WriteReply>> toLeader) {
        if (!replica.awaitForwarded()) {
            return toLeader.get();
        }
        SessionCall call = CommandConversion.session(request).orElseThrow();
        CompletableFuture<WriteReply> own = ownReplies.await(call).thenApply(DatabaseService::reply);
        CompletableFuture<WriteReply> first = toLeader.get().applyToEither(own, reply -> reply);
        return first.whenComplete((reply, failure) -> ownReplies.forget(call));
    }

    /**
     * Handles the failure of a batch at the node of its front end: if the leader has lost the reply, this node looks
     * for its own, once it has applied the write.
     */
    public CompletionStage<WriteReply> recover(WriteRequest request, KvFailure failure) {
        if (!failure.detail().getCode().equals(KvErrorCode.OUTCOME_UNKNOWN)
                || !failure.detail().getRecorded()) {
            return CompletableFuture.failedStage(failure);
        }
        SessionCall call = CommandConversion.session(request).orElseThrow();
        KvFailure behind =
                KvFailure.answer(REPLY_LOST.toBuilder().setRecorded(false).build());
        return replica.readVersion(ReadMode.LINEARIZABLE)
                .handle((version, unread) -> replica.recentReply(call)
                        .map(DatabaseService::reply)
                        .orElseThrow(() -> unread == null ? failure : behind));
    }

    private CompletionStage<?> propose(List<Write> writes) {
        return CompletableFuture.completedFuture(writes)
                .thenCompose(this::merge)
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        writes.forEach(write -> write.complete(null, failure));
                    }
                });
    }

    private CompletionStage<Void> merge(List<Write> writes) {
        List<MergedCall.Part> parts;
        try {
            parts = partsOf(writes);
        } catch (KvException malformed) {
            return proposeEachAlone(writes);
        }
        ProgramCall first = writes.get(0).call();
        List<Bytes> arguments = new ArrayList<>(first.arguments());
        arguments.set(arguments.size() - 1, MergedCall.requestsOf(parts));
        return proposing
                .commands()
                .apply(new ProgramCall(first.program(), arguments))
                .thenCompose(call -> proposeMerged(new MergedCall(call, parts), writes));
    }

    private static List<MergedCall.Part> partsOf(List<Write> writes) {
        List<MergedCall.Part> parts = new ArrayList<>(writes.size());
        for (Write write : writes) {
            SessionCall call = write.session();
            int count = writes.size() == 1 ? 0 : write.program().count(write.requests());
            parts.add(new MergedCall.Part(call.session(), call.sequence(), count, write.requests()));
        }
        return parts;
    }

    private CompletionStage<Void> proposeMerged(MergedCall merged, List<Write> writes) {
        boolean isAllowed = merged.call().program().equals(LimitedCall.ID)
                && proposing.mayMerge().test(merged.call().members());
        isMerging = isAllowed;
        return isAllowed
                ? run(merged.encode(), Optional.empty())
                        .thenAccept(result -> distribute(writes, result))
                        .exceptionallyCompose(failure -> separateIfDiskIsFull(writes, failure))
                : proposeEachAlone(writes);
    }

    /** A full disk refuses an entry if any of its writes adds data. The others may still run. */
    private CompletionStage<Void> separateIfDiskIsFull(List<Write> writes, Throwable failure) {
        return writes.size() > 1
                        && FutureFailure.of(failure) instanceof ConsensusException refused
                        && refused.error() instanceof ConsensusError.DiskFull
                ? proposeEachAlone(writes)
                : CompletableFuture.failedStage(failure);
    }

    private CompletionStage<Void> proposeEachAlone(List<Write> writes) {
        return CompletableFuture.allOf(writes.stream().map(this::proposeAlone).toArray(CompletableFuture[]::new));
    }

    private CompletionStage<KvOutcome.Replied> run(KvCommand.Run command, Optional<SessionCall> session) {
        return proposing.gate().pass(() -> database.run(command, session));
    }

    /** The result never fails. */
    private CompletableFuture<?> proposeAlone(Write write) {
        return proposing
                .commands()
                .apply(write.call())
                .thenCompose(command -> run(command, Optional.of(write.session())))
                .whenComplete(write::complete)
                .handle((reply, failure) -> write)
                .toCompletableFuture();
    }

    private void distribute(List<Write> writes, KvOutcome.Replied result) {
        List<Optional<KvOutcome>> outcomes = MergedCall.decodeOutcomes(result.reply());
        for (int i = 0; i < writes.size(); i++) {
            Write write = writes.get(i);
            Optional<KvOutcome> outcome = outcomes.get(i);
            if (outcome.isEmpty()) {
                proposeAlone(write);
                continue;
            }
            try {
                write.complete(Outcomes.reply(Outcomes.inSession(outcome.get())), null);
            } catch (KvException rejected) {
                write.complete(null, rejected);
            }
        }
    }
}
