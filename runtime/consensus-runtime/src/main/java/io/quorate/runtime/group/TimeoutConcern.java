package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import java.util.List;

/** The concern about an election timeout that is too short for the round trip to a peer. */
final class TimeoutConcern implements EngineListener {

    private static final String REMEDY =
            "raise the election timeout on all nodes to four round trips or more; if the link is full, lower the load";

    private volatile List<Concern> concerns = List.of();

    @Override
    public void onEvent(EngineEvent event) {
        if (event.kind() == EngineEvent.Kind.TIMEOUT_TOO_SHORT) {
            String problem = "on node " + event.node() + ", " + event.detail();
            concerns = List.of(new Concern("timeout-too-short", problem, REMEDY, ""));
        } else if (event.kind() == EngineEvent.Kind.TIMEOUT_SUFFICIENT || event.kind() == EngineEvent.Kind.STARTED) {
            concerns = List.of();
        }
    }

    List<Concern> concerns() {
        return concerns;
    }
}
