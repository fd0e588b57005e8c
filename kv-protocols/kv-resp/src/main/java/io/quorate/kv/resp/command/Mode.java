package io.quorate.kv.resp.command;

import io.quorate.api.Setting;
import io.quorate.api.Settings;
import io.quorate.kv.v1.StatusReply;
import java.util.Locale;

/**
 * What INFO and HELLO call the server. Every command works in both modes, but some cluster clients refuse a standalone
 * server, and some test suites a cluster with few nodes.
 */
public enum Mode {
    AUTO,
    STANDALONE,
    CLUSTER;

    /** The setting {@code resp.mode}. */
    public static final Setting SETTING = Setting.choice(
            "mode",
            "Whether INFO and HELLO report a Redis Cluster or a standalone server. With auto, only a cluster of one member is standalone.",
            "auto",
            "standalone",
            "cluster");

    public static Mode of(Settings values) {
        return valueOf(values.text(SETTING.key()).toUpperCase(Locale.ROOT));
    }

    boolean isCluster(StatusReply status) {
        return this == CLUSTER || (this == AUTO && status.getMembersCount() > 1);
    }

    String word(StatusReply status) {
        return isCluster(status) ? "cluster" : "standalone";
    }
}
