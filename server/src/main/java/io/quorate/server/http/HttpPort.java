package io.quorate.server.http;

import io.quorate.admin.page.HttpFrontEnd;
import io.quorate.admin.page.Reply;
import io.quorate.admin.page.Request;
import io.quorate.kv.protocol.KvTls;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.ProcessLimits;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/** Opens the HTTP address in a node's config. */
public final class HttpPort {

    /** How long a client may take to send its request. */
    private static final int REQUEST_SECONDS_MAX = 10;

    /** How often the JDK checks for requests that have timed out. Each check wakes an idle node. */
    private static final int TIMER_MILLIS = 5_000;

    static {
        // The JDK reads these properties only once.
        setDefault("sun.net.httpserver.maxReqTime", REQUEST_SECONDS_MAX);
        setDefault("sun.net.httpserver.timerMillis", TIMER_MILLIS);
        setDefault("jdk.httpserver.maxConnections", ProcessLimits.current().httpConnections());
    }

    private HttpPort() {}

    private static void setDefault(String property, int value) {
        if (System.getProperty(property) == null) {
            System.setProperty(property, String.valueOf(value));
        }
    }

    /**
     * Starts to listen.
     *
     * @throws IllegalStateException if the node cannot listen there
     */
    public static HttpFrontEnd open(NodeConfig config, Optional<KvTls> clientTls, Function<Request, Reply> pages) {
        try {
            return new HttpFrontEnd(
                    config.httpAddress(),
                    clientTls.filter(files -> config.httpTls()).map(KvTls::sslContext),
                    pages);
        } catch (IOException e) {
            throw new IllegalStateException(
                    "cannot show the node over HTTP at "
                            + config.httpAddress()
                            + ": "
                            + e.getMessage()
                            + "; set another address with http.listen, or http.listen = off",
                    e);
        }
    }
}
