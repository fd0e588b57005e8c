package io.quorate.runtime.generation;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineProvider;
import io.quorate.api.Providers;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The engines that a node has, and its own settings for each. */
public final class Engines {

    private final Map<String, EngineProvider> providers = new TreeMap<>();
    private final Function<String, Map<String, String>> settings;
    private final Supplier<Optional<String>> objection;

    /**
     * @param settings the node's own settings for the engine of a name, without defaults
     */
    public Engines(
            Collection<? extends EngineProvider> providers,
            Function<String, Map<String, String>> settings) {
        this(providers, settings, Optional::empty);
    }

    private Engines(
            Collection<? extends EngineProvider> providers,
            Function<String, Map<String, String>> settings,
            Supplier<Optional<String>> objection) {
        this.objection = objection;
        providers.forEach(provider -> this.providers.put(provider.name(), provider));
        this.settings = settings;
    }

    /** The engines on the class path. */
    public static Engines onClassPath(Function<String, Map<String, String>> settings) {
        return new Engines(Providers.engines().all(), settings);
    }

    /**
     * The same engines on a node that may refuse a change.
     *
     * @param reason why it refuses at present, such as "has a full disk"; must not block
     */
    public Engines withObjection(Supplier<Optional<String>> reason) {
        return new Engines(providers.values(), settings, reason);
    }

    Optional<String> objection() {
        return objection.get();
    }

    Set<String> names() {
        return providers.keySet();
    }

    Optional<EngineProvider> find(String name) {
        return Optional.ofNullable(providers.get(name));
    }

    Map<String, String> settings(String name) {
        return settings.apply(name);
    }

    /**
     * An engine that the group needs.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if the node
     *     lacks it
     */
    public EngineProvider needed(String name) {
        return find(name)
                .orElseThrow(
                        () ->
                                new ConsensusError.Invalid(
                                                "the group's data need engine '"
                                                        + name
                                                        + "', and this node does not have it; add its jar to the class path")
                                        .asException());
    }
}
