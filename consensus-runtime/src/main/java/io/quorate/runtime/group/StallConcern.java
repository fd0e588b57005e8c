package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import java.util.List;

/** Reports a state machine that makes no progress, until it does again. */
final class StallConcern implements EngineListener {

    private static final String REMEDY =
            "see in its log where it waits, and free it or restart the node";

    private volatile List<Concern> concerns = List.of();

    @Override
    public void onEvent(EngineEvent event) {
        if (event.kind() == EngineEvent.Kind.APPLY_STALLED) {
            String problem = "on node " + event.node() + ", " + event.detail();
            concerns = List.of(new Concern("state-machine-stalled", problem, REMEDY, ""));
        } else if (event.kind() == EngineEvent.Kind.APPLY_RESUMED) {
            concerns = List.of();
        }
    }

    List<Concern> concerns() {
        return concerns;
    }
}
