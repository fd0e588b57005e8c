package io.quorate.runtime.node;

import io.quorate.api.EngineProvider;
import io.quorate.api.FoundingRule;
import io.quorate.api.LogFormat;
import io.quorate.api.Transport;
import io.quorate.runtime.history.GroupSettings;
import io.quorate.runtime.history.HistoryGate;
import io.quorate.runtime.history.HistoryStore;
import io.quorate.runtime.host.LaneSource;
import io.quorate.runtime.peer.GatedTransport;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The threads, engines, clock and random numbers of a node. The simulator supplies simulated ones.
 *
 * @param lanes closed with the node
 * @param engines all available engines
 * @param wallMillis the node's clock, in milliseconds since 1970
 * @param random returns a new random number with each call, on any thread
 */
public record NodeEnvironment(
        LaneSource lanes, List<EngineProvider> engines, LongSupplier wallMillis, LongSupplier random) {

    /** The format of an engine's records; empty if it has none, or is not available. */
    public Optional<LogFormat> formatOf(String engine) {
        return engines.stream()
                .filter(provider -> provider.name().equals(engine))
                .findFirst()
                .flatMap(EngineProvider::logFormat);
    }

    /**
     * Puts the gate that keeps other histories out before a node's transport. Internal.
     *
     * @hidden
     */
    public GatedTransport gate(NodePlan plan, HistoryStore store, Transport transport) {
        if (transport instanceof NestedTransport guarded) {
            return guarded;
        }
        // Any two nodes may share a history, since it holds no data. The plan's rule is for the
        // groups.
        return HistoryGate.open(
                new HistoryGate.Setup(plan.cluster(), plan.nodes(), GroupSettings.NONE, FoundingRule.MAJORITY),
                store,
                transport,
                lanes.ownLanes("history"));
    }
}
