package io.quorate.server.overview;

import io.quorate.admin.page.HttpFrontEnd;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.http.HttpPort;
import io.quorate.server.http.RepairProbes;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.observe.ReplicaPages;
import io.quorate.server.program.MissingPrograms;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.status.OpenPorts;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the {@link NodePages} of this node, if its config has an HTTP address. */
@Singleton
final class HttpService implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(HttpService.class);

    private final NodeConfig config;
    private final NodeCredentials credentials;
    private final ReplicaPages pages;
    private final NamespacePages namespaces;
    private final OpenPorts ports;
    private final RepairProbes probes;
    private @Nullable HttpFrontEnd http;

    HttpService(
            NodeConfig config,
            NodeCredentials credentials,
            KvReplica ofDefault,
            NamespacePages namespaces,
            Optional<NamespaceStartup> startup,
            RepairProbes probes) {
        this.config = config;
        this.credentials = credentials;
        this.pages = ofDefault.pages();
        this.namespaces = namespaces;
        this.ports = ofDefault.ports();
        this.probes = probes;
        MissingPrograms programs = ofDefault.group().missingPrograms();
        startup.ifPresent(replicas ->
                pages.view().setNodeProblem(() -> programs.unsupported().or(replicas::problem)));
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
        NodePages created = new NodePages(config, pages, namespaces);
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
