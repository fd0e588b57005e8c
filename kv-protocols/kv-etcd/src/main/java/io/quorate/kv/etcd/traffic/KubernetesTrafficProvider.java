package io.quorate.kv.etcd.traffic;

import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import io.quorate.kv.protocol.traffic.TrafficProvider;
import java.io.IOException;

/** Provides {@link KubernetesTraffic} as {@code kubernetes}. */
public final class KubernetesTrafficProvider implements TrafficProvider {

    public KubernetesTrafficProvider() {}

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public String description() {
        return "Conditional creates and updates through etcd's API, with a watch.";
    }

    @Override
    public Traffic open(TrafficPlan plan) throws IOException {
        return KubernetesTraffic.open(plan);
    }
}
