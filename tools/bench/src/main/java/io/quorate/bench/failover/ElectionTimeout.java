package io.quorate.bench.failover;

import io.quorate.api.EngineProvider;
import io.quorate.api.Providers;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.config.reader.Part;
import io.quorate.server.config.NodeConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The bounds of the random time for which a node waits for a leader before it starts an election. */
record ElectionTimeout(Duration min, Duration max) {

    private static final String MIN = "election_timeout_min";
    private static final String MAX = "election_timeout_max";

    /** The setting of engines that have no separate bounds. Their timeout is between one and two times its value. */
    private static final String BASE = "election_timeout";

    /** Reads the timeout from a node's config; empty if the engine has no setting of a known name. */
    static Optional<ElectionTimeout> of(NodeConfig config) {
        EngineProvider engine = Providers.engines().named(config.engine());
        List<String> keys = engine.settings().stream().map(Setting::key).toList();
        Settings settings = Settings.of(engine, config.settingsOf(Part.ENGINE));
        if (keys.contains(MIN) && keys.contains(MAX)) {
            return Optional.of(new ElectionTimeout(settings.duration(MIN), settings.duration(MAX)));
        }
        if (keys.contains(BASE)) {
            Duration base = settings.duration(BASE);
            return Optional.of(new ElectionTimeout(base, base.multipliedBy(2)));
        }
        return Optional.empty();
    }
}
