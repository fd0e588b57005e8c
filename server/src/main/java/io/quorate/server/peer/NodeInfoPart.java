package io.quorate.server.peer;

import io.quorate.server.peer.v1.NodeInfo;

/** A bean that adds its fields to the {@link NodeInfo} that this node sends to its peers. */
public interface NodeInfoPart {
    /** Adds this part's fields to {@code info}. Runs on the scheduler, so it must not block. */
    void addTo(NodeInfo.Builder info);
}
