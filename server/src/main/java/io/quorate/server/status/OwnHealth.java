package io.quorate.server.status;

import io.quorate.kv.v1.StatusReply;
import io.quorate.server.peer.NodeInfoPart;
import io.quorate.server.peer.v1.NodeInfo;
import jakarta.inject.Singleton;

/** Whether this node needed a person at its last check. Its peers learn that too. Thread-safe. */
@Singleton
public final class OwnHealth implements NodeInfoPart {
    private volatile boolean needsPerson;

    /** Records what a status of this node reports. */
    public void record(StatusReply status) {
        needsPerson =
                status.getConcernsCount() > 0
                        || status.getDiskFull()
                        || status.getClockAheadMillis() + status.getClockBehindMillis() > 0
                        || !status.getProgramProblem().isEmpty();
    }

    boolean needsPerson() {
        return needsPerson;
    }

    @Override
    public void addTo(NodeInfo.Builder info) {
        info.setNeedsPerson(needsPerson);
    }
}
