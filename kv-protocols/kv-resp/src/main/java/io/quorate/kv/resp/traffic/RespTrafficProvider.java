package io.quorate.kv.resp.traffic;

import io.quorate.kv.protocol.traffic.Traffic;
import io.quorate.kv.protocol.traffic.TrafficPlan;
import io.quorate.kv.protocol.traffic.TrafficProvider;
import java.io.IOException;

/** Provides {@link RespTraffic} as {@code resp}. */
public final class RespTrafficProvider implements TrafficProvider {

    public RespTrafficProvider() {}

    @Override
    public String name() {
        return "resp";
    }

    @Override
    public String description() {
        return "Common Redis commands on each type of key, a script, and a subscription.";
    }

    @Override
    public Traffic open(TrafficPlan plan) throws IOException {
        return RespTraffic.open(plan);
    }
}
