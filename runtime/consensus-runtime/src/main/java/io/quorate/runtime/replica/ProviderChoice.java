package io.quorate.runtime.replica;

import io.quorate.api.ConsensusError;
import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.TransportProvider;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A provider's name and settings. A null name selects the only available provider. */
record ProviderChoice(@Nullable String name, Map<String, String> settings) {

    /** A provider with its checked settings. */
    record Part<P extends Provider>(P provider, Settings settings) {}

    <P extends Provider> Part<P> of(String kind, Providers<P> providers) {
        P provider = name == null ? only(kind, providers) : providers.named(name);
        Settings checked = Settings.of(provider, settings);
        SettingProblem.refuse(provider.problems(checked));
        return new Part<>(provider, checked);
    }

    private static <P extends Provider> P only(String kind, Providers<P> providers) {
        if (providers.all().size() == 1) {
            return providers.all().get(0);
        }
        // A test's class path may add the in-memory transport to the application's own.
        List<P> usual = providers.all().stream()
                .filter(each -> !(each instanceof TransportProvider transport) || transport.crossesProcesses())
                .toList();
        if (usual.size() == 1) {
            return usual.getFirst();
        }
        throw new ConsensusError.Invalid(
                        providers.all().isEmpty()
                                ? "no " + kind + " is on the class path; add a module that has one"
                                : "choose one of the "
                                        + kind
                                        + "s on the class path by its name: "
                                        + String.join(", ", providers.names()))
                .asException();
    }
}
