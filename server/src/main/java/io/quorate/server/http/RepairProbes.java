package io.quorate.server.http;

import io.quorate.admin.page.HttpFrontEnd;
import io.quorate.admin.page.Reply;
import io.quorate.admin.page.Request;
import io.quorate.server.config.NodeConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers at the HTTP address of a node during its repair: it is live, and not ready. */
public final class RepairProbes {

    private static final Logger LOG = LoggerFactory.getLogger(RepairProbes.class);

    private final NodeConfig config;
    private @Nullable HttpFrontEnd http;

    public RepairProbes(NodeConfig config) {
        this.config = config;
    }

    /** Starts to listen, unless it already does. If the address is taken, the repair continues without probes. */
    public void start() {
        if (http != null || config.httpAddress().isEmpty()) {
            return;
        }
        try {
            http = HttpPort.open(config, config.clients().tls(), RepairProbes::answer);
        } catch (IllegalStateException e) {
            LOG.warn("node {} answers no probes: {}", config.self(), e.getMessage());
        }
    }

    private static Reply answer(Request request) {
        return request.path().equals("/health/live")
                ? Reply.text(200, "alive")
                : Reply.text(503, "not ready: the node repairs its files");
    }

    /** Frees the address. */
    public void stop() {
        if (http != null) {
            http.close();
            http = null;
        }
    }
}
