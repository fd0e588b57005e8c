package io.quorate.server.node;

import io.quorate.api.Transport;
import io.quorate.server.access.Gate;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.Replicated;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts the transport of a member, and warns of a config with which its peers cannot reach it. */
@Singleton
@Replicated
final class NetworkService implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(NetworkService.class);

    private final NodeConfig config;
    private final Transport transport;
    private final Gate gate;

    NetworkService(NodeConfig config, Transport transport, Gate gate) {
        this.config = config;
        this.transport = transport;
        this.gate = gate;
    }

    @Override
    public Phase phase() {
        return Phase.NETWORK;
    }

    @Override
    public void start() {
        transport.start();
        Stream.of(LoopbackHostCheck.problem(config), NodeRoleCheck.problem(config, gate))
                .flatMap(Optional::stream)
                .forEach(problem -> LOG.warn("node {} {}", config.self(), problem));
    }
}
