package io.quorate.client.channel;

import io.grpc.Attributes;
import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.LoadBalancerRegistry;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.SynchronizationContext;
import io.quorate.support.net.AddressRace;
import io.quorate.support.net.HostLookups;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a channel's one connection, which an {@link AddressRace} opens when a call needs it. gRPC's own balancer waits
 * for each address in turn. Confined to the channel's synchronization context.
 */
final class RacingBalancer extends LoadBalancer {

    static final Attributes.Key<HostLookups> LOOKUPS = Attributes.Key.create("lookups");

    private static final String POLICY = "quorate_race";

    /** Longer than a call waits for it, so that a slow connection serves a later call. */
    private static final long CONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    /** How long calls fail at once after a failure, unless the connection is told to reconnect. */
    private static final long BACKOFF_MILLIS = 1_000;

    static {
        LoadBalancerRegistry.getDefaultRegistry().register(new Provider());
    }

    private final Helper helper;
    private final SynchronizationContext context;
    private @Nullable ResolvedAddresses target;

    /** The race in progress, or the one that has opened the connection; null while idle. */
    private @Nullable CompletableFuture<Subchannel> race;

    private @Nullable Subchannel connection;
    private SynchronizationContext.@Nullable ScheduledHandle backoff;
    private boolean isShutdown;

    private RacingBalancer(Helper helper) {
        this.helper = helper;
        this.context = helper.getSynchronizationContext();
    }

    /** The name by which a channel selects this balancer. Calling this registers it. */
    static String policy() {
        return POLICY;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        boolean isFirst = target == null;
        target = resolved;
        if (isFirst) {
            requestConnection();
        }
        return Status.OK;
    }

    @Override
    public void handleNameResolutionError(Status error) {
        if (target == null) {
            show(ConnectivityState.TRANSIENT_FAILURE, PickResult.withError(error));
        }
    }

    @Override
    public void requestConnection() {
        if (target == null || race != null || isShutdown) {
            return;
        }
        CompletableFuture<Subchannel> begun = connect(target);
        race = begun;
        show(ConnectivityState.CONNECTING, PickResult.withNoResult());
        begun.whenCompleteAsync(this::onRaceEnded, context);
    }

    private CompletableFuture<Subchannel> connect(ResolvedAddresses resolved) {
        SocketAddress address = resolved.getAddresses().get(0).getAddresses().get(0);
        if (!(address instanceof InetSocketAddress node)) {
            // A proxy looks up the host itself.
            return attempt(address);
        }
        AddressRace<Subchannel> addresses = new AddressRace<>(
                Objects.requireNonNullElse(resolved.getAttributes().get(LOOKUPS), HostLookups.ofClients()),
                node.getHostString(),
                node.getPort(),
                CONNECT_NANOS_MAX,
                helper.getScheduledExecutorService(),
                this::attempt,
                this::discard);
        CompletableFuture<Subchannel> won = addresses.start();
        won.thenAcceptAsync(
                subchannel -> addresses.whenOutdated(() -> context.execute(() -> onLost(subchannel))),
                helper.getScheduledExecutorService());
        return won;
    }

    /** Connects to one address. Any thread may call this. */
    private CompletableFuture<Subchannel> attempt(SocketAddress address) {
        CompletableFuture<Subchannel> ready = new CompletableFuture<>();
        context.execute(() -> {
            if (isShutdown || ready.isDone()) {
                return;
            }
            Subchannel subchannel = helper.createSubchannel(CreateSubchannelArgs.newBuilder()
                    .setAddresses(new EquivalentAddressGroup(address))
                    .build());
            subchannel.start(state -> onState(subchannel, state, ready));
            subchannel.requestConnection();
            ready.exceptionally(failure -> {
                discard(subchannel);
                return subchannel;
            });
        });
        return ready;
    }

    private void discard(Subchannel subchannel) {
        context.execute(subchannel::shutdown);
    }

    private void onState(Subchannel subchannel, ConnectivityStateInfo state, CompletableFuture<Subchannel> ready) {
        switch (state.getState()) {
            case READY -> ready.complete(subchannel);
            case TRANSIENT_FAILURE ->
                ready.completeExceptionally(state.getStatus().asException());
            // The winner's race has ended by the time that this task runs.
            case IDLE -> context.execute(() -> onLost(subchannel));
            case CONNECTING, SHUTDOWN -> {}
        }
    }

    private void onRaceEnded(Subchannel won, @Nullable Throwable failure) {
        if (isShutdown) {
            if (failure == null) {
                won.shutdown();
            }
        } else if (failure == null) {
            connection = won;
            show(ConnectivityState.READY, PickResult.withSubchannel(won));
        } else {
            Status status = failure instanceof StatusException failed
                    ? failed.getStatus()
                    : Status.UNAVAILABLE.withDescription(failure.getMessage()).withCause(failure);
            show(ConnectivityState.TRANSIENT_FAILURE, PickResult.withError(status));
            helper.refreshNameResolution();
            backoff = context.schedule(
                    this::idle, BACKOFF_MILLIS, TimeUnit.MILLISECONDS, helper.getScheduledExecutorService());
        }
    }

    private void onLost(Subchannel subchannel) {
        if (subchannel.equals(connection) && !isShutdown) {
            subchannel.shutdown();
            connection = null;
            helper.refreshNameResolution();
            idle();
        }
    }

    private void idle() {
        race = null;
        helper.updateBalancingState(ConnectivityState.IDLE, new SubchannelPicker() {
            @Override
            public PickResult pickSubchannel(PickSubchannelArgs call) {
                context.execute(RacingBalancer.this::requestConnection);
                return PickResult.withNoResult();
            }
        });
    }

    private void show(ConnectivityState state, PickResult forAllCalls) {
        helper.updateBalancingState(state, new FixedResultPicker(forAllCalls));
    }

    @Override
    public void shutdown() {
        isShutdown = true;
        if (backoff != null) {
            backoff.cancel();
        }
        if (race != null) {
            race.cancel(false);
        }
        if (connection != null) {
            connection.shutdown();
        }
    }

    /** Creates the balancers for {@link #POLICY}. */
    private static final class Provider extends LoadBalancerProvider {

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public int getPriority() {
            return 5;
        }

        @Override
        public String getPolicyName() {
            return POLICY;
        }

        @Override
        public LoadBalancer newLoadBalancer(Helper helper) {
            return new RacingBalancer(helper);
        }
    }
}
