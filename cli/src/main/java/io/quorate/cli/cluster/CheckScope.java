package io.quorate.cli.cluster;

import com.google.common.collect.Maps;
import io.quorate.admin.json.Json;
import io.quorate.admin.status.GroupStatus;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.namespace.FurtherNamespaces;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.placement.RunningQuorum;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The further namespaces that a command covers after the one that it has reached.
 *
 * @param namespaces those that should serve, by name
 * @param leftOut a phrase for each omission
 */
record CheckScope(List<NamespaceStatus> namespaces, List<String> leftOut) {
    static final CheckScope NONE = new CheckScope(List.of(), List.of());
    static final CheckScope DENIED = new CheckScope(
            List.of(),
            List.of("any other namespaces, since this caller may not list them; --namespace names a single one"));

    private static final Set<String> DENIALS =
            Set.of(KvErrorCode.PERMISSION_DENIED, KvErrorCode.ADMIN_CLOSED, KvErrorCode.UNAUTHENTICATED);

    /** Asks the nodes that have replied, if they are servers of {@code default} in a cluster. */
    static CheckScope of(Endpoints endpoints, Map<String, StatusReply> replies) {
        List<String> servers =
                List.copyOf(Maps.filterValues(replies, CheckScope::hasCatalog).keySet());
        // With server.admin = "local", only a given endpoint may answer.
        List<String> given = servers.stream()
                .filter(endpoints.target().endpoints()::contains)
                .toList();
        CheckScope scope = servers.isEmpty() ? NONE : of(endpoints, given.isEmpty() ? servers : given);
        // Nodes of earlier releases do not say so, but have the same catalog.
        boolean isAlone = replies.values().stream().anyMatch(StatusReply::getOnlyNamespace);
        return scope.equals(DENIED) && isAlone ? NONE : scope;
    }

    private static boolean hasCatalog(StatusReply reply) {
        return !GroupStatus.isOfApplication(reply)
                && reply.getNamespaceName().isEmpty()
                && !reply.getMode().equals(DeploymentMode.STANDALONE.word());
    }

    static CheckScope of(Endpoints endpoints, List<String> servers) {
        if (endpoints.isNarrowed()) {
            return NONE;
        }
        endpoints.restartTimeout();
        try (KvAdmin admin = KvAdmin.create(at(endpoints.config(), servers))) {
            return of(FurtherNamespaces.overview(admin).getNamespacesList());
        } catch (KvClientException e) {
            return DENIALS.contains(e.code())
                    ? DENIED
                    : new CheckScope(
                            List.of(), List.of("any other namespaces, since they cannot be listed: " + e.getMessage()));
        }
    }

    private static CheckScope of(List<NamespaceStatus> all) {
        return new CheckScope(
                all.stream()
                        .filter(RunningQuorum::shouldServe)
                        .sorted(Comparator.comparing(each -> each.getEntry().getName()))
                        .toList(),
                all.stream()
                        .filter(each -> !RunningQuorum.shouldServe(each))
                        .map(each -> "namespace " + each.getEntry().getName() + " (" + each.getState() + ")")
                        .toList());
    }

    boolean isComplete() {
        return leftOut.isEmpty();
    }

    /** A copy of a config with other endpoints. */
    static KvClientConfig at(KvClientConfig config, List<String> endpoints) {
        return new KvClientConfig(
                endpoints, config.timeout(), config.followLeader(), config.protocol(), config.security());
    }

    /** Adds the results of the namespaces, and the omissions, where there are any. */
    Json addTo(Json json, List<Json> results) {
        if (!namespaces.isEmpty()) {
            json.put("namespaces", results);
        }
        return leftOut.isEmpty() ? json : json.put("leftOut", leftOut);
    }

    void printLeftOut(PrintWriter out) {
        leftOut.forEach(what -> out.println("left out: " + what));
    }
}
