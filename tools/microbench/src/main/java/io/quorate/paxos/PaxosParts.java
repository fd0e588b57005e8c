package io.quorate.paxos;

import io.quorate.api.Settings;
import io.quorate.api.TransportLimits;
import io.quorate.microbench.parts.Parts;
import io.quorate.paxos.core.PaxosConfig;
import io.quorate.paxos.core.PaxosCore;

/** The parts of the Multi-Paxos engine, with its default settings. */
public final class PaxosParts {

    private PaxosParts() {}

    /** Creates the parts. The message type is a wildcard, since it is internal to the engine. */
    public static Parts<?> parts() {
        Settings settings = Settings.defaults(new PaxosEngineProvider());
        PaxosConfig config = PaxosSettings.config(settings, TransportLimits.DEFAULT.payloadBytesMax());
        return new Parts<>(context -> new PaxosCore(context, config), new PaxosCodec(), PaxosSettings.tick(settings));
    }
}
