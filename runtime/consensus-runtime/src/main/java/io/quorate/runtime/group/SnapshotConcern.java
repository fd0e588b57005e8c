package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import java.util.List;

/** Reports a failed snapshot until a later one succeeds: the log grows meanwhile. */
final class SnapshotConcern implements EngineListener {

    private volatile List<Concern> concerns = List.of();

    @Override
    public void onEvent(EngineEvent event) {
        switch (event.kind()) {
            case SNAPSHOT_FAILED ->
                report("snapshot-failure", event, "fix the cause, which its log names, and take a snapshot");
            case SNAPSHOT_LACKS_SPACE ->
                report("snapshot-room", event, "enlarge its disk, or delete other files on it, and take a snapshot");
            case SNAPSHOT_TAKEN, SNAPSHOT_INSTALLED -> concerns = List.of();
            default -> {}
        }
    }

    private void report(String kind, EngineEvent event, String remedy) {
        String problem = "node " + event.node() + " cannot shorten its log: " + event.detail();
        concerns = List.of(new Concern(kind, problem, remedy, "quorate cluster snapshot"));
    }

    List<Concern> concerns() {
        return concerns;
    }
}
