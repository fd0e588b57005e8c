package io.quorate.kv.resp.batch;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.resp.program.LargeUnit;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One client request, from its decoding until its reply is sent. */
public final class Job {

    /** Hears how a client's request goes. It is called on the connection's event loop. */
    public interface Observer {

        /** Whether the request's user still has the rights with which it was authorized. */
        boolean hasSameRights();

        /**
         * The program has run the unit. This is reported even if the client has gone.
         *
         * @param replies of its steps; none if they are large
         * @param report an encoded {@code UnitReport}, if there is one
         */
        void onResult(List<Bytes> replies, @Nullable Bytes report);

        /** The call has failed. After {@code UNKNOWN}, no reply follows. */
        void onFailure(RequestOutcome outcome);

        /** The request has blocked until other clients acted, or its timeout passed. */
        void onWaited();

        /** The reply is being sent, or dropped if it is silenced or the client has gone. */
        void onReply(Bytes start, long bytes);
    }

    private static final byte[] NO_UNIT = {};

    private static final String OLD_VERSION =
            "ERR this command needs a newer version of the program 'resp', which begins once every"
                    + " member is upgraded and none has set kv.allow_downgrade; see 'quorate status'";

    private final boolean writes;
    private Access access;
    private final byte[] unit;
    private final Function<UnitResult, Bytes> onResult;
    private Function<RespError, Bytes> onRefusal = Reply::of;
    private @Nullable Supplier<Bytes> onOldVersion;
    private boolean barrier;
    private boolean needsVersion;
    private boolean silent;
    private boolean deferred;
    private boolean brief;
    private boolean dropped;
    private @Nullable Runnable onTurn;
    private @Nullable Supplier<@Nullable Bytes> poll;
    private @Nullable CompletableFuture<?> awaited;
    private @Nullable Job predecessor;
    private @Nullable Supplier<Bytes> trailer;
    private @Nullable Consumer<Bytes> onClosingReply;
    private int heldBytes;
    private int batchSizeMax = Integer.MAX_VALUE;
    private int parts;
    private int steps;
    private @Nullable Observer observer;
    private @Nullable Function<List<List<Bytes>>, List<Bytes>> onAttached;
    private @Nullable Bytes reply;

    /** The reply, if it is so large that it is sent in pieces. {@link #reply} is then empty. */
    private @Nullable List<Bytes> pieces;

    private Job(Access access, byte[] unit, Function<UnitResult, Bytes> onResult) {
        this.access = access;
        this.writes = access == Access.WRITE;
        this.unit = unit;
        this.heldBytes = unit.length;
        this.onResult = onResult;
    }

    /** A request that the program executes; {@code onResult} builds its reply. */
    public static Job of(Access access, Unit unit, Function<UnitResult, Bytes> onResult) {
        Job job = new Job(access, unit.encode(), onResult);
        job.needsVersion = unit.needsVersion();
        job.steps = unit.steps().size();
        for (Unit.Step step : unit.steps()) {
            job.parts += step.request().size();
        }
        return job;
    }

    /** A request whose reply is already known. */
    public static Job answered(Bytes reply) {
        Job job = new Job(Access.READ, NO_UNIT, result -> reply);
        job.reply = reply;
        return job.holding(reply.size());
    }

    /**
     * Creates a job that is not sent in a batch, but gets its reply from {@link #answer}. Later jobs of the connection
     * wait for it.
     *
     * @param onTurn runs once, when the connection's earlier requests have been answered
     */
    public static Job deferred(Runnable onTurn) {
        Job job = new Job(Access.READ, NO_UNIT, result -> Bytes.EMPTY);
        job.deferred = true;
        job.onTurn = onTurn;
        return job.asBarrier();
    }

    /**
     * Creates a {@link #brief} deferred job that is no barrier: later requests are decoded, but do not run before it is
     * answered.
     *
     * @param poll is asked whenever this is the oldest job of a pipeline that advances. It returns the reply, which is
     *     then sent at once, or null to wait on
     */
    public static Job polling(Supplier<@Nullable Bytes> poll) {
        Job job = new Job(Access.READ, NO_UNIT, result -> Bytes.EMPTY);
        job.deferred = true;
        job.poll = poll;
        return job.brief();
    }

    /** Makes this job, and so the later ones, wait for an event. The caller must then advance. */
    public Job after(CompletableFuture<?> event) {
        Job wait = polling(() -> event.isDone() ? Bytes.EMPTY : null);
        wait.awaited = event;
        return after(wait);
    }

    /** Makes another job join the pipeline just before this one. */
    public Job after(Job earlier) {
        predecessor = earlier;
        return this;
    }

    /** Sets what is computed when the reply is sent, and follows it even if it is silenced. */
    public Job followedBy(Supplier<Bytes> pushes) {
        trailer = pushes;
        return this;
    }

    /**
     * Says that the unit's first and last step are not the client's. Their replies are left out of the result, and the
     * last one is passed on.
     */
    public Job enclosed(Consumer<Bytes> onLast) {
        onClosingReply = onLast;
        return this;
    }

    public Job observedBy(Observer watcher) {
        observer = watcher;
        return this;
    }

    /** Says that the job's time was spent waiting for other clients. */
    public void markWaited() {
        if (observer != null) {
            observer.onWaited();
        }
    }

    void onFailure(RequestOutcome outcome) {
        if (observer != null) {
            observer.onFailure(outcome);
        }
    }

    boolean isAnsweredOrHasSameRights() {
        return reply != null || observer == null || observer.hasSameRights();
    }

    /** Says that the connection has ended. The observer still hears the reply, now or when it comes. */
    void drop() {
        dropped = true;
        onAnswered();
    }

    private void onAnswered() {
        if (dropped) {
            onSent();
        }
    }

    void onSent() {
        if (observer != null && pieces != null && !pieces.isEmpty()) {
            observer.onReply(
                    pieces.get(0), pieces.stream().mapToLong(Bytes::size).sum());
        } else if (observer != null && reply != null) {
            observer.onReply(reply, reply.size());
        }
    }

    /** Passes on the report that may follow the replies of the steps, and returns those. */
    private <R> List<R> withoutReport(List<R> all, Function<R, Bytes> join, List<Bytes> shown) {
        boolean hasReport = all.size() > steps;
        if (observer != null) {
            observer.onResult(shown, hasReport ? join.apply(all.get(steps)) : null);
        }
        return hasReport ? all.subList(0, steps) : all;
    }

    private <R> List<R> ofClient(List<R> replies, Function<R, Bytes> join) {
        if (onClosingReply == null) {
            return replies;
        }
        int last = replies.size() - 1;
        onClosingReply.accept(join.apply(replies.get(last)));
        return replies.subList(1, last);
    }

    @Nullable
    Job predecessor() {
        return predecessor;
    }

    Bytes withTrailer(Bytes sent) {
        Bytes pushes = trailer == null ? Bytes.EMPTY : trailer.get();
        return pushes.isEmpty() ? sent : sent.concat(pushes);
    }

    /** Marks a {@link #deferred} job that is answered soon, whatever other clients do. */
    public Job brief() {
        brief = true;
        return this;
    }

    /** Sets the reply of a {@link #deferred} job. The caller must then advance the job's pipeline. */
    public void answer(Bytes answer) {
        boolean isLarge = answer.size() > ProgramContext.REPLY_BYTES_MAX;
        pieces = isLarge ? List.of(answer) : null;
        reply = isLarge ? Bytes.EMPTY : answer;
        onAnswered();
    }

    /**
     * Adds to the memory that is counted for this job, beyond the size of its encoded {@link Unit}. Call it before the
     * job joins a pipeline.
     */
    public Job holding(int bytes) {
        heldBytes += bytes;
        return this;
    }

    /**
     * Sets how a large reply is built from the pieces of each step's reply. Without this, the pieces are joined, and
     * the job handles them like any result.
     */
    public Job ifLarge(Function<List<List<Bytes>>, List<Bytes>> answer) {
        onAttached = answer;
        return this;
    }

    /** Drops the reply instead of sending it. */
    public Job silenced() {
        silent = true;
        return this;
    }

    /**
     * Makes this job a barrier: the connection's later requests wait until it is answered. Use it if the job's result
     * changes how later requests are interpreted, or if they could change state that the job's reply depends on.
     */
    public Job asBarrier() {
        barrier = true;
        return this;
    }

    /** Sets the reply that the client gets instead of the error, if the job's commands could not be run. */
    public Job ifRefused(Function<RespError, Bytes> answer) {
        onRefusal = answer;
        return this;
    }

    /**
     * Sets the reply that the client gets instead of an error if the cluster runs a version of the Redis program that
     * is too old for this job.
     */
    public Job ifOldVersion(Supplier<Bytes> answer) {
        onOldVersion = answer;
        return this;
    }

    Access access() {
        return access;
    }

    /** The encoded unit; empty if the program has nothing to do. */
    public byte[] unit() {
        return unit;
    }

    public boolean writes() {
        return writes;
    }

    /** The memory that the program needs for the request. */
    int heapBytes() {
        return (int) Math.min(Integer.MAX_VALUE, unit.length + (long) LargeUnit.PART_BYTES * parts);
    }

    /** Has the job sent by itself, as a {@link LargeUnit}. */
    void makeLarge() {
        access = Access.LARGE;
        needsVersion = true;
        batchSizeMax = 1;
    }

    /** Takes the replies of a {@link LargeUnit} that has run. */
    void attach(List<List<Bytes>> all) {
        List<List<Bytes>> replies = ofClient(withoutReport(all, Pieces::join, List.of()), Pieces::join);
        if (onAttached != null) {
            pieces = onAttached.apply(replies);
            reply = Bytes.EMPTY;
        } else {
            reply = onResult.apply(new UnitResult(
                    UnitResult.Kind.RAN, replies.stream().map(Pieces::join).toList()));
        }
    }

    /** The pieces of a large reply that is ready; otherwise null. */
    @Nullable
    List<Bytes> largeReply() {
        return silent ? null : pieces;
    }

    boolean isBarrier() {
        return barrier;
    }

    /** A wait that has ended does not divide the batch of the jobs around it. */
    boolean isDeferred() {
        return deferred && (awaited == null || !awaited.isDone());
    }

    boolean isBrief() {
        return brief;
    }

    void takeTurn() {
        Runnable action = onTurn;
        onTurn = null;
        if (action != null) {
            action.run();
        }
    }

    int batchSizeMax() {
        return batchSizeMax;
    }

    void limitBatchSize(int jobs) {
        batchSizeMax = jobs;
    }

    @Nullable
    Bytes reply() {
        if (reply == null && poll != null) {
            reply = poll.get();
        }
        return silent && reply != null ? Bytes.EMPTY : reply;
    }

    /** The bytes that this job counts against its pipeline's limit. The value never changes. */
    int bytes() {
        return heldBytes;
    }

    void complete(UnitResult result) {
        switch (result.kind()) {
            case RAN ->
                reply = onResult.apply(new UnitResult(
                        result.kind(),
                        ofClient(
                                withoutReport(result.replies(), Function.identity(), result.replies()),
                                Function.identity())));
            case WATCH_FAILED ->
                reply = needsVersion && result.replies().isEmpty() ? replyOfOldVersion() : onResult.apply(result);
            case REFUSED ->
                reply = onRefusal.apply(
                        new RespError("ERR " + Text.of(result.replies().get(0))));
            case SEND_ALONE -> limitBatchSize(1);
            case SEND_AS_LARGE -> makeLarge();
            case ATTACHED -> Objects.requireNonNull(reply, "the attached reply");
        }
        onAnswered();
    }

    private Bytes replyOfOldVersion() {
        return onOldVersion == null ? onRefusal.apply(new RespError(OLD_VERSION)) : onOldVersion.get();
    }

    void refuse(RespError error) {
        reply = onRefusal.apply(error);
        onAnswered();
    }
}
