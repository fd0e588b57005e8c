package io.quorate.kv.etcd.traffic;

import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import io.quorate.kv.protocol.traffic.TrafficProvider;
import java.io.IOException;

/** Provides {@link EtcdTraffic} as {@code etcd}. */
public final class EtcdTrafficProvider implements TrafficProvider {

    public EtcdTrafficProvider() {}

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public String description() {
        return "Transactions, puts, reads and leases through etcd's API, with a watch.";
    }

    @Override
    public Traffic open(TrafficPlan plan) throws IOException {
        return new EtcdTraffic(plan, KubernetesTraffic.open(plan));
    }
}
