package io.quorate.server.overview;

import io.quorate.admin.json.Json;
import io.quorate.admin.page.Pages;
import io.quorate.admin.page.Reply;
import io.quorate.admin.page.Request;
import io.quorate.admin.wire.Role;
import io.quorate.api.internal.TypedText;
import io.quorate.server.config.LogConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.log.Logging;
import io.quorate.server.observe.ReplicaPages;
import java.util.Locale;

/** The pages of a node: those of {@code default}, of the node as a whole, and of its further namespaces. */
final class NodePages {
    private final NodeConfig config;
    private final Pages pages;
    private final NamespacePages namespaces;

    NodePages(NodeConfig config, ReplicaPages ofDefault, NamespacePages namespaces) {
        this.config = config;
        this.namespaces = namespaces;
        this.pages = ofDefault.withMetrics(namespaces::metrics);
        pages.add("/namespaces", Role.MONITOR, namespaces::list);
        pages.add("/config", Role.ADMIN, request -> config());
        pages.addChangeable("/log-level", this::logLevel);
    }

    Reply answer(Request request) {
        return namespaces.answer(request).orElseGet(() -> pages.answer(request));
    }

    private Reply config() {
        Json json = new Json();
        config.values().forEach((key, value) -> json.put(key, isSecret(key, value) ? "***" : value));
        return Reply.json(json);
    }

    /** Whether a setting is a secret, or has the value of a variable that is one. */
    private static boolean isSecret(String key, String value) {
        return (!value.isEmpty() && TypedText.isSecret(key))
                || System.getenv().entrySet().stream()
                        .filter(variable -> TypedText.isSecret(variable.getKey()))
                        .map(variable -> variable.getValue().strip())
                        .anyMatch(secret -> !secret.isEmpty() && value.contains(secret));
    }

    private Reply logLevel(Request request) {
        if (!request.method().equals("PUT")) {
            return Reply.text(200, Logging.level().orElse("unknown"));
        }
        if (!ReplicaPages.isLocal(request)) {
            return Reply.text(403, "the level is changed from the node's own machine, at localhost");
        }
        String requested = request.parameter("level").orElse("").toUpperCase(Locale.ROOT);
        for (LogConfig.Level level : LogConfig.Level.values()) {
            if (level.name().equals(requested)) {
                return Logging.setLevel(level)
                        ? Reply.text(200, requested.toLowerCase(Locale.ROOT))
                        : Reply.text(409, "the process does not log through logback");
            }
        }
        return Reply.text(400, "use PUT /log-level?level=error, warn, info or debug");
    }
}
