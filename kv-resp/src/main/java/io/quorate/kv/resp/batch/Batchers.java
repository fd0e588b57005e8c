package io.quorate.kv.resp.batch;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.resp.data.Access;
import java.util.function.BiFunction;

/**
 * The batchers of one event loop, one for each kind of {@link Access}. So the writes, reads and
 * searches of different connections do not wait for each other.
 */
public final class Batchers {

    private static final int BATCH_BYTES_MAX = 512 << 10;

    private final Outages outages;
    private final Batcher writes;
    private final Batcher reads;
    private final Batcher searches;

    public Batchers(KvNode node, EventExecutor executor) {
        this(node, executor, ProgramCalls::new);
    }

    /**
     * Creates batchers that keep retrying a write whose outcome is unknown, so that its reply is
     * not lost in an outage. See {@link ProgramCalls#settling}.
     */
    public static Batchers settling(KvNode node, EventExecutor executor) {
        return new Batchers(node, executor, ProgramCalls::settling);
    }

    private Batchers(
            KvNode node,
            EventExecutor executor,
            BiFunction<KvService, CallLoop, ProgramCalls> kind) {
        CallLoop loop = CallLoop.of(executor, () -> executor.ticker().nanoTime());
        int bytesMax = Math.min(BATCH_BYTES_MAX, node.limits().commandBytesMax() / 2);
        this.outages = new Outages(node);
        ProgramCalls calls = kind.apply(outages, loop);
        this.writes = new Batcher(loop, Access.WRITE, bytesMax, calls::write);
        this.reads = new Batcher(loop, Access.READ, bytesMax, batch -> calls.query(batch.call()));
        this.searches =
                new Batcher(loop, Access.SEARCH, bytesMax, batch -> calls.search(batch.call()));
    }

    public boolean isWriting() {
        return writes.isBusy();
    }

    /** See {@link Outages#count}. */
    long outages() {
        return outages.count();
    }

    void enter(Pipeline pipeline, Access access) {
        of(access).enter(pipeline);
        writes.stopExpecting(pipeline);
        reads.stopExpecting(pipeline);
        searches.stopExpecting(pipeline);
    }

    private Batcher of(Access access) {
        return switch (access) {
            case READ -> reads;
            case SEARCH -> searches;
            case WRITE -> writes;
        };
    }
}
