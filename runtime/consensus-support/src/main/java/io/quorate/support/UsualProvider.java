package io.quorate.support;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.TransportProvider;
import java.util.List;
import java.util.Optional;

/** The engine, transport or storage of a replica whose builder or config names none. */
public final class UsualProvider {

    private UsualProvider() {}

    /**
     * The only provider, or else the only transport that crosses processes, since a test's class path may add the
     * in-memory transport to the application's own.
     */
    public static <P extends Provider> Optional<P> among(Providers<P> providers) {
        List<P> all = providers.all();
        List<P> usual = all.size() == 1
                ? all
                : all.stream()
                        .filter(each -> !(each instanceof TransportProvider transport) || transport.crossesProcesses())
                        .toList();
        return usual.size() == 1 ? Optional.of(usual.getFirst()) : Optional.empty();
    }
}
