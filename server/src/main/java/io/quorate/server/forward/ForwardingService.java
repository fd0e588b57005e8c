package io.quorate.server.forward;

import com.google.protobuf.Message;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.Freshness;
import io.quorate.kv.v1.GetRequest;
import io.quorate.kv.v1.ListColumnFamiliesRequest;
import io.quorate.kv.v1.QueryRequest;
import io.quorate.kv.v1.RangeRequest;
import io.quorate.kv.v1.WriteReply;
import io.quorate.kv.v1.WriteRequest;
import io.quorate.server.kv.BatchWrites;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.thread.Scheduler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Forwards a call to the leader, once, if this node would refuse it because it does not lead. The caller gets the
 * leader's answer. Streams are never forwarded.
 *
 * <p>While this node is behind, {@link #to} and {@link #merging} also let the leader answer reads, which would wait
 * here until the node has caught up.
 */
public final class ForwardingService implements KvService {
    /**
     * Limits the text of a failure that is quoted in an error message, so that the message fits into a protocol header.
     */
    private static final int REASON_LENGTH_MAX = 300;

    /** How often a call is tried again while the leader's report is pending: for about 2 s. */
    private static final int REPORT_POLLS_MAX = 100;

    /** Further reads wait at this node, which limits the replies that queue at the leader. */
    static final int LEADER_READS_MAX = 256;

    /** A range counts as this many reads, since its reply may have megabytes. */
    static final int READS_PER_RANGE = 32;

    /**
     * This node's part of a group.
     *
     * @param redirectsTo the leader, if this node would refuse a write for no other reason
     * @param isBehind whether the leader should answer the reads that need a fresh state
     * @param timeoutNanos how long the leader may take
     */
    public record GroupParts(
            Supplier<Optional<Member>> redirectsTo,
            BooleanSupplier isBehind,
            BatchWrites batches,
            PeerForwarding peers,
            long timeoutNanos,
            Scheduler scheduler) {}

    private final GroupParts group;
    private final MethodTable own;
    private final KvService ownBatches;
    private final IntFunction<String> callersAddress;
    private final Semaphore leaderReads = new Semaphore(LEADER_READS_MAX);

    /**
     * @param own serves the calls at this node
     * @param callersAddress returns the address at which this service's callers can reach a member, over their own
     *     protocol
     */
    public ForwardingService(GroupParts group, MethodTable own, IntFunction<String> callersAddress) {
        this.group = group;
        this.own = own;
        this.ownBatches = group.batches().service(own.failures());
        this.callersAddress = callersAddress;
    }

    /** Serves the batches of the front ends of any node, without forwarding them. */
    public KvService localBatches() {
        return ownBatches;
    }

    /**
     * Returns a view of this service for {@code caller}, which forwards no call after that caller has given up, or its
     * timeout has expired.
     */
    public KvService to(KvCaller caller, BooleanSupplier hasGivenUp) {
        Duration longest = Duration.ofNanos(group.timeoutNanos());
        long patience = caller.patience()
                .filter(timeout -> timeout.compareTo(longest) < 0)
                .orElse(longest)
                .toNanos();
        Scheduler scheduler = group.scheduler();
        long deadline = scheduler.nanoTime() + patience;
        LongSupplier nanosLeft = () -> hasGivenUp.getAsBoolean() ? 0 : deadline - scheduler.nanoTime();
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                return isForLeader(request)
                        ? readAtLeader(method, request, nanosLeft)
                        : new Call<>(method, request, nanosLeft, false).start(own);
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return own.open(method, request, sink);
            }
        };
    }

    /** Makes a call for a front end, which repeats a write in a session until it has an outcome. */
    @Override
    public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
        boolean isRepeated = request instanceof WriteRequest write && write.hasSession();
        return new Call<>(method, request, group::timeoutNanos, isRepeated).start(own);
    }

    /** Returns a view of this service in which the leader merges batches; see {@link KvNode#batchService}. */
    public KvService merging() {
        return new KvService() {
            // The cast is safe: only the method WRITE has a WriteRequest.
            @SuppressWarnings("unchecked")
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(KvMethod<Q, A> method, Q request) {
                if (request instanceof WriteRequest write && group.batches().isBatch(write)) {
                    return (CompletionStage<A>) writeBatch(write);
                }
                return isForLeader(request)
                        ? readAtLeader(method, request, group::timeoutNanos)
                        : ForwardingService.this.call(method, request);
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return own.open(method, request, sink);
            }
        };
    }

    private CompletionStage<WriteReply> writeBatch(WriteRequest write) {
        return new BatchCall(write)
                .start(ownBatches)
                .exceptionallyCompose(failure -> group.batches().recover(write, KvFailure.of(failure)));
    }

    private boolean isForLeader(Message request) {
        return isFreshRead(request) && group.isBehind().getAsBoolean();
    }

    /** A read version is not among them, since its caller may go on with stale reads at this node. */
    private static boolean isFreshRead(Message request) {
        if (request instanceof GetRequest get) {
            return isFresh(get.getFreshness());
        }
        if (request instanceof RangeRequest range) {
            return isFresh(range.getFreshness());
        }
        if (request instanceof QueryRequest query) {
            return isFresh(query.getFreshness());
        }
        return request instanceof ListColumnFamiliesRequest list && isFresh(list.getFreshness());
    }

    private static boolean isFresh(Freshness freshness) {
        return freshness.getKind() != Freshness.Kind.STALE;
    }

    /** Only a reply of the leader counts. After any failure, the read waits at this node. */
    private <Q extends Message, A extends Message> CompletionStage<A> readAtLeader(
            KvMethod<Q, A> method, Q request, LongSupplier nanosLeft) {
        Call<Q, A> here = new Call<>(method, request, nanosLeft, false);
        NodeId leader = group.redirectsTo().get().map(Member::id).orElse(null);
        long timeout = nanosLeft.getAsLong();
        int reads = method == KvMethod.RANGE ? READS_PER_RANGE : 1;
        if (leader == null || timeout <= 0 || !leaderReads.tryAcquire(reads)) {
            return here.start(own);
        }
        return group.peers()
                .call(leader, method, request, timeout, () -> !leads(leader))
                .whenComplete((reply, failure) -> leaderReads.release(reads))
                .exceptionallyCompose(failure -> here.start(own));
    }

    private boolean leads(NodeId node) {
        return group.redirectsTo().get().map(Member::id).equals(Optional.of(node));
    }

    /** One call, from this node to the leader's answer. */
    private class Call<Q extends Message, A extends Message> {
        private final KvMethod<Q, A> method;
        private final LongSupplier nanosLeft;
        private final boolean isRepeated;
        final Q request;
        private int reportPolls;

        Call(KvMethod<Q, A> method, Q request, LongSupplier nanosLeft, boolean isRepeated) {
            this.method = method;
            this.request = request;
            this.nanosLeft = nanosLeft;
            this.isRepeated = isRepeated;
        }

        /** A write skips the refusal, which would cost several exceptions. */
        final CompletionStage<A> start(KvService local) {
            Optional<Member> leader =
                    method == KvMethod.WRITE ? group.redirectsTo().get() : Optional.empty();
            if (leader.isPresent()) {
                return forward(
                        leader.get().id(), () -> own.failures().of(new ConsensusError.NotLeader(leader).asException()));
            }
            return local.call(method, request).exceptionallyCompose(failure -> onRefusal(KvFailure.of(failure)));
        }

        private CompletableFuture<A> onRefusal(KvFailure refusal) {
            int leader = refusal.detail().getLeader();
            return refusal.detail().getCode().equals(KvErrorCode.NOT_LEADER) && leader != 0
                    ? forward(NodeId.of(leader), () -> refusal)
                    : CompletableFuture.failedFuture(refusal);
        }

        private CompletableFuture<A> forward(NodeId leader, Supplier<KvFailure> refusal) {
            long timeout = nanosLeft.getAsLong();
            if (timeout <= 0) {
                return CompletableFuture.failedFuture(refusal.get());
            }
            return send(leader, timeout)
                    .thenApply(ForwardingService.this::forCaller)
                    .exceptionallyCompose(failure -> onFailure(leader, refusal, KvFailure.of(failure)));
        }

        /**
         * A call that could not be sent before the leader's report waits for that. One that its front end repeats does
         * not: it comes again without the requests whose clients have left.
         */
        private CompletionStage<A> onFailure(NodeId leader, Supplier<KvFailure> refusal, KvFailure failure) {
            boolean isUnsent = !failure.isAnswer() && !failure.detail().getOutcomeUnknown();
            Optional<CompletionStage<Void>> next = isUnsent && !isRepeated && ++reportPolls <= REPORT_POLLS_MAX
                    ? group.peers().nextAttempt(leader)
                    : Optional.empty();
            if (next.isPresent()) {
                return next.get().thenCompose(due -> forward(leader, refusal));
            }
            return CompletableFuture.failedFuture(failureForCaller(method, refusal.get(), failure));
        }

        CompletableFuture<A> send(NodeId leader, long timeoutNanos) {
            return group.peers().call(leader, method, request, timeoutNanos, () -> isObsoleteAt(leader));
        }

        /**
         * A call that is repeated goes to a new leader at once. Any other waits for the former, which may still know
         * its outcome.
         */
        final boolean isObsoleteAt(NodeId leader) {
            return isRepeated && !leads(leader);
        }
    }

    private final class BatchCall extends Call<WriteRequest, WriteReply> {
        BatchCall(WriteRequest batch) {
            super(KvMethod.WRITE, batch, group::timeoutNanos, true);
        }

        @Override
        CompletableFuture<WriteReply> send(NodeId leader, long timeoutNanos) {
            return group.batches()
                    .forward(
                            request,
                            () -> group.peers().writeBatch(leader, request, timeoutNanos, () -> isObsoleteAt(leader)));
        }
    }

    /** The leader's reply, with the members' addresses replaced by those for the caller's protocol. */
    // The cast is safe: the translated reply has the same type as the original.
    @SuppressWarnings("unchecked")
    private <A extends Message> A forCaller(A reply) {
        if (!(reply instanceof ClusterHealthReply health)) {
            return reply;
        }
        ClusterHealthReply.Builder translated = health.toBuilder();
        translated
                .getMembersBuilderList()
                .forEach(member -> member.setClientAddress(callersAddress.apply(member.getNode())));
        return (A) translated.build();
    }

    /**
     * The failure to return to the caller. If the leader did not answer, or no longer leads, the caller gets a refusal
     * that names the leader to try next. If a write may have taken effect, the caller gets an unknown outcome instead.
     */
    private static KvFailure failureForCaller(KvMethod<?, ?> method, KvFailure refusal, KvFailure failure) {
        ErrorDetail detail = failure.detail();
        boolean mayHaveWritten = method == KvMethod.WRITE && detail.getOutcomeUnknown();
        boolean leadsNoMore = detail.getCode().equals(KvErrorCode.NOT_LEADER);
        if (failure.isAnswer() && !leadsNoMore) {
            return failure;
        }
        if (mayHaveWritten) {
            return KvFailure.answer(
                    KvErrorCode.OUTCOME_UNKNOWN,
                    "the write was passed to the leader, and its outcome is unknown: " + bounded(detail),
                    true);
        }
        return leadsNoMore ? refusal : notForwarded(refusal, bounded(detail));
    }

    private static KvFailure notForwarded(KvFailure refusal, String reason) {
        return refusal.withMessage(refusal.getMessage() + "; this node could not forward the call: " + reason);
    }

    private static String bounded(ErrorDetail detail) {
        String message = detail.getMessage();
        return message.length() <= REASON_LENGTH_MAX ? message : message.substring(0, REASON_LENGTH_MAX) + "…";
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, KvSink<A> sink) {
        return own.open(method, request, sink);
    }
}
