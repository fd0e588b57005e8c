package io.quorate.runtime.backup;

import io.quorate.api.ClusterId;
import io.quorate.api.NodeId;

/** Internal: the replica whose state a backup holds, as {@link BackupInfo} records it. */
public record BackupOrigin(ClusterId cluster, NodeId node, boolean isApplication, int group) {

    /** A node of the key-value server. */
    public static BackupOrigin ofServer(ClusterId cluster, NodeId node) {
        return new BackupOrigin(cluster, node, false, 0);
    }
}
