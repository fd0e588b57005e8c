package io.quorate.kv.resp.batch;

import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.resp.program.Access;

/**
 * The lanes of one event loop. Writes, reads and searches of different connections do not wait for
 * each other.
 */
public final class Lanes {

    private static final int BATCH_BYTES_MAX = 512 << 10;

    private final Lane writes;
    private final Lane reads;
    private final Lane searches;

    public Lanes(KvNode node, EventExecutor loop) {
        int bytesMax = Math.min(BATCH_BYTES_MAX, node.limits().commandBytesMax() / 2);
        ProgramCalls calls = new ProgramCalls(node.service(), loop);
        this.writes = new Lane(loop, Access.WRITE, bytesMax, calls::write);
        this.reads = new Lane(loop, Access.READ, bytesMax, calls::query);
        this.searches = new Lane(loop, Access.SEARCH, bytesMax, calls::search);
    }

    void enter(Pipeline pipeline, Access access) {
        of(access).enter(pipeline);
        writes.stopExpecting(pipeline);
        reads.stopExpecting(pipeline);
        searches.stopExpecting(pipeline);
    }

    private Lane of(Access access) {
        return switch (access) {
            case READ -> reads;
            case SEARCH -> searches;
            case WRITE -> writes;
        };
    }
}
