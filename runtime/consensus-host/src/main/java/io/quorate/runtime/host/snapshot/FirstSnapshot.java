package io.quorate.runtime.host.snapshot;

import io.quorate.runtime.host.apply.ApplyPipeline;
import io.quorate.runtime.host.apply.InitialData;
import io.quorate.runtime.host.loop.Loop;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Puts the {@link InitialData} of a state into a snapshot. Until then, the replica's log cannot rebuild its state. So a
 * new replica confirms the data, applies position 1, takes a snapshot, and only then applies more. Used on the loop
 * lane.
 */
public final class FirstSnapshot {

    private final ApplyPipeline pipeline;
    private final Snapshots<?> snapshots;
    private final Loop<?> loop;

    /** Null if the state has none, or nothing is left to do. */
    private @Nullable InitialData data;

    private boolean isConfirming;
    private boolean isConfirmed;
    private boolean isTaking;

    public FirstSnapshot(@Nullable InitialData data, ApplyPipeline pipeline, Snapshots<?> snapshots, Loop<?> loop) {
        this.data = data;
        this.pipeline = pipeline;
        this.snapshots = snapshots;
        this.loop = loop;
    }

    /** Takes the step that is due, and returns the last position that may be applied now. */
    public long advance() {
        InitialData pending = data;
        if (pending == null || snapshots.position() > 0) {
            data = null;
            return Long.MAX_VALUE;
        }
        if (pipeline.applied() == 0) {
            if (pipeline.decided() > 0 && !isConfirming) {
                isConfirming = true;
                pending.confirm().thenRun(() -> loop.onLoop(() -> isConfirmed = true));
            }
            return isConfirmed ? 1 : 0;
        }
        if (!isTaking) {
            isTaking = true;
            take();
        }
        // A state that is further has run with an earlier release, and has callers who wait.
        return pipeline.applied() > 1 ? Long.MAX_VALUE : 1;
    }

    /** A snapshot that fails is retried and reported like any other, while commands go on. */
    private void take() {
        CompletableFuture<Long> outcome = new CompletableFuture<>();
        outcome.whenComplete((position, failure) -> loop.onLoop(() -> data = null));
        snapshots.take(outcome).run();
    }
}
