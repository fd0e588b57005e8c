package io.quorate.server.observe;

import io.quorate.admin.page.HttpFrontEnd;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.http.HttpPort;
import io.quorate.server.http.RepairProbes;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.lifecycle.NodeWide;
import io.quorate.server.status.OpenPorts;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the {@link ServerPages} of this node, if its config has an HTTP address. */
@Singleton
@NodeWide
final class HttpService implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(HttpService.class);

    private final NodeConfig config;
    private final NodeCredentials credentials;
    private final Provider<ServerPages> pages;
    private final OpenPorts ports;
    private final RepairProbes probes;
    private @Nullable HttpFrontEnd http;

    /**
     * @param pages creates the pages only when this service starts, since their metrics need a
     *     running node
     */
    HttpService(
            NodeConfig config,
            NodeCredentials credentials,
            Provider<ServerPages> pages,
            OpenPorts ports,
            RepairProbes probes) {
        this.config = config;
        this.credentials = credentials;
        this.pages = pages;
        this.ports = ports;
        this.probes = probes;
    }

    @Override
    public Phase phase() {
        return Phase.PAGES;
    }

    @Override
    public void start() {
        if (config.httpAddress().isEmpty()) {
            return;
        }
        ServerPages created = pages.get();
        // After a repair, RepairProbes still listens at the HTTP address. Stop it to free the port.
        probes.stop();
        http = HttpPort.open(config, credentials.tls(), created::answer);
        ports.setHttpAddress(http.address());
        LOG.info(
                "node {} serves its pages at {}://{}",
                config.self(),
                config.httpTls() ? "https" : "http",
                http.address());
    }

    @Override
    public void stop() {
        if (http != null) {
            http.close();
        }
    }
}
