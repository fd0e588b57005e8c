package io.quorate.cli.namespace;

import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.api.HostPort;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.cli.local.Deadline;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvNamespaces;
import io.quorate.server.config.ClientProtocols;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A command's calls about namespaces. Once it has an overview it knows all nodes, and so outlives any of them. */
public final class NamespaceClient implements AutoCloseable {

    private static final long PAUSE_MILLIS = 200;
    private static final ListNamespacesRequest CONFIRMED = ListNamespacesRequest.getDefaultInstance();

    private final Endpoints endpoints;
    private final PrintWriter err;
    private final KvAdmin admin;

    /** Reads overviews at all nodes. Changes go only to the given endpoints. */
    private Optional<KvAdmin> atAnyNode = Optional.empty();

    private boolean hasLearnt;

    public NamespaceClient(Endpoints endpoints, PrintWriter err) {
        this.endpoints = endpoints;
        this.err = err;
        this.admin = endpoints.connectAdmin();

        endpoints.limitEachCall();
    }

    public KvNamespaces calls() {
        return admin.namespaces();
    }

    /** The overview that a quorum confirms. */
    public NamespaceOverview overview() {
        return learn(list(CONFIRMED));
    }

    /** Also without a quorum, but then with a warning. */
    NamespaceOverview anyOverview() {
        NamespaceOverview overview =
                list(CONFIRMED.toBuilder().setMayBeOutdated(true).build());
        if (!overview.getConfirmed()) {
            Warning.print(err, "no quorum confirms this, so it may be outdated");
        }
        return overview;
    }

    /** Returns once all nodes that are up know what this one does. */
    NamespaceOverview overviewAtAllNodes() {
        return list(CONFIRMED.toBuilder().setAtAllNodes(true).build());
    }

    private NamespaceOverview list(ListNamespacesRequest request) {
        try {
            return atAnyNode.orElse(admin).namespaces().list(request);
        } catch (KvClientException e) {
            if (e.code().equals(KvErrorCode.ADMIN_CLOSED) && atAnyNode.isPresent()) {
                // With server.admin = "local", only this machine's node answers.
                atAnyNode.get().close();
                atAnyNode = Optional.empty();
                return list(request);
            }
            if (e.code().equals(KvErrorCode.UNIMPLEMENTED)) {
                throw new KvClientException(
                        e.code(),
                        "only a cluster of key-value servers has namespaces, and no standalone node ("
                                + e.getMessage()
                                + ")");
            }
            throw e;
        }
    }

    private NamespaceOverview learn(NamespaceOverview overview) {
        List<String> addresses = overview.getNodesList().stream()
                .map(node -> node.getAddressesOrDefault(ClientProtocols.MAIN, ""))
                .filter(address -> HostPort.problem(address).isEmpty())
                .toList();
        KvClientConfig given = endpoints.config();
        // Through a tunnel or a proxy, the nodes' own addresses may lead to another cluster.
        if (!hasLearnt && !Collections.disjoint(given.endpoints(), addresses)) {
            hasLearnt = true;
            List<String> all = Stream.concat(given.endpoints().stream(), addresses.stream())
                    .distinct()
                    .toList();
            atAnyNode = Optional.of(
                    KvAdmin.create(new KvClientConfig(all, given.timeout(), true, given.protocol(), given.security())));
        }
        return overview;
    }

    /**
     * Polls through outages until nothing is left to wait for.
     *
     * @param pending what is left
     * @param advice how to go on after the timeout
     * @throws IllegalStateException at the timeout
     */
    public NamespaceOverview await(Duration timeout, Function<NamespaceOverview, List<String>> pending, String advice)
            throws InterruptedException {
        Deadline deadline = Deadline.after(timeout);
        List<String> left;
        do {
            try {
                NamespaceOverview overview = overview();
                left = pending.apply(overview);
                if (left.isEmpty()) {
                    return overview;
                }
            } catch (KvClientException e) {
                if (Failure.of(e).exit() != ExitCode.UNANSWERED) {
                    throw new IllegalStateException("cannot follow the change: " + e.getMessage() + "; " + advice, e);
                }
                left = List.of(String.valueOf(e.getMessage()));
            }
        } while (deadline.pause(PAUSE_MILLIS));
        throw new IllegalStateException("not done after %s:%n  %s%n%s"
                .formatted(Amount.ofTime(timeout), String.join(System.lineSeparator() + "  ", left), advice));
    }

    /** Fails if there is none of this name. */
    public static NamespaceStatus find(NamespaceOverview overview, String name) {
        if (name.equals("default")) {
            throw new UsageException("the namespace default is the cluster itself: use 'quorate cluster' for it");
        }
        return overview.getNamespacesList().stream()
                .filter(each -> each.getEntry().getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "there is no namespace " + name + "; 'quorate namespace list' shows all"));
    }

    @Override
    public void close() {
        atAnyNode.ifPresent(KvAdmin::close);
        admin.close();
    }
}
