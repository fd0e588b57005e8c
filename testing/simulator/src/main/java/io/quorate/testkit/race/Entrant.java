package io.quorate.testkit.race;

import io.quorate.api.Capability;
import io.quorate.api.EngineContext;
import io.quorate.api.ReadMode;
import io.quorate.api.Settings;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.storage.MemoryStorageProvider;
import java.util.EnumSet;
import java.util.function.Function;

/**
 * An engine in a {@link Race}, with the settings that a real node would have. Internal.
 *
 * @param name the engine and its settings, as printed in the results
 * @param spec creates the engine of a node, whose context has the {@code settings}
 * @param reads the mode of its reads
 * @hidden
 */
public record Entrant(String name, Function<EngineContext, EngineSpec<?>> spec, Settings settings, ReadMode reads) {

    private static final int COMMAND_OVERHEAD_BYTES = 1 << 10;

    /** A contender has its settings in its cores, so it gets those of a part that has none. */
    public static <M> Entrant of(Contender<M> contender) {
        EngineSpec<M> spec = new EngineSpec<>(
                contender.name(),
                EnumSet.complementOf(EnumSet.of(Capability.LEASE_READ)),
                contender.cores(),
                contender.codec(),
                COMMAND_OVERHEAD_BYTES,
                Course.TICK);
        return new Entrant(
                contender.name(), context -> spec, Settings.defaults(new MemoryStorageProvider()), contender.reads());
    }
}
