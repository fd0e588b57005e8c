package io.quorate.runtime.generation;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineProvider;
import io.quorate.api.Providers;
import io.quorate.api.Settings;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The engines available on a node, and the node's own settings for each. */
public final class Engines {

    private final Map<String, EngineProvider> providers = new TreeMap<>();
    private final Function<String, Map<String, String>> settings;
    private final Supplier<Optional<String>> objection;

    /** @param settings returns the node's own settings for the named engine, without defaults */
    public Engines(Collection<? extends EngineProvider> providers, Function<String, Map<String, String>> settings) {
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
     * A copy with which this node can veto engine changes.
     *
     * @param reason returns the current reason for a veto, such as "has a full disk", or empty; must not block
     */
    public Engines withObjection(Supplier<Optional<String>> reason) {
        return new Engines(providers.values(), settings, reason);
    }

    /**
     * A copy in which these settings override the node's own for one engine. Internal.
     *
     * @hidden
     */
    public Engines with(String engine, Map<String, String> given) {
        Map<String, String> values = new HashMap<>(settings(engine));
        values.putAll(given);
        return new Engines(providers.values(), name -> name.equals(engine) ? values : settings(name), objection);
    }

    /**
     * As {@link #with(String, Map)}, with the settings that differ from their defaults. Internal.
     *
     * @hidden
     */
    public Engines with(EngineProvider engine, Settings given) {
        return with(engine.name(), EngineSettings.withoutDefaults(engine, given));
    }

    /**
     * Internal.
     *
     * @hidden
     */
    public List<EngineProvider> all() {
        return List.copyOf(providers.values());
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

    /**
     * Internal.
     *
     * @hidden
     */
    public Map<String, String> settings(String name) {
        return settings.apply(name);
    }

    /**
     * The provider of an engine that the group's stored data require.
     *
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if this node does not have the
     *     engine
     */
    public EngineProvider needed(String name) {
        return find(name)
                .orElseThrow(() -> new ConsensusError.Invalid("the group's data need engine '"
                                + name
                                + "', and this node does not have it; add its jar to the class path")
                        .asException());
    }
}
