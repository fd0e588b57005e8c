package io.quorate.server.config;

import java.util.Locale;

/** Whether a node runs alone or is a member of a cluster. */
public enum DeploymentMode {
    /** Applies commands directly to its store, without consensus. */
    STANDALONE,
    /** One of the replicas of a cluster. */
    REPLICATED;

    /** The word in the config. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
