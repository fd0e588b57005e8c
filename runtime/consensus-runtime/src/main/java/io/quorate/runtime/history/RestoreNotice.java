package io.quorate.runtime.history;

import io.quorate.api.Channel;
import io.quorate.api.Membership;
import io.quorate.api.StorageContext;
import io.quorate.api.Transport;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.OpenParts;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Speaks for a replica that loads a backup, until its {@link HistoryGate} starts. Its hellos say that the node has a
 * state to begin with, and founds nothing yet. So empty peers wait, however long the loading takes. Used by the thread
 * that starts the replica.
 */
public final class RestoreNotice implements AutoCloseable {

    /** Stands for the {@link History#beginning} of a backup that has not been read yet. */
    static final long LOADING = -1;

    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final StorageContext context;
    private final Membership members;
    private final BiFunction<UUID, String, Transport> transports;
    private final OpenParts parts = new OpenParts();

    /** @param transports creates the replica's transport, given its boot and the name of its engine */
    public RestoreNotice(StorageContext context, Membership members, BiFunction<UUID, String, Transport> transports) {
        this.context = context;
        this.members = members;
        this.transports = transports;
    }

    /** Takes the replica's address, and begins to send. Does nothing while it is sending. */
    public void start() {
        if (parts.areOpen()) {
            return;
        }
        UUID boot = BootTokens.of(UUID.randomUUID());
        Transport transport = parts.add(transports.apply(boot, context.engine()));
        transport.updatePeers(members.members());
        transport.start();
        Hello hello = new Hello(
                new History.NodeStorage(context.node(), boot),
                boot,
                Hello.NO_ECHO,
                transport.address(),
                false,
                new Hello.Fresh(List.of(), LOADING, GroupSettings.NONE, false));
        repeat(hello, transport, parts.add(new ThreadLanes("history-" + context.node())));
    }

    private void repeat(Hello hello, Transport transport, Lanes lanes) {
        transport
                .links()
                .forEach(link -> transport.send(Channel.MESSAGES, hello.envelopeTo(link.peer(), context.cluster())));
        lanes.loopAfter(INTERVAL_NANOS, () -> repeat(hello, transport, lanes));
    }

    /** Frees the address. Peers remember the last hello for some seconds. */
    @Override
    public void close() {
        parts.close();
    }
}
