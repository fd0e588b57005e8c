package io.quorate.server.config;

import io.quorate.api.Setting;
import io.quorate.kv.protocol.meter.SlowLog;
import java.time.Duration;

/** The settings of a node's meters of requests. */
public record MeterConfig(Duration slowRequest) {

    static final Setting SLOW_REQUEST = Setting.duration(
            ConfigSchema.SLOW_REQUEST,
            SlowLog.DEFAULT_THRESHOLD,
            Duration.ofMillis(1),
            Duration.ofHours(1),
            "A request whose client waits this long is kept for 'quorate top' and SLOWLOG, and named in the log.");

    public static MeterConfig of(NodeConfig config) {
        return new MeterConfig(new ConfigSchema().typed(config.values()).duration(ConfigSchema.SLOW_REQUEST));
    }
}
