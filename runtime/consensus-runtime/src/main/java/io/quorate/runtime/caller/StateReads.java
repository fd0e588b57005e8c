package io.quorate.runtime.caller;

import io.quorate.api.EncodedResult;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.Replica;
import io.quorate.runtime.group.ApplicationGroup;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Runs queries on a replica's state, as {@link Replica#readWithPosition} and its like do. */
public interface StateReads {

    CompletionStage<Positioned<EncodedResult>> read(ReadMode mode, Supplier<EncodedResult> query);

    CompletionStage<Positioned<EncodedResult>> readAt(Position at, Supplier<EncodedResult> query);

    /** On the callback threads of an application's replica, apart from its own calls. */
    record OfReplica(Replica replica) implements StateReads {
        @Override
        public CompletionStage<Positioned<EncodedResult>> read(ReadMode mode, Supplier<EncodedResult> query) {
            return ApplicationGroup.of(replica).callRemotely(() -> replica.readWithPosition(mode, query));
        }

        @Override
        public CompletionStage<Positioned<EncodedResult>> readAt(Position at, Supplier<EncodedResult> query) {
            return ApplicationGroup.of(replica).callRemotely(() -> replica.readAt(at, query));
        }
    }
}
