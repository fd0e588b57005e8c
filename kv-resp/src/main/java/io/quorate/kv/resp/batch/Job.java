package io.quorate.kv.resp.batch;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.Access;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.wire.Reply;
import io.quorate.kv.resp.wire.RespError;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One request of a client, until its reply is sent. */
public final class Job {

    private static final byte[] NO_UNIT = {};

    private final Access access;
    private final byte[] unit;
    private final Function<UnitResult, Bytes> onResult;
    private Function<RespError, Bytes> onRefusal = Reply::of;
    private boolean barrier;
    private int batchSizeMax = Integer.MAX_VALUE;
    private @Nullable Bytes reply;

    private Job(Access access, byte[] unit, Function<UnitResult, Bytes> onResult) {
        this.access = access;
        this.unit = unit;
        this.onResult = onResult;
    }

    /** A request that needs the program, and makes its reply from the result. */
    public static Job of(Access access, Unit unit, Function<UnitResult, Bytes> onResult) {
        return new Job(access, unit.encode(), onResult);
    }

    /** A request whose reply is known. */
    public static Job answered(Bytes reply) {
        Job job = new Job(Access.READ, NO_UNIT, result -> reply);
        job.reply = reply;
        return job;
    }

    /**
     * Makes later requests of the connection wait unread, because the reply changes how they are
     * understood, or depends on what they change.
     */
    public Job asBarrier() {
        barrier = true;
        return this;
    }

    /** Replaces the error reply for the case that the unit has not run. */
    public Job ifRefused(Function<RespError, Bytes> answer) {
        onRefusal = answer;
        return this;
    }

    Access access() {
        return access;
    }

    byte[] unit() {
        return unit;
    }

    boolean isBarrier() {
        return barrier;
    }

    int batchSizeMax() {
        return batchSizeMax;
    }

    void limitBatchSize(int jobs) {
        batchSizeMax = jobs;
    }

    @Nullable Bytes reply() {
        return reply;
    }

    /** Its share of the memory of a pipeline, which does not change. */
    int bytes() {
        return unit.length == 0 && reply != null ? reply.size() : unit.length;
    }

    void complete(UnitResult result) {
        reply = onResult.apply(result);
    }

    void refuse(RespError error) {
        reply = onRefusal.apply(error);
    }
}
