package io.quorate.kv.resp.batch;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.function.Consumer;

/** Jobs that belong to no connection. They run in order, and their replies are dropped. */
public final class DetachedJobs {

    private final Pipeline pipeline;

    /**
     * Starts the jobs.
     *
     * @param onUnknownOutcome runs if a write may or may not have taken effect; the remaining jobs are then dropped
     */
    public DetachedJobs(Batchers batchers, List<Job> jobs, Runnable onUnknownOutcome) {
        this.pipeline = new Pipeline(batchers, new Pipeline.Owner() {
            @Override
            public void advance() {
                scheduleRest();
            }

            @Override
            public void abandon() {
                onUnknownOutcome.run();
            }
        });
        jobs.forEach(pipeline::add);
        pipeline.schedule();
    }

    /** Starts one job, and passes on its replies or its refusal. */
    public static DetachedJobs run(
            Batchers batchers,
            Access access,
            Unit unit,
            Consumer<List<Bytes>> onReplies,
            Consumer<RespError> onRefusal,
            Runnable onUnknownOutcome) {
        Job job = Job.of(access, unit, result -> {
                    onReplies.accept(result.replies());
                    return Bytes.EMPTY;
                })
                .ifRefused(error -> {
                    onRefusal.accept(error);
                    return Bytes.EMPTY;
                });
        return new DetachedJobs(batchers, List.of(job), onUnknownOutcome);
    }

    private void scheduleRest() {
        Bytes dropped;
        do {
            dropped = pipeline.nextReply();
        } while (dropped != null);
        pipeline.schedule();
    }

    /** Drops the jobs that are not in a batch yet. The others still get their results. */
    public void cancel() {
        pipeline.clear();
    }
}
