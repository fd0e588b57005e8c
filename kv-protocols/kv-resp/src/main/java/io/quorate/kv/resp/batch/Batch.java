package io.quorate.kv.resp.batch;

import com.google.protobuf.UnsafeByteOperations;
import io.quorate.kv.protocol.batch.BatchedWrite;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.v1.ProgramCall;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The jobs that are sent together in one program call, and the pipelines that they come from. */
final class Batch implements BatchedWrite {

    private static final String DROPPED =
            "the command was dropped, since the client closed its side of the connection during an outage";

    /** A pipeline that has jobs in this batch. {@code end} is the index after its last job. */
    private record Share(Pipeline pipeline, int end) {}

    private final Access access;
    private final List<Job> jobs = new ArrayList<>();
    private final List<Share> shares = new ArrayList<>();
    private long bytesLeft;
    private int sizeMax = Integer.MAX_VALUE;

    /**
     * Creates a batch for jobs with the given access; it also accepts {@link Access#READ} jobs. The first job may
     * exceed the size limit.
     */
    Batch(Access access, int bytesMax) {
        this.access = access;
        this.bytesLeft = bytesMax;
    }

    /** Takes the jobs of a pipeline that fit, and returns whether there were any. */
    boolean take(Pipeline pipeline) {
        int before = jobs.size();
        pipeline.offer(this::add);
        return jobs.size() > before && shares.add(new Share(pipeline, jobs.size()));
    }

    private boolean add(Job job) {
        boolean fits = jobs.isEmpty()
                || (job.unit().length <= bytesLeft && jobs.size() < Math.min(sizeMax, job.batchSizeMax()));
        if (!fits || (job.access() != Access.READ && job.access() != access)) {
            return false;
        }
        bytesLeft -= job.unit().length;
        sizeMax = Math.min(sizeMax, job.batchSizeMax());
        return jobs.add(job);
    }

    int size() {
        return jobs.size();
    }

    Job firstJob() {
        return jobs.get(0);
    }

    List<Pipeline> pipelines() {
        return shares.stream().map(Share::pipeline).toList();
    }

    @Override
    public boolean isAbandoned() {
        return shares.stream().allMatch(share -> share.pipeline().isAbandoned());
    }

    /** Refuses the jobs of the abandoned pipelines, since a client may still read replies. */
    @Override
    public boolean dropAbandoned() {
        if (shares.stream().noneMatch(share -> share.pipeline().isAbandoned())) {
            return false;
        }
        List<Job> formerJobs = List.copyOf(jobs);
        List<Share> formerShares = List.copyOf(shares);
        jobs.clear();
        shares.clear();
        int start = 0;
        for (Share share : formerShares) {
            List<Job> own = formerJobs.subList(start, share.end());
            start = share.end();
            if (share.pipeline().isAbandoned()) {
                own.forEach(job -> job.onFailure(RequestOutcome.REFUSED));
                own.forEach(job -> job.refuse(RespError.outage(DROPPED)));
                share.pipeline().resume();
            } else {
                jobs.addAll(own);
                shares.add(new Share(share.pipeline(), jobs.size()));
            }
        }
        return true;
    }

    @Override
    public ProgramCall call() {
        byte[] units = new byte[jobs.stream().mapToInt(job -> job.unit().length).sum()];
        ByteBuffer out = ByteBuffer.wrap(units);
        jobs.forEach(job -> out.put(job.unit()));
        return callOf(units);
    }

    static ProgramCall callOf(byte[] units) {
        return ProgramCall.newBuilder()
                .setProgram(RespProgram.NAME)
                .addArguments(UnsafeByteOperations.unsafeWrap(units))
                .build();
    }

    /**
     * Distributes the results. If the program stopped early, the pipelines that it did not reach go first in the next
     * batch.
     */
    void complete(List<UnitResult> results) {
        for (int i = 0; i < results.size(); i++) {
            jobs.get(i).complete(results.get(i));
        }
        int lastReached = 0;
        while (shares.get(lastReached).end() < results.size()) {
            lastReached++;
        }
        if (results.size() < jobs.size()) {
            shares.get(lastReached).pipeline().markHeavy();
        }
        Collections.rotate(shares, -lastReached - 1);
        resume();
    }

    /**
     * Retries the jobs in batches of half the size, until the job that exceeds a limit is alone. Version 1 of the
     * program does not report which job that is.
     */
    void split() {
        jobs.forEach(job -> job.limitBatchSize(jobs.size() / 2));
        resume();
    }

    void refuse(RespError error, RequestOutcome outcome) {
        jobs.forEach(job -> job.onFailure(outcome));
        jobs.forEach(job -> job.refuse(error));
        resume();
    }

    void abandon() {
        jobs.forEach(job -> job.onFailure(RequestOutcome.UNKNOWN));
        shares.forEach(share -> share.pipeline().abandon());
    }

    private void resume() {
        shares.forEach(share -> share.pipeline().resume());
    }
}
