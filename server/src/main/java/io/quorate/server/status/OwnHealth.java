package io.quorate.server.status;

import io.quorate.kv.health.Concern;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NodeInfo;

/**
 * Whether this node had a concern at its last health check. The node includes this flag in the information about itself
 * that it sends to its peers. Thread-safe.
 */
public final class OwnHealth implements NodeInfoPart {
    private volatile boolean needsPerson;

    /** Records whether this node's status shows a problem that needs a person. */
    public void record(StatusReply status) {
        needsPerson = Concern.allOf(status).stream().anyMatch(Concern::degrades)
                || status.getDiskFull()
                || status.getClockAheadMillis() + status.getClockBehindMillis() > 0
                || !status.getProgramProblem().isEmpty();
    }

    public boolean needsPerson() {
        return needsPerson;
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        info.setNeedsPerson(needsPerson);
    }
}
