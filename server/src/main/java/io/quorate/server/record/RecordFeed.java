package io.quorate.server.record;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.program.EarlyListener;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.group.KvGroup;
import java.util.List;
import java.util.function.Consumer;

/** Passes on each record of a {@link RecordProgram} that this node applies. */
public final class RecordFeed implements EarlyListener {

    private final String program;
    private final KvGroup group;
    private final VersionedStore store;
    private final Consumer<StoredRecord> consumer;
    private Runnable stopListening = () -> {};

    /** @param consumer may get an older record after a newer one, and must not block */
    public RecordFeed(String program, KvGroup group, VersionedStore store, Consumer<StoredRecord> consumer) {
        this.program = program;
        this.group = group;
        this.store = store;
        this.consumer = consumer;
    }

    /** Begins with the stored record, if there is one. */
    public void start() {
        stopListening = store.programs().listen(program, this);
        loadApplied();
    }

    public void stop() {
        stopListening.run();
    }

    @Override
    public void onEvents(long version, List<Bytes> events) {
        events.forEach(record -> consumer.accept(StoredRecord.decode(record.asByteBuffer())));
    }

    @Override
    public void onGap(long version) {
        loadApplied();
    }

    private void loadApplied() {
        if (store.programs().used().containsKey(program)) {
            Bytes record = store.programs()
                    .query(
                            new ProgramCall(program, List.of()),
                            group.node().config().kvLimits(),
                            group.node().scheduler().wallMillis());
            consumer.accept(StoredRecord.decode(record.asByteBuffer()));
        }
    }
}
