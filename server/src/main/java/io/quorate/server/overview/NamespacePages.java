package io.quorate.server.overview;

import io.quorate.admin.json.Json;
import io.quorate.admin.page.Reply;
import io.quorate.admin.page.Request;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.access.Gate;
import io.quorate.server.observe.NodeView;
import io.quorate.server.placement.NamespaceLoad;
import io.quorate.server.placement.Overviews;
import io.quorate.server.replica.KvReplica;
import io.quorate.server.replica.OpenNamespaces;
import io.quorate.server.status.QuotaUse;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a node shows of further namespaces: their list and their metrics to operators, and under
 * {@code /namespaces/NAME/} the pages of each, also to its own users.
 */
@Singleton
final class NamespacePages {

    private static final Pattern PATH = Pattern.compile("/namespaces/([^/]+)(/[\\w./-]*)?");

    private final NodeId self;
    private final Optional<Overviews> overviews;
    private final OpenNamespaces open;
    private final Gate gate;
    private final NodeView view;

    /** @param overviews empty on a standalone node */
    NamespacePages(NodeId self, Optional<Overviews> overviews, OpenNamespaces open, KvReplica ofDefault) {
        this.self = self;
        this.overviews = overviews;
        this.open = open;
        this.gate = ofDefault.gate();
        this.view = ofDefault.pages().view();
    }

    /** Nothing unless the viewer is an operator. */
    private List<NamespaceStatus> visibleTo(Request request) {
        List<NamespaceStatus> all =
                overviews.map(known -> known.known().getNamespacesList()).orElse(List.of());
        return all.isEmpty() || isOperator(request) ? all : List.of();
    }

    private boolean isOperator(Request request) {
        return rightsAt(gate, request).isOperator();
    }

    private static Rights rightsAt(Gate gate, Request request) {
        return gate.identifyViewer(request.caller()).toCompletableFuture().join();
    }

    Reply list(Request request) {
        return Reply.json(new Json()
                .put(
                        "namespaces",
                        visibleTo(request).stream().map(NamespacePages::json).toList()));
    }

    private static Json json(NamespaceStatus namespace) {
        return new Json()
                .put("name", namespace.getEntry().getName())
                .put("state", namespace.getState())
                .put("engine", namespace.getEngine())
                .put("nodes", namespace.getEntry().getNodesList())
                .put("leader", namespace.getLeader() == 0 ? null : namespace.getLeader())
                .put("recentRequests", NamespaceLoad.recentRequests(namespace).orElse(null))
                .put("bytes", namespace.getBytes())
                .put("quotaBytes", namespace.getEntry().getQuotaBytes())
                .put("problems", problems(namespace));
    }

    /** What its state does not say, in clauses that name the namespace. */
    static List<String> problems(NamespaceStatus namespace) {
        String name = namespace.getEntry().getName();
        QuotaUse quota = NamespaceConcerns.quotaUse(namespace);
        List<String> problems = new ArrayList<>();
        if (quota.isNearlyFull()) {
            problems.add(quota.problem(name));
        }
        if (!namespace.getWhyOneCopy().isEmpty()) {
            problems.add("namespace " + name + " has only one copy: " + namespace.getWhyOneCopy());
        }
        for (ReplicaStatus replica : namespace.getReplicasList()) {
            String where = "namespace " + name + " at node " + replica.getNode();
            if (!replica.getState().getProblem().isEmpty()) {
                problems.add(where + ": " + replica.getState().getProblem());
            } else if (replica.getState().getNeedsPerson() && !quota.isNearlyFull()) {
                problems.add(where + " has a concern, which its page shows");
            }
        }
        return problems;
    }

    String metrics(Request request) {
        return new NamespaceMetrics(self.value(), visibleTo(request), open).text();
    }

    /** Empty unless the path is one of a namespace. */
    Optional<Reply> answer(Request request) {
        Matcher path = PATH.matcher(request.path());
        if (!path.matches()) {
            return Optional.empty();
        }
        String name = path.group(1);
        if (!NamespacePrefix.isName(name)) {
            return Optional.of(Reply.text(404, "no namespace can have that name"));
        }
        return Optional.of(
                path.group(2) == null
                        ? Reply.text(308, "see the path with a slash").with("Location", name + "/")
                        : answer(name, request.withPath(path.group(2))));
    }

    /** A stranger gets the same answer whether or not the namespace exists. */
    private Reply answer(String name, Request request) {
        Optional<KvReplica> replica = open.get(name);
        if (replica.isPresent() && rightsAt(replica.get().gate(), request).isKnown()) {
            return replica.get().pages().own(gate).answer(request);
        }
        if (!isOperator(request)) {
            return Reply.text(
                            401,
                            "give the token of an operator, or at a node with a replica that of a user of the namespace, as the password")
                    .with("WWW-Authenticate", "Basic realm=\"quorate\"");
        }
        return visibleTo(request).stream()
                .filter(each -> each.getEntry().getName().equals(name))
                .filter(each -> !each.getEntry().getEnding())
                .findFirst()
                .map(namespace -> redirect(namespace, request))
                .orElseGet(() -> Reply.text(404, "there is no namespace " + name));
    }

    private Reply redirect(NamespaceStatus namespace, Request request) {
        return namespace.getReplicasList().stream()
                .filter(replica -> replica.hasLag() && replica.getNode() != self.value())
                .map(replica -> view.statusOf(replica.getNode(), StatusRequest.getDefaultInstance())
                        .thenApply(StatusReply::getPage)
                        .exceptionally(failure -> "")
                        .toCompletableFuture()
                        .join())
                .filter(page -> !page.isEmpty())
                .findFirst()
                .map(page -> page
                        + "/namespaces/"
                        + namespace.getEntry().getName()
                        + request.path()
                        + (request.query() == null ? "" : "?" + request.query()))
                .map(url ->
                        Reply.text(307, "this node has no replica; see " + url).with("Location", url))
                .orElseGet(() -> Reply.text(503, "no node that serves pages runs a replica of that namespace"));
    }
}
