package io.quorate.admin.port;

import io.quorate.admin.page.ApplicationPages;
import io.quorate.admin.page.ApplicationPort;
import io.quorate.admin.page.MetricsPage;
import io.quorate.admin.service.ApplicationService;
import io.quorate.admin.status.GroupStatuses;
import io.quorate.admin.status.NodeFacts;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.Recipient;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.OpenParts;
import io.quorate.support.ThreadSet;
import io.quorate.support.observe.MetricsPageProvider;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** The open admin port of a replica or of a node with many groups, with its page. */
final class AdminPort implements AdminPortProvider.Port {

    private static final int REQUEST_BYTES_MAX = 1 << 20;
    private static final int CALLS_PER_CONNECTION_MAX = 64;
    private static final int CALL_THREADS = 2;

    /** How long the page waits for the status of another member. */
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(2);

    private final AdminPortProvider.Plan plan;
    private final AdminSettings settings;
    private final OpenParts parts;
    private final PortCredentials credentials;

    /** Empty until the replica or the node has started. */
    private volatile Optional<ApplicationService> service = Optional.empty();

    AdminPort(AdminSettings settings, OpenParts parts) {
        this.plan = settings.port().plan();
        this.settings = settings;
        this.parts = parts;
        this.credentials = parts.add(new PortCredentials(settings.port(), settings.access()));
        PortConnections connections = new PortConnections(PortConnections.CONNECTIONS_MAX, 0);
        PortMethods methods = new PortMethods(credentials.guard(), this::service, connections);
        Executor calls = startCallThreads();
        parts.add(new PortServer(
                settings.port(),
                credentials.sslContext(),
                connections,
                CALLS_PER_CONNECTION_MAX,
                (server, network) -> server.executor(calls)
                        .fallbackHandlerRegistry(methods)
                        .maxInboundMessageSize(REQUEST_BYTES_MAX)));
    }

    private Executor startCallThreads() {
        ThreadSet threads = new ThreadSet();
        ExecutorService calls = Executors.newFixedThreadPool(CALL_THREADS, threads.factory("admin-calls"));
        parts.add(() -> {
            calls.shutdown();
            threads.awaitExit(PortServer.CLOSE_TIMEOUT);
        });
        return calls;
    }

    private ApplicationService service() {
        return service.orElseThrow(() -> new CallFailure(
                ErrorCode.UNAVAILABLE,
                "node " + plan.self() + " is starting: it reads its data, or fetches it from a peer"));
    }

    @Override
    public void serve(Replica replica) {
        serve(GroupStatuses.start(replica, facts()), provider -> provider.open(replica));
        onOpened(replica);
    }

    @Override
    public void serve(ReplicaNode node) {
        serve(GroupStatuses.start(node, facts()), provider -> provider.open(node));
    }

    private NodeFacts facts() {
        return new NodeFacts(plan.transport(), plan.storage(), plan.folder());
    }

    private void serve(GroupStatuses statuses, Function<MetricsPageProvider, MetricsPageProvider.Page> metrics) {
        ApplicationService started = parts.add(new ApplicationService(parts.add(statuses)));
        settings.pageAddress()
                .ifPresent(
                        address -> parts.add(pages(address, statuses, started, parts.add(MetricsPage.open(metrics)))));
        service = Optional.of(started);
    }

    private ApplicationPages pages(
            String address, GroupStatuses statuses, ApplicationService calls, MetricsPage metrics) {
        ApplicationPort.Peers peers = (group, node, request) -> CompletableFuture.completedStage(
                        new Recipient(OptionalInt.of(group), Optional.of(node)))
                .thenCompose(to -> calls.status(to, request, PAGE_TIMEOUT));
        try {
            return new ApplicationPages(
                    address,
                    credentials.sslContext().filter(tls -> settings.isPageSecure()),
                    credentials.guard(),
                    statuses,
                    new ApplicationPort(plan.address(), settings.port().tls(), peers),
                    metrics);
        } catch (IOException e) {
            throw PortServer.cannotListen("the page", address, e);
        }
    }

    @Override
    public void onOpened(Replica replica) {
        Group group = Group.of(replica);
        group.addConcerns(() -> credentials.concerns(group.context().transport().tls()));
        service().answerPeers(replica);
    }

    @Override
    public void close() {
        parts.close();
    }
}
