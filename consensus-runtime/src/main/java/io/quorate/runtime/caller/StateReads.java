package io.quorate.runtime.caller;

import io.quorate.api.EncodedResult;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs queries on a replica's state, as {@link Replica#readWithPosition} and its like do. */
interface StateReads {

    CompletionStage<Positioned<EncodedResult>> read(ReadMode mode, Supplier<EncodedResult> query);

    CompletionStage<Positioned<EncodedResult>> readAt(Position at, Supplier<EncodedResult> query);

    /** On the callback threads of an application's replica. */
    record OfReplica(Replica replica) implements StateReads {
        @Override
        public CompletionStage<Positioned<EncodedResult>> read(
                ReadMode mode, Supplier<EncodedResult> query) {
            return replica.readWithPosition(mode, query);
        }

        @Override
        public CompletionStage<Positioned<EncodedResult>> readAt(
                Position at, Supplier<EncodedResult> query) {
            return replica.readAt(at, query);
        }
    }

    /** For a group that runs on one thread. */
    record InPlace(ReplicaSessions sessions) implements StateReads {
        @Override
        public CompletionStage<Positioned<EncodedResult>> read(
                ReadMode mode, Supplier<EncodedResult> query) {
            return sessions.read(mode)
                    .thenAccept(InPlace::requireReady)
                    .thenCompose(ready -> readAt(Position.START, query));
        }

        @Override
        public CompletionStage<Positioned<EncodedResult>> readAt(
                Position at, Supplier<EncodedResult> query) {
            return sessions.positions()
                    .await(at)
                    .thenAccept(InPlace::requireReady)
                    .thenCompose(ready -> sessions.positions().query(query, Runnable::run));
        }

        private static void requireReady(ReadResult result) {
            if (result instanceof ReadResult.Refused refused) {
                throw refused.error().asException();
            }
        }
    }
}
