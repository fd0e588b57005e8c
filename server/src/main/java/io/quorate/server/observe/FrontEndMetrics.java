package io.quorate.server.observe;

import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.meter.Meters;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.List;

/** Lets the front ends read the node's metrics once it runs, even if it has no HTTP address. */
@Singleton
final class FrontEndMetrics implements NodeService {

    private final Meters meters;
    private final Provider<Metrics> metrics;

    FrontEndMetrics(Meters meters, Provider<Metrics> metrics) {
        this.meters = meters;
        this.metrics = metrics;
    }

    @Override
    public Phase phase() {
        return Phase.PAGES;
    }

    @Override
    public void start() {
        meters.setSamples(() -> metrics.get().samples());
    }

    @Override
    public void stop() {
        meters.setSamples(List::of);
    }
}
