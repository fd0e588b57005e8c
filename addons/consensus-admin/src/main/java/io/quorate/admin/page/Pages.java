package io.quorate.admin.page;

import io.quorate.admin.access.Guard;
import io.quorate.admin.json.Json;
import io.quorate.admin.json.StatusJson;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The pages of a group's member, by path. */
public final class Pages {

    /** The scripts of the cluster page. */
    private static final List<String> SCRIPTS = List.of(
            "cluster.js",
            "dom.js",
            "events.js",
            "history.js",
            "namespaces.js",
            "own.js",
            "page.js",
            "plot.js",
            "top.js",
            "words.js");

    private final ClusterPages cluster;
    private final ShownNode view;
    private final Guard guard;
    private final Guard ofNode;
    private final Map<String, Page> byPath = new TreeMap<>();

    /**
     * One page.
     *
     * @param reads the role that may read it, if the node has users; absent if everybody may
     * @param changes the role that may change it; absent if it cannot be changed
     */
    private record Page(Optional<Role> reads, Optional<Role> changes, Function<Request, Reply> answer) {}

    /** Creates the pages that every member has. */
    public Pages(ShownNode view, Guard guard) {
        this(view, guard, guard);
    }

    /**
     * Creates the pages of a member whose admins need not be those of its node, such as a namespace.
     *
     * @param ofNode its admins may see paths on the node's machine
     */
    public Pages(ShownNode view, Guard guard, Guard ofNode) {
        this.guard = guard;
        this.ofNode = ofNode;
        this.cluster = new ClusterPages(view);
        this.view = view;
        Probes probes = new Probes(view, guard);
        add("/", Role.MONITOR, request -> file("index.html", "text/html"));
        add("/page.css", Role.MONITOR, request -> file("page.css", "text/css"));
        for (String script : SCRIPTS) {
            add("/" + script, Role.MONITOR, request -> file(script, "text/javascript"));
        }
        forEverybody("/health/live", probes::live);
        forEverybody("/health/ready", probes::ready);
        add("/status", Role.MONITOR, request -> Reply.json(StatusJson.of("", view.status())));
        add("/cluster", Role.MONITOR, this::cluster);
        add("/cluster/past", Role.MONITOR, this::clusterPast);
        add("/history", Role.MONITOR, this::history);
        add("/events", Role.MONITOR, this::events);
    }

    /** Adds a page that an administrator may change by {@code PUT}, before the first request. */
    public void addChangeable(String path, Function<Request, Reply> answer) {
        byPath.put(path, new Page(Optional.of(Role.MONITOR), Optional.of(Role.ADMIN), answer));
    }

    /** Adds a page, before the first request. */
    public void add(String path, Role reads, Function<Request, Reply> answer) {
        byPath.put(path, new Page(Optional.of(reads), Optional.empty(), answer));
    }

    private void forEverybody(String path, Function<Request, Reply> answer) {
        byPath.put(path, new Page(Optional.empty(), Optional.empty(), answer));
    }

    /** Answers a request; the readiness probe may block for a few seconds. */
    public Reply answer(Request request) {
        Page page = byPath.get(request.path());
        if (page == null) {
            return Reply.text(404, "there are: " + String.join(" ", byPath.keySet()));
        }
        boolean reads = request.reads();
        if (!reads && !(request.method().equals("PUT") && page.changes().isPresent())) {
            return Reply.text(405, request.path() + " does not take " + request.method())
                    .with("Allow", page.changes().isPresent() ? "GET, HEAD, PUT" : "GET, HEAD");
        }
        Optional<Role> needed = reads ? page.reads() : page.changes();
        return needed.flatMap(role -> guard.refusal(request.caller(), role, request.path()))
                .map(Reply::refusal)
                .orElseGet(() -> page.answer().apply(request));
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

    /** The JSON of the cluster page. It includes paths on the node's machine only for a viewer with the admin role. */
    private Reply cluster(Request request) {
        boolean isOperator =
                ofNode.refusal(request.caller(), Role.ADMIN, request.path()).isEmpty();
        return Reply.json(cluster.now(isOperator));
    }

    private Reply clusterPast(Request request) {
        return request.number("after")
                .map(after -> Reply.json(cluster.past(after)))
                .orElseGet(() -> Reply.text(400, "after must be a number that this page has returned"));
    }

    private Reply history(Request request) {
        return request.number("since")
                .map(since -> PastJson.addSeconds(new Json(), view.history().secondsAfter(since)))
                .map(Reply::json)
                .orElseGet(() -> Reply.text(400, "since must be milliseconds since 1970"));
    }

    private Reply events(Request request) {
        return request.number("after")
                .map(view.history()::eventsAfter)
                .map(events -> new Json()
                        .put("events", events.stream().map(PastJson::event).toList()))
                .map(Reply::json)
                .orElseGet(() -> Reply.text(400, "after must be the number of an event"));
    }
}
