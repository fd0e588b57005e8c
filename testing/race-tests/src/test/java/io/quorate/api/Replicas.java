package io.quorate.api;

import io.quorate.mock.MockEngineProvider;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The names and parts that scenarios build replicas from. */
public final class Replicas {

    public static final ClusterId CLUSTER = new ClusterId("races");
    public static final NodeId ONE = NodeId.of(1);
    public static final NodeId TWO = NodeId.of(2);
    public static final Membership ALONE = Membership.initial(List.of(Member.voter(ONE, "one")));

    private static final Settings IMMEDIATE = Settings.of(new MockEngineProvider(), Map.of("mode", "immediate"));

    private Replicas() {}

    /** The context of the only member of a group, whose mock engine leads from its start. */
    public static EngineContext context(Storage storage, StateMachine state) {
        return new EngineContext(
                CLUSTER,
                0,
                0,
                ONE,
                ALONE,
                new QueuedNetwork().transportOf(ONE),
                storage,
                state,
                EngineLimits.DEFAULT,
                IMMEDIATE,
                1);
    }

    /** An envelope from node 2 to node 1, with one byte. */
    public static Envelope envelope(int generation, int kind) {
        return new Envelope(CLUSTER, 0, generation, TWO, ONE, kind, Bytes.wrap(new byte[1]));
    }

    /** Whether a stage has completed without a failure. */
    public static boolean hasSucceeded(CompletionStage<?> stage) {
        return isDone(stage) && !stage.toCompletableFuture().isCompletedExceptionally();
    }

    public static boolean isDone(CompletionStage<?> stage) {
        return stage.toCompletableFuture().isDone();
    }
}
