package io.quorate.kv.resp.batch;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.batch.CallLoop;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.resp.program.data.Access;
import java.util.function.BiFunction;

/**
 * The batchers of one event loop, one for each kind of {@link Access}. So the writes, reads and searches of different
 * connections do not wait for each other.
 */
public final class Batchers {

    private static final int BATCH_BYTES_MAX = 512 << 10;

    /** What a command of the log has beside its units. */
    private static final int FRAMING_BYTES = 384;

    private final StoppableLoop loop;
    private final FailedCalls failedCalls = new FailedCalls();
    private final Batcher writes;
    private final Batcher reads;
    private final Batcher searches;
    private final Batcher large;
    private final int unitBytesMax;

    public Batchers(KvNode node, EventExecutor executor, LargeGate gate) {
        this(node, node.batchService(), executor, gate, ProgramCalls::new);
    }

    /**
     * Creates batchers that keep retrying a write whose outcome is unknown, so that its reply is not lost in an outage.
     * See {@link ProgramCalls#settling}. Their writes are not merged, so that the state keeps each reply.
     */
    public static Batchers settling(KvNode node, EventExecutor executor, LargeGate gate) {
        return new Batchers(node, node.service(), executor, gate.beside(), ProgramCalls::settling);
    }

    private Batchers(
            KvNode node,
            KvService service,
            EventExecutor executor,
            LargeGate gate,
            BiFunction<KvService, CallLoop, ProgramCalls> kind) {
        this.loop = new StoppableLoop(executor, node);
        int bytesMax = Math.min(BATCH_BYTES_MAX, node.limits().commandBytesMax() / 2);
        this.unitBytesMax = node.limits().commandBytesMax() - FRAMING_BYTES;
        ProgramCalls calls = kind.apply(failedCalls.of(service), loop);

        this.writes = new Batcher(
                loop, Access.WRITE, () -> calls.writeBytesMax(bytesMax), calls::write, calls::mayOverlapWrites);
        this.reads =
                new Batcher(loop, Access.READ, () -> bytesMax, batch -> calls.query(batch.call()), calls::mayOverlap);
        this.searches =
                new Batcher(loop, Access.SEARCH, () -> bytesMax, batch -> calls.search(batch.call()), () -> false);
        // A large reply comes from this node's replica, so the leader must not answer its query.
        LargeCall.Route route = new LargeCall.Route(
                node,
                loop,
                kind.apply(failedCalls.of(node.service()), loop),
                gate,
                Math.min(bytesMax, unitBytesMax / 2));
        this.large = new Batcher(
                loop, Access.LARGE, () -> bytesMax, batch -> new LargeCall(route, batch).start(), () -> false);
    }

    /** The size above which a unit does not fit into one command of the log. */
    int unitBytesMax() {
        return unitBytesMax;
    }

    public boolean isWriting() {
        return !loop.isStopped() && (writes.isBusy() || large.isBusy());
    }

    /** Ends all retries. Their jobs are never answered. Thread-safe. */
    public void stop() {
        loop.stop();
    }

    Patience newPatience() {
        return new Patience(failedCalls::count, loop::nanoTime);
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
            case LARGE -> large;
            case WRITE -> writes;
        };
    }
}
