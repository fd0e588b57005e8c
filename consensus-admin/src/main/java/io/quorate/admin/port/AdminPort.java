package io.quorate.admin.port;

import io.quorate.admin.page.ApplicationPages;
import io.quorate.admin.page.ApplicationPort;
import io.quorate.admin.service.ApplicationService;
import io.quorate.admin.status.GroupStatuses;
import io.quorate.admin.status.NodeFacts;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.Recipient;
import io.quorate.api.AdminPortProvider;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.support.OpenParts;
import io.quorate.runtime.group.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open admin port of a replica or of a node with many groups, with its page. */
final class AdminPort implements AdminPortProvider.Port {

    private static final Logger LOG = LoggerFactory.getLogger(AdminPort.class);

    /** How long the page waits for the status of another member. */
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(2);

    private final AdminPortProvider.Plan plan;
    private final PortSettings settings;
    private final OpenParts parts;
    private final PortCredentials credentials;

    /** Empty until the replica or the node has started. */
    private volatile Optional<ApplicationService> service = Optional.empty();

    AdminPort(AdminPortProvider.Plan plan, PortSettings settings, OpenParts parts) {
        this.plan = plan;
        this.settings = settings;
        this.parts = parts;
        this.credentials = parts.add(new PortCredentials(plan.self(), settings));
        PortConnections connections = new PortConnections();
        PortMethods methods = new PortMethods(credentials.guard(), this::service, connections);
        parts.add(new PortServer(settings, credentials.sslContext(), methods, connections));
        LOG.info("node {} has opened its admin port at {}", plan.self(), settings.address());
        if (settings.exposesTokens()) {
            LOG.warn(
                    "the admin port has users but no tls_certificate, so tokens can be read in transit");
        }
    }

    private ApplicationService service() {
        return service.orElseThrow(
                () ->
                        new CallFailure(
                                ErrorCode.UNAVAILABLE,
                                "node "
                                        + plan.self()
                                        + " is starting: it reads its data, or fetches it from a peer"));
    }

    @Override
    public void serve(Replica replica) {
        serve(GroupStatuses.start(replica, facts()));
        onOpened(replica);
    }

    @Override
    public void serve(ReplicaNode node) {
        serve(GroupStatuses.start(node, facts()));
    }

    private NodeFacts facts() {
        return new NodeFacts(plan.transport(), plan.storage(), plan.folder());
    }

    private void serve(GroupStatuses statuses) {
        ApplicationService started = parts.add(new ApplicationService(parts.add(statuses)));
        settings.pageAddress().ifPresent(address -> parts.add(pages(address, statuses, started)));
        service = Optional.of(started);
    }

    private ApplicationPages pages(
            String address, GroupStatuses statuses, ApplicationService calls) {
        ApplicationPort.Peers peers =
                (group, node, request) ->
                        CompletableFuture.completedStage(
                                        new Recipient(OptionalInt.of(group), Optional.of(node)))
                                .thenCompose(to -> calls.status(to, request, PAGE_TIMEOUT));
        try {
            return new ApplicationPages(
                    address,
                    credentials.sslContext().filter(tls -> settings.isPageSecure()),
                    credentials.guard(),
                    statuses,
                    new ApplicationPort(plan.address(), settings.tls(), peers));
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
