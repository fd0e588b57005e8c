package io.quorate.kv;

import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A pinned version of the database. Ranges can be read at that version until this object is closed, however much is
 * written in the meantime.
 */
public interface HeldVersion extends AutoCloseable {

    /** Reads a range as it was at the version, like {@link KvDatabase#snapshotRange}. */
    CompletionStage<RangeResult> range(RangeQuery query);

    /** Releases the version. Does not block. */
    @Override
    void close();

    /**
     * Returns a wrapper that passes each read to {@code step}, which decides whether and when to start it. Closing the
     * wrapper closes this object.
     */
    default HeldVersion through(Function<Supplier<CompletionStage<RangeResult>>, CompletionStage<RangeResult>> step) {
        HeldVersion held = this;
        return new HeldVersion() {
            @Override
            public CompletionStage<RangeResult> range(RangeQuery query) {
                return step.apply(() -> held.range(query));
            }

            @Override
            public void close() {
                held.close();
            }
        };
    }
}
