package io.quorate.simulation.remote;

import io.quorate.api.EncodedResult;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.caller.StateReads;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs the queries of a group that has one thread. */
record InPlaceReads(ReplicaSessions sessions) implements StateReads {
    @Override
    public CompletionStage<Positioned<EncodedResult>> read(ReadMode mode, Supplier<EncodedResult> query) {
        return sessions.read(mode)
                .thenAccept(InPlaceReads::requireReady)
                .thenCompose(ready -> readAt(Position.START, query));
    }

    @Override
    public CompletionStage<Positioned<EncodedResult>> readAt(Position at, Supplier<EncodedResult> query) {
        return sessions.positions()
                .await(at)
                .thenAccept(InPlaceReads::requireReady)
                .thenCompose(ready -> sessions.positions().query(query, Runnable::run));
    }

    private static void requireReady(ReadResult result) {
        if (result instanceof ReadResult.Refused refused) {
            throw refused.error().asException();
        }
    }
}
