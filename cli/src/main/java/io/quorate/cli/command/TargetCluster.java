package io.quorate.cli.command;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.protocol.KvProtocol;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The cluster to which a command sends its requests. */
public final class TargetCluster {
    private final List<String> endpoints;
    private final Optional<FolderAccess> folder;
    private final String protocol;

    /** Whether the user listed the endpoints, so that they do not come from the folder. */
    private final boolean endpointsListed;

    private TargetCluster(Optional<List<String>> listed, Optional<FolderAccess> folder, String protocol) {
        this.endpoints = listed.or(() -> folder.map(found -> found.requireEndpoints(protocol)))
                .orElseGet(
                        () -> List.of("localhost:" + KvProtocol.named(protocol).defaultPort()));
        this.folder = folder;
        this.protocol = protocol;
        this.endpointsListed = listed.isPresent();
    }

    /**
     * Finds the cluster. The first of these that names one wins: the options, the environment, the default folder. If
     * none does, it is the node at the default port of this machine.
     *
     * @param typed the values of {@code --endpoints}
     * @param directory the value of {@code --dir}
     * @param defaultFolder the folder that {@code quorate up} creates by default
     */
    static TargetCluster find(
            List<String> typed,
            @Nullable Path directory,
            String protocol,
            Map<String, String> environment,
            ClusterFolder defaultFolder) {
        Optional<List<String>> listed = typed.isEmpty()
                ? Optional.empty()
                : Optional.of(EndpointList.of("--endpoints", String.join(",", typed)));
        Optional<Path> folder = Optional.ofNullable(directory);
        if (listed.isEmpty() && folder.isEmpty()) {
            listed = Variables.value(environment, ClusterFolder.ENDPOINTS_VARIABLE)
                    .map(value -> EndpointList.of(ClusterFolder.ENDPOINTS_VARIABLE, value));
            folder = Variables.value(environment, ClusterFolder.DIR_VARIABLE).map(Path::of);
            if (listed.isPresent() && folder.isPresent()) {
                throw new UsageException("%s and %s each name a cluster: unset one of them"
                        .formatted(ClusterFolder.ENDPOINTS_VARIABLE, ClusterFolder.DIR_VARIABLE));
            }
        }
        return listed.isEmpty() && folder.isEmpty()
                ? new TargetCluster(listed, FolderAccess.defaultFolder(defaultFolder), protocol)
                : new TargetCluster(listed, folder.map(FolderAccess::of), protocol);
    }

    /** The addresses at which the cluster's nodes serve clients. */
    public List<String> endpoints() {
        return endpoints;
    }

    /** The cluster's folder, with certificates and tokens; empty if only endpoints are known. */
    Optional<FolderAccess> folder() {
        return folder;
    }

    /** Whether the user listed the endpoints, in an option or in the environment. */
    public boolean areEndpointsListed() {
        return endpointsListed;
    }

    /** Whether {@code quorate up} can start the cluster; false for listed endpoints, and for an application. */
    boolean isStartable() {
        return !endpointsListed && folder.map(FolderAccess::isOfServers).orElse(true);
    }

    /** The folder that supplied the cluster's endpoints; empty unless it {@link #isStartable}. */
    public Optional<ClusterFolder> ownFolder() {
        return folder.filter(found -> isStartable()).map(found -> new ClusterFolder(found.path()));
    }

    /** Whether {@code quorate up} started a node whose process has exited, and can restart it. */
    public boolean canRestart(int node) {
        return isStartable()
                && folder.filter(found -> found.hasExited(NodeId.of(node))).isPresent()
                && !isWiped(node);
    }

    /** Whether {@code quorate up} started a node that has exited and lost its data since. */
    public boolean isWiped(int node) {
        return isStartable()
                && folder.filter(found -> found.isWiped(NodeId.of(node))).isPresent();
    }

    /** The servers' config file, if no member in it has this client address yet; otherwise empty. */
    public Optional<Path> configWithout(String clientAddress) {
        return folder.filter(found -> found.isOfServers() && !clientAddress.isEmpty())
                .filter(found -> !found.endpoints(protocol).contains(clientAddress))
                .map(FolderAccess::configFile);
    }

    /** Whether the endpoints come from a config that names the cluster. */
    boolean hasExpectedName() {
        return !endpointsListed
                && folder.filter(found -> !found.cluster().isEmpty()).isPresent();
    }

    /** A copy of a config that names the cluster, if the endpoints' folder does. */
    KvClientConfig named(KvClientConfig config) {
        return hasExpectedName()
                ? UsageException.ifInvalid(
                        () -> config.inCluster(folder.orElseThrow().cluster()))
                : config;
    }

    /**
     * Checks that the nodes belong to the folder that supplied their endpoints, since another cluster may use these
     * ports by now.
     *
     * @throws UsageException if they belong to another cluster
     */
    void requireExpectedName(KvClient client) {
        if (!hasExpectedName()) {
            return;
        }
        FolderAccess expected = folder.orElseThrow();
        String found;
        try {
            found = client.status(false).join().getCluster();
        } catch (CompletionException e) {
            if (e.getCause() instanceof KvClientException refusal
                    && refusal.code().equals(KvErrorCode.OTHER_CLUSTER)) {
                throw new UsageException("%s: nothing was done with the endpoints of %s"
                        .formatted(refusal.getMessage(), expected.path()));
            }
            throw e;
        }
        // Nodes up to 0.6.0 serve a call whatever cluster it names.
        if (!found.equals(expected.cluster())) {
            throw new UsageException("at %s runs cluster %s, and not %s of %s: nothing was done"
                    .formatted(String.join(", ", endpoints), found, expected.cluster(), expected.path()));
        }
    }
}
