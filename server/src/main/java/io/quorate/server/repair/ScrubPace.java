package io.quorate.server.repair;

import io.quorate.api.Providers;
import io.quorate.api.Settings;
import io.quorate.api.StorageProvider;
import io.quorate.config.reader.Part;
import io.quorate.server.config.NodeConfig;
import java.util.concurrent.TimeUnit;

/**
 * The pace at which a store without a scrubber of its own is checked.
 *
 * @param share the fraction of the time that the scrub takes; 0 for no scrub
 */
public record ScrubPace(double share) {
    public static final long PAUSE_MILLIS_MIN = 2_000;
    private static final long PAUSE_MILLIS_MAX = 300_000;

    /** The name of the setting, in the storages that have it. */
    private static final String SCRUB_SHARE = "scrub_share";

    public static ScrubPace of(NodeConfig config) {
        StorageProvider provider = Providers.storages().named(config.storage());
        Settings settings = Settings.of(provider, config.settingsOf(Part.STORAGE));
        return new ScrubPace(settings.keys().contains(SCRUB_SHARE) ? settings.fraction(SCRUB_SHARE) : 0);
    }

    public boolean isOn() {
        return share > 0;
    }

    /** The pause after a step that took so long. */
    public long pauseMillis(long stepNanos) {
        long pause = TimeUnit.NANOSECONDS.toMillis((long) (stepNanos / share));
        return Math.max(PAUSE_MILLIS_MIN, Math.min(PAUSE_MILLIS_MAX, pause));
    }
}
