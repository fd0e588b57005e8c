package io.quorate.admin.port;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.EventLoopGroup;
import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.status.AdvertisedAddress;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.TlsStatus;
import io.quorate.runtime.caller.CallerService;
import io.quorate.runtime.caller.Decoding;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.OpenParts;
import io.quorate.support.observe.Observers;
import io.quorate.support.observe.PortLevels;
import io.quorate.support.session.CallerFailure;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;

/**
 * The open client port of a replica or of a node with many groups. It shares no thread, connection or memory with the
 * admin port.
 */
final class ClientPort implements AdminPortProvider.Port {

    private static final int CALLS_PER_CONNECTION_MAX = 256;
    private static final int SPARE_CONNECTIONS = 128;

    private final ClientPortSettings settings;
    private final OpenParts parts;
    private final PortCredentials credentials;
    private final PortConnections connections;
    private final RefusalLog log = new RefusalLog();
    private final SecureRandom random = new SecureRandom();
    private final Observers observers = new Observers(Observers.NONE, Observers.NONE);
    private volatile IntSupplier feeds = () -> 0;

    /** Finds the replica for the group of a request. */
    private volatile Function<OptionalInt, Replica> replicas;

    ClientPort(ClientPortSettings settings, OpenParts parts) {
        this.settings = settings;
        this.parts = parts;
        this.replicas = group -> {
            throw unavailable("is starting: it reads its data, or fetches it from a peer");
        };
        this.credentials = parts.add(new PortCredentials(settings.port(), AdminAccess.CLOSED));
        this.connections = new PortConnections(settings.connectionsMax(), SPARE_CONNECTIONS);
        parts.add(new PortServer(
                settings.port(), credentials.sslContext(), connections, CALLS_PER_CONNECTION_MAX, this::addMethods));
    }

    private void addMethods(NettyServerBuilder server, EventLoopGroup network) {
        Executor loop = task -> executeUnlessStopped(network, task);
        DecodingThreads decoding = parts.add(new DecodingThreads(loop));
        long period = DecodingThreads.PERIOD.toNanos();
        network.scheduleWithFixedDelay(decoding::watch, period, period, TimeUnit.NANOSECONDS);
        PortMemory memory =
                new PortMemory(settings.bufferedBytesMax(), connection -> loop.execute(() -> evict(connection)));
        GroupCalls calls = new GroupCalls(
                (group, user) -> CallerService.of(replicas.apply(group), decoding.of(user), random::nextLong),
                settings.resultBytesMax());
        calls.observers().becomePartOf(observers);
        ServedCall.Port port = new ServedCall.Port(calls, credentials.guard(), log, memory, loop);
        GroupMethods methods = new GroupMethods(port, connections, settings.feedsMax());
        feeds = methods::feedCount;
        network.scheduleWithFixedDelay(
                methods::sendHeartbeats, ServedFeed.HEARTBEAT_SECONDS, ServedFeed.HEARTBEAT_SECONDS, TimeUnit.SECONDS);
        server.directExecutor()
                .fallbackHandlerRegistry(methods)
                .addTransportFilter(memory)
                .addStreamTracerFactory(memory.arrivals())
                .maxInboundMessageSize(settings.requestBytesMax())
                .permitKeepAliveWithoutCalls(true);
    }

    /** The replica's own threads pass on replies and events, and must not fail for the port. */
    private static void executeUnlessStopped(Executor network, Runnable task) {
        try {
            network.execute(task);
        } catch (RejectedExecutionException e) {
            // The port has closed its connections, so nobody waits for the task.
        }
    }

    private void evict(Attributes connection) {
        log.warn(
                "a connection",
                connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                "the client port is at twice its buffered_bytes_max, and this one holds the most");
        connections.close(connection);
    }

    @Override
    public void serve(Replica replica) {
        reportTo(Observers.of(replica), () -> sessionsOf(replica));
        onOpened(replica);
        replicas = group -> {
            if (group.orElse(0) != 0) {
                throw GroupCalls.invalid("this replica has no numbered groups: leave out the group");
            }
            return replica;
        };
    }

    @Override
    public void serve(ReplicaNode node) {
        reportTo(
                Observers.of(node),
                () -> node.groups().stream()
                        .flatMap(group -> node.replica(group).stream())
                        .mapToInt(ClientPort::sessionsOf)
                        .sum());
        replicas = group -> {
            int number = group.orElseGet(() -> onlyGroup(node));
            Optional<Replica> open = node.replica(number);
            return open.orElseThrow(() -> unavailable("has no open group " + Integer.toUnsignedString(number)));
        };
    }

    private void reportTo(Observers served, IntSupplier sessions) {
        observers.becomePartOf(served);
        served.onPortOpened(new PortLevels(connections::count, sessions, feeds));
    }

    private static int sessionsOf(Replica replica) {
        return ApplicationGroup.of(replica).sessions().callerSessionCount();
    }

    private int onlyGroup(ReplicaNode node) {
        SortedSet<Integer> groups = node.groups();
        if (groups.size() != 1) {
            throw groups.isEmpty()
                    ? unavailable("has no group")
                    : GroupCalls.invalid("this node has " + groups.size() + " groups: name one");
        }
        return groups.first();
    }

    private CallerFailure unavailable(String problem) {
        return CallerFailure.refused(
                CallerFailure.Code.UNAVAILABLE, "node " + settings.port().plan().self() + " " + problem);
    }

    @Override
    public void onOpened(Replica replica) {
        Group.of(replica).addConcerns(() -> credentials.concerns(TlsStatus.NONE));
        CallerService.of(replica, Decoding.IN_PLACE, random::nextLong)
                .advertise(() -> AdvertisedAddress.of(
                        settings.advertised(),
                        settings.port().plan().self(),
                        replica.engine().status().membership().members()));
    }

    @Override
    public void close() {
        parts.close();
    }
}
