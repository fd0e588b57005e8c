package io.quorate.runtime.group;

import io.quorate.api.Concern;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.IntSupplier;

/** Reports a state machine or a disk that makes no progress, until it does again. */
final class StallConcern implements EngineListener {

    private static final String OF_STATE = "state-machine-stalled";
    private static final String OF_DISK = "disk-stalled";

    private final Map<String, Concern> concerns = new ConcurrentSkipListMap<>();
    private final IntSupplier generation;
    private volatile int stalledIn;

    /** @param generation that of the serving engine. An earlier one no longer reports its disk */
    StallConcern(IntSupplier generation) {
        this.generation = generation;
    }

    @Override
    public void onEvent(EngineEvent event) {
        switch (event.kind()) {
            case APPLY_STALLED ->
                raise(OF_STATE, event, "see in its log where it waits, and free it or restart the node");
            case APPLY_RESUMED -> concerns.remove(OF_STATE);
            case DISK_STALLED -> {
                stalledIn = generation.getAsInt();
                raise(OF_DISK, event, "check that node's disk, or replace the node");
            }
            case DISK_RESUMED -> concerns.remove(OF_DISK);
            case DECIDED -> {
                // A later engine decides only after a sync.
                if (concerns.containsKey(OF_DISK) && stalledIn != generation.getAsInt()) {
                    concerns.remove(OF_DISK);
                }
            }
            default -> {
                // Other events say nothing of stalls.
            }
        }
    }

    private void raise(String kind, EngineEvent event, String remedy) {
        concerns.put(kind, new Concern(kind, "on node " + event.node() + ", " + event.detail(), remedy, ""));
    }

    List<Concern> concerns() {
        return List.copyOf(concerns.values());
    }
}
