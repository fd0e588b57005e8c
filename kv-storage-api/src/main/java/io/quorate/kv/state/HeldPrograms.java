package io.quorate.kv.state;

import io.quorate.kv.HeldState;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvView;
import io.quorate.kv.program.PinnedPrograms;
import io.quorate.kv.program.ProgramContext;
import java.util.function.Function;

/**
 * The {@link PinnedPrograms} of a pinned state of the store, which it owns. Internal.
 *
 * @hidden
 */
public final class HeldPrograms implements PinnedPrograms, AutoCloseable {

    private final HeldState state;
    private final Window window;
    private final ProgramQueries programs;
    private final KvLimits limits;
    private final long timeMillis;

    HeldPrograms(
            HeldState state,
            Function<KvView, StateView> opener,
            ProgramQueries programs,
            KvLimits limits,
            long nodeMillis) {
        StateView first = state.read(opener);
        this.state = state;
        this.window = first.window();
        this.programs = programs;
        this.limits = limits;
        this.timeMillis = Math.max(nodeMillis, first.meta().common().nowMillis());
    }

    @Override
    public <T> T read(String program, Function<ProgramContext, T> reader) {
        return state.read(view ->
                programs.read(program, new StateView(view, StateRecords.packedMeta(view), window), limits, reader));
    }

    @Override
    public long timeMillis() {
        return timeMillis;
    }

    @Override
    public void close() {
        state.close();
    }
}
