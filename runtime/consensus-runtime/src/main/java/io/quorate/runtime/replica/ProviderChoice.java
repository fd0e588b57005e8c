package io.quorate.runtime.replica;

import io.quorate.api.ConsensusError;
import io.quorate.api.Provider;
import io.quorate.api.Providers;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.support.UsualProvider;
import java.util.Map;
import java.util.Optional;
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
        Optional<P> usual = UsualProvider.among(providers);
        if (usual.isPresent()) {
            return usual.get();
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
