package io.quorate.bench.engine;

import com.google.common.io.Closer;
import io.quorate.api.Bytes;
import io.quorate.bench.cluster.Allocations;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.frame.FrameServer;
import io.quorate.bench.load.Outcome;
import io.quorate.bench.throughput.LeaderFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** The child JVM of a {@link RemoteReplica}. It runs one replica. */
public final class ReplicaMain {
    static final byte PROPOSE = 1;
    static final byte READ = 2;
    static final byte STATUS = 3;
    static final byte SUBMIT = 4;
    static final byte HAND_OVER = 5;
    static final byte COMPARE = 6;
    static final byte FALL_SILENT = 7;
    static final byte ALLOCATIONS = 8;

    private ReplicaMain() {}

    /** Serves until the parent exits. The arguments are a port and a {@link ReplicaConfig}. */
    public static void main(String[] args) throws IOException {
        ReplicaConfig config = ReplicaConfig.parse(args[1]);
        try (Closer closer = Closer.create()) {
            LocalReplica replica = new LocalReplica(config, closer);
            Allocations allocations = new Allocations();
            FrameServer.start(
                    Integer.parseInt(args[0]), (kind, content) -> handle(replica, allocations, kind, content), closer);
            ChildJvm.awaitParentExit();
        }
    }

    private static CompletableFuture<Outcome> handle(
            LocalReplica replica, Allocations allocations, byte kind, ByteBuffer content) {
        return switch (kind) {
            case PROPOSE -> replica.propose(Bytes.copyOf(content));
            case SUBMIT -> replica.submit(Bytes.copyOf(content));
            case READ -> replica.read();
            case HAND_OVER -> replica.handOverToFirst();
            case COMPARE -> replica.compareStates(content.get()).thenApply(FrameServer::json);
            case FALL_SILENT -> {
                replica.fail(LeaderFailure.MACHINE);
                yield CompletableFuture.completedFuture(Outcome.DONE);
            }
            case ALLOCATIONS -> CompletableFuture.completedFuture(FrameServer.json(allocations.ofAllThreads()));
            default -> replica.status().thenApply(FrameServer::json);
        };
    }
}
