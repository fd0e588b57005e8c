package io.quorate.server.observe;

import io.quorate.admin.json.Json;
import io.quorate.admin.json.StatusJson;
import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvRole;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.access.Gate;
import io.quorate.server.config.LogConfig;
import io.quorate.server.log.Logging;
import io.quorate.server.observe.HttpFrontEnd.Reply;
import io.quorate.server.observe.HttpFrontEnd.Request;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;

/** All pages of a node, by path. */
@Singleton
final class Pages implements HttpFrontEnd.Responder {

    private static final int READY_SECONDS_MAX = 2;

    /** The scripts of the cluster page. */
    private static final List<String> SCRIPTS =
            List.of(
                    "cluster.js",
                    "dom.js",
                    "events.js",
                    "history.js",
                    "own.js",
                    "page.js",
                    "plot.js",
                    "words.js");

    private static final Pattern SECRET = Pattern.compile(".*(password|secret|token)");

    private final NodeView view;
    private final Metrics metrics;
    private final ClusterPages cluster;
    private final NodeHistory history;
    private final Gate gate;
    private final Map<String, Page> byPath = new TreeMap<>();

    /**
     * One page.
     *
     * @param reads the role that may read it, if the node has users; absent if everybody may
     * @param changes the role that may change it; absent if it cannot be changed
     */
    private record Page(
            Optional<KvRole> reads, Optional<KvRole> changes, Function<Request, Reply> answer) {}

    Pages(NodeView view, Metrics metrics, ClusterWatch cluster, NodeHistory history, Gate gate) {
        this.gate = gate;
        this.view = view;
        this.metrics = metrics;
        this.cluster = new ClusterPages(view, cluster);
        this.history = history;
        page("/", KvRole.READ, request -> file("index.html", "text/html"));
        page("/page.css", KvRole.READ, request -> file("page.css", "text/css"));
        for (String script : SCRIPTS) {
            page("/" + script, KvRole.READ, request -> file(script, "text/javascript"));
        }
        forEverybody("/health/live", request -> live());
        forEverybody("/health/ready", this::ready);
        page("/metrics", KvRole.READ, request -> metrics());
        page("/status", KvRole.READ, request -> Reply.json(StatusJson.of("", view.status())));
        page("/cluster", KvRole.READ, this::cluster);
        page("/cluster/past", KvRole.READ, this::clusterPast);
        page("/history", KvRole.READ, this::history);
        page("/events", KvRole.READ, this::events);
        page("/config", KvRole.ADMIN, request -> config());
        byPath.put(
                "/log-level",
                new Page(Optional.of(KvRole.READ), Optional.of(KvRole.ADMIN), this::logLevel));
    }

    private void page(String path, KvRole reads, Function<Request, Reply> answer) {
        byPath.put(path, new Page(Optional.of(reads), Optional.empty(), answer));
    }

    private void forEverybody(String path, Function<Request, Reply> answer) {
        byPath.put(path, new Page(Optional.empty(), Optional.empty(), answer));
    }

    /** Answers a request; the readiness probe may block for a few seconds. */
    @Override
    public Reply answer(Request request) {
        Page page = byPath.get(request.path());
        if (page == null) {
            return Reply.text(404, "there are: " + String.join(" ", byPath.keySet()));
        }
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (!reads && !(request.method().equals("PUT") && page.changes().isPresent())) {
            return Reply.text(405, request.path() + " does not take " + request.method())
                    .with("Allow", page.changes().isPresent() ? "GET, HEAD, PUT" : "GET, HEAD");
        }
        Optional<KvRole> needed = reads ? page.reads() : page.changes();
        return needed.flatMap(role -> gate.refusal(request.caller(), role, request.path()))
                .map(Pages::refused)
                .orElseGet(() -> page.answer().apply(request));
    }

    private static Reply refused(KvFailure problem) {
        String text = String.valueOf(problem.getMessage());
        return problem.detail().getCode().equals(KvErrorCode.UNAUTHENTICATED)
                ? Reply.text(401, text).with("WWW-Authenticate", "Basic realm=\"quorate\"")
                : Reply.text(403, text);
    }

    private static Reply file(String name, String contentType) {
        try (InputStream in = Pages.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing in the jar");
            }
            return new Reply(200, contentType + "; charset=utf-8", Bytes.wrap(in.readAllBytes()));
        } catch (IOException e) {
            throw new IllegalStateException("cannot read " + name, e);
        }
    }

    /**
     * The liveness probe. It fails once the replica has failed, since only a restart helps then.
     */
    private Reply live() {
        StatusReply status = view.status();
        return NodeHealth.of(status) == NodeHealth.FAILED
                ? Reply.text(503, "failed: " + status.getExplanation())
                : Reply.text(200, "alive");
    }

    /** The readiness probe. With {@code writes=false}, it asks only whether reads work. */
    private Reply ready(Request request) {
        view.awaitElection();
        Optional<String> problem = readProblem();
        if (problem.isEmpty() && !parameter(request, "writes").equals(Optional.of("false"))) {
            problem =
                    view.writeObstacle()
                            .thenApply(
                                    found ->
                                            found.map(
                                                    obstacle ->
                                                            "takes no writes: " + obstacle.text()))
                            .completeOnTimeout(
                                    Optional.of("has not finished its first check of writes"),
                                    READY_SECONDS_MAX,
                                    TimeUnit.SECONDS)
                            .join();
        }
        return problem.map(reason -> Reply.text(503, "not ready: the node " + reason))
                .orElseGet(() -> Reply.text(200, "ready"));
    }

    private Optional<String> readProblem() {
        Optional<String> problem;
        try {
            problem =
                    view.notReady().toCompletableFuture().get(READY_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            StatusReply status = view.status();
            problem =
                    Optional.of(
                            "is behind: it has applied position "
                                    + status.getApplied()
                                    + ", and could not catch up with the leader within "
                                    + READY_SECONDS_MAX
                                    + " s");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problem = Optional.of("is stopping");
        }
        return problem;
    }

    private Reply metrics() {
        return new Reply(
                200, "text/plain; version=0.0.4; charset=utf-8", Bytes.utf8(metrics.scrape()));
    }

    /**
     * The JSON of the cluster page. It includes the config's path only for a viewer with the admin
     * role.
     */
    private Reply cluster(Request request) {
        boolean isOperator = gate.refusal(request.caller(), KvRole.ADMIN, request.path()).isEmpty();
        return Reply.json(cluster.now(isOperator));
    }

    private Reply clusterPast(Request request) {
        return number(request, "after")
                .map(after -> Reply.json(cluster.past(after)))
                .orElseGet(
                        () ->
                                Reply.text(
                                        400, "after must be a number that this page has returned"));
    }

    private Reply history(Request request) {
        return number(request, "since")
                .map(since -> PastJson.addSeconds(new Json(), history.seconds().after(since)))
                .map(Reply::json)
                .orElseGet(() -> Reply.text(400, "since must be milliseconds since 1970"));
    }

    private Reply events(Request request) {
        return number(request, "after")
                .map(after -> history.events().all(event -> event.getNumber() > after))
                .map(
                        events ->
                                new Json()
                                        .put(
                                                "events",
                                                events.stream().map(PastJson::event).toList()))
                .map(Reply::json)
                .orElseGet(() -> Reply.text(400, "after must be the number of an event"));
    }

    private Reply config() {
        Json json = new Json();
        view.config().forEach((key, value) -> json.put(key, isSecret(key, value) ? "***" : value));
        return Reply.json(json);
    }

    private static boolean isSecret(String key, String value) {
        return !value.isEmpty() && SECRET.matcher(key).matches();
    }

    private Reply logLevel(Request request) {
        if (!request.method().equals("PUT")) {
            return Reply.text(200, Logging.level().orElse("unknown"));
        }
        // Check the Host header too: with DNS rebinding, another site can point its own
        // name at this machine.
        if (!request.isFromLoopback() || !isLoopback(request.host())) {
            return Reply.text(
                    403, "the level is changed from the node's own machine, at localhost");
        }
        String requested = parameter(request, "level").orElse("").toUpperCase(Locale.ROOT);
        for (LogConfig.Level level : LogConfig.Level.values()) {
            if (level.name().equals(requested)) {
                return Logging.setLevel(level)
                        ? Reply.text(200, requested.toLowerCase(Locale.ROOT))
                        : Reply.text(409, "the process does not log through logback");
            }
        }
        return Reply.text(400, "use PUT /log-level?level=error, warn, info or debug");
    }

    /** Whether a {@code Host} header names the loopback interface. */
    private static boolean isLoopback(String hostHeader) {
        // The header has no port if the client used the default port.
        return HostPort.isLoopback(
                HostPort.findLenient(hostHeader).map(HostPort::host).orElse(hostHeader));
    }

    /** A numeric query parameter; 0 if it is absent, empty if it is not a number. */
    private static Optional<Long> number(Request request, String name) {
        try {
            return Optional.of(Long.parseLong(parameter(request, name).orElse("0")));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> parameter(Request request, String name) {
        String query = request.query();
        if (query == null) {
            return Optional.empty();
        }
        for (String pair : query.split("&", -1)) {
            if (pair.startsWith(name + "=")) {
                return Optional.of(pair.substring(name.length() + 1));
            }
        }
        return Optional.empty();
    }
}
