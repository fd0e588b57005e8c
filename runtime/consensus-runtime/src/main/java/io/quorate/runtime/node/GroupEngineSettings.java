package io.quorate.runtime.node;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineProvider;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.Setting;
import io.quorate.api.SettingProblem;
import io.quorate.api.Settings;
import io.quorate.api.internal.TypedText;
import io.quorate.runtime.generation.Engines;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The settings with which a node runs the engine of a group. In order of precedence: the group's settings, the node's,
 * the reduced sizes in {@link #SMALLER}, and the engine's defaults.
 */
final class GroupEngineSettings {

    /**
     * Smaller defaults for caches and buffers, since each awake group has its own. A default applies only to engines
     * that have the setting.
     */
    private static final Map<String, String> SMALLER = Map.of(
            "log_cache_bytes",
            "4MiB",
            "cache_bytes",
            "4MiB",
            "apply_ahead_bytes_max",
            "4MiB",
            "catch_up_bytes_max",
            "256MiB");

    private static final String PRIORITY = "priority";

    /** The cache {@link #known} is cleared when it has more entries than this. */
    private static final int KNOWN_MAX = 1_024;

    private final Map<String, Map<String, String>> ofNode = new TreeMap<>();
    private final Engines engines;

    /**
     * Caches validated settings, so that groups with an equal {@link Founding} (engine, settings and members) share one
     * object.
     */
    private final Map<Founding, Settings> known = new ConcurrentHashMap<>();

    private volatile boolean hasPriority;

    GroupEngineSettings(List<EngineProvider> providers, Map<String, Map<String, String>> given) {
        for (EngineProvider provider : providers) {
            Map<String, String> values = new HashMap<>(SMALLER);
            values.keySet()
                    .retainAll(provider.settings().stream().map(Setting::key).toList());
            values.putAll(given.getOrDefault(provider.name(), Map.of()));
            ofNode.put(provider.name(), Map.copyOf(values));
            hasPriority |= values.containsKey(PRIORITY);
        }
        this.engines = new Engines(providers, name -> ofNode.getOrDefault(name, Map.of()));
    }

    Engines engines() {
        return engines;
    }

    /**
     * @throws ConsensusException with {@link ConsensusError.Invalid} if the engine is missing, or a setting is wrong
     *     for it or for these members
     */
    Settings of(Founding founding) {
        if (known.size() > KNOWN_MAX) {
            known.clear();
        }
        return known.computeIfAbsent(founding, this::check);
    }

    /** Checks what a group is to begin with, and spells it as it is stored and compared. */
    Founding founding(String engine, Map<String, String> given, List<Member> members) {
        String name = TypedText.word(engine);
        Settings checked = of(new Founding(name, given, members));
        Map<String, String> spelled = new HashMap<>();
        given.keySet().forEach(key -> spelled.put(key, checked.text(key)));
        return new Founding(name, spelled, members);
    }

    private Settings check(Founding founding) {
        if (!ofNode.containsKey(founding.engine())) {
            throw new ConsensusError.Invalid("this node has no engine '"
                            + founding.engine()
                            + "', only "
                            + String.join(", ", ofNode.keySet())
                            + "; add its jar to the class path")
                    .asException();
        }
        EngineProvider provider = engines.needed(founding.engine());
        Map<String, String> values = new HashMap<>(ofNode.getOrDefault(founding.engine(), Map.of()));
        values.putAll(founding.settings());
        Settings settings = Settings.of(provider, values);
        SettingProblem.refuse(provider.problems(settings));
        SettingProblem.refuse(provider.problems(settings, Membership.initial(founding.members())));
        if (founding.settings().containsKey(PRIORITY)) {
            hasPriority = true;
        }
        return settings;
    }

    /**
     * Whether the node or any of its groups has set an election priority. Leader balancing would conflict with such a
     * priority.
     */
    boolean hasPriority() {
        return hasPriority;
    }

    /** A group's settings as they are sent to a joining node: without the priority, which each node sets for itself. */
    static Map<String, String> forPeer(Map<String, String> ofGroup) {
        Map<String, String> shared = new HashMap<>(ofGroup);
        shared.remove(PRIORITY);
        return shared;
    }
}
