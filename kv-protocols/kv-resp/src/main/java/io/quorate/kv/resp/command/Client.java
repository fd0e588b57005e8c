package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.resp.acl.Privileges;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.batch.Pipeline;
import io.quorate.kv.resp.blocking.Habit;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.pubsub.SubscriptionKind;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.subscriber.Subscriber;
import io.quorate.kv.resp.tracking.Tracker;
import io.quorate.kv.resp.tracking.TrackingOptions;
import io.quorate.kv.resp.tracking.TrackingTable;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The state of one connection. Only its event loop changes it; other threads may only describe or close it. */
public final class Client {

    /** The handler of a client's connection. */
    public interface Link extends Pipeline.Owner, Subscriber.Output {
        /** Whether the connection is closed, or the client has closed its output. */
        boolean isGone();

        /** Adds a job to the pipeline, unless the connection is closed, and advances. */
        void append(Supplier<Job> job);

        /** Gives the connection up once its replies so far are sent. The oldest job must be deferred. */
        void leave(Consumer<UnreadInput> successor);
    }

    private final Server server;
    private final long id;
    private final Channel channel;
    private final Stay stay;
    private final Identity identity;
    private final Transaction transaction;
    private final Dispatcher dispatcher;
    private final Monitor monitor = new Monitor(this);
    private final Map<String, String> labels = new ConcurrentHashMap<>();
    private final long connectedNanos;
    private volatile long activeNanos;

    private volatile int database;
    private volatile boolean resp3;
    private volatile boolean evictable = true;
    private volatile @Nullable Subscriber subscriber;
    private volatile @Nullable Tracker tracker;
    private volatile @Nullable BlockedCall blocked;
    private final LeaderNotices leaderNotices = new LeaderNotices();
    private @Nullable Link link;

    private Privileges ofLastCheck = Privileges.NONE;
    private Habit habit = Habit.NONE;
    private SyncCommands.Options syncOptions = SyncCommands.Options.NONE;
    private @Nullable CompletableFuture<?> awaited;
    private boolean quitting;

    Client(Server server, long id, Channel channel, Arrival arrival) {
        this.server = server;
        this.id = id;
        this.channel = channel;
        this.stay = new Stay(this, arrival);
        this.identity = new Identity(server, channel, stay.needsLogin());
        this.dispatcher = new Dispatcher(this, server);
        this.transaction = new Transaction(server.node().callLimits().bytesMax());
        this.connectedNanos = channel.eventLoop().ticker().nanoTime();
        this.activeNanos = connectedNanos;
    }

    /** Links this client to its connection and its subscriptions. Call it before the first request. */
    public void attach(Link connection, Subscriber subscriptions, TrackingTable tracked) {
        tracker = new Tracker(tracked, new Invalidations(this));
        link = connection;
        subscriber = subscriptions;
    }

    /** Called before each group of requests that arrived together, so that authorization is checked again. */
    public void beginRequests() {
        identity.recheck();
        dispatcher.beginRequests();
        markActive();
    }

    public void markActive() {
        activeNanos = channel.eventLoop().ticker().nanoTime();
    }

    /** Answers a request, queues it in a transaction, or prepares it for a batch. */
    public Job handle(Request request) {
        return dispatcher.handle(request);
    }

    /**
     * Whether this is a RESP2 client with subscriptions. In RESP2, a client cannot distinguish replies from pub/sub
     * messages, so only a few commands are allowed.
     */
    boolean isRestricted() {
        return !resp3 && isSubscribed();
    }

    /** Refuses a request, and makes the open transaction fail at EXEC. */
    public Job refuse(RespError error) {
        return dispatcher.refuse(error, false);
    }

    /** Refuses a WATCH, and makes the transaction that it should guard fail at EXEC. */
    public Job refuseWatch(RespError error) {
        return dispatcher.refuse(error, true);
    }

    public boolean isAuthenticated() {
        return privileges().rights().isKnown();
    }

    /** Whether a published message may be delivered to this client at this moment. */
    public boolean mayReceive(Bytes channel, Bytes payload) {
        Privileges user = identity.current();
        return user.rights().isKnown() && user.mayReceive(channel, payload);
    }

    /** Whether the client waits for messages, or for the lines of MONITOR. */
    public boolean isListening() {
        return isSubscribed() || monitor.isOn();
    }

    /** Stops accepting requests. The connection closes after the replies to earlier ones. */
    public void quit() {
        quitting = true;
    }

    public boolean isQuitting() {
        return quitting;
    }

    public boolean isEvictable() {
        return evictable;
    }

    public long heldBytes() {
        return transaction.heldBytes() + subscriber().heldBytes() + tracker().heldBytes();
    }

    public boolean isInTransaction() {
        return transaction.isOpen();
    }

    /** Whether the client has subscriptions. Safe to call from any thread. */
    public boolean isSubscribed() {
        return subscriber != null && subscriber.isSubscribed();
    }

    /** Ends the subscriptions and the blocking command of a connection that is closing. */
    public void release() {
        subscriber().close();
        monitor.end();
        tracker().end();
        blockedCall().ifPresent(BlockedCall::cancel);
        blocked = null;
    }

    /**
     * Closes the connection if the client waits in a blocking command. If that command is being tried, the attempt
     * finishes first.
     */
    public void dismissIfBlocked() {
        blockedCall().ifPresent(BlockedCall::dismiss);
    }

    /**
     * Checks that a subscriber, a tracking or a blocked client is still authorized, and closes the connection if this
     * node has stopped or is not a member, and so gets no more events. It is called every second, since such a client
     * sends no requests that would trigger these checks.
     */
    public void checkWhileWaiting() {
        boolean getsPushes = isListening() || trackingOptions().isPresent();
        if (blocked == null && !getsPushes) {
            return;
        }
        ServingState state = server.node().servingState();
        identity.recheck();
        if (!state.isServing()) {
            tracker().onLeaderLost();
        }
        if (state == ServingState.NOT_A_MEMBER || state == ServingState.STOPPED) {
            quit();
            link().advance();
        } else if (getsPushes && !mayKeepListening()) {
            link().disconnect("its user is no longer known, or has lost the right to listen");
        } else {
            blockedCall().ifPresent(BlockedCall::checkRights);
            leaderNotices.check(this);
        }
    }

    private boolean mayKeepListening() {
        Privileges user = privileges();
        boolean isUnchanged = user.equals(ofLastCheck);
        ofLastCheck = user;
        return user.rights().isKnown()
                && (!monitor.isOn() || user.isAdmin())
                && trackingOptions()
                        .map(options -> TrackingCommands.isPermitted(user, options))
                        .orElse(true)
                && (isUnchanged || PubSubCommands.mayKeep(user, subscriber()));
    }

    Link link() {
        return Objects.requireNonNull(link);
    }

    Subscriber subscriber() {
        return Objects.requireNonNull(subscriber);
    }

    Tracker tracker() {
        return Objects.requireNonNull(tracker);
    }

    /** Empty while tracking is off. Safe to call from any thread. */
    Optional<TrackingOptions> trackingOptions() {
        return Optional.ofNullable(tracker).flatMap(Tracker::options);
    }

    /** The job for a command or transaction of this client. */
    Job jobOf(Access access, Unit unit, Function<UnitResult, Bytes> onResult) {
        Job job = tracker().job(access, privileges().restrict(unit), onResult);
        CompletableFuture<?> settled = server.whenSettledFor(access, unit.steps());
        if (settled.isDone()) {
            return job;
        }
        advanceAfter(settled);
        return job.after(settled);
    }

    /** Lets the pipeline go on once something has happened that a {@link Job#polling} waits for. */
    @SuppressWarnings("ReferenceEquality")
    void advanceAfter(CompletableFuture<?> event) {
        if (!event.isDone() && event != awaited) {
            awaited = event;
            event.thenRunAsync(link()::advance, channel.eventLoop());
        }
    }

    LeaderNotices leaderNotices() {
        return leaderNotices;
    }

    /** The blocking command that the client waits in, if any. Safe to call from any thread. */
    Optional<BlockedCall> blockedCall() {
        return Optional.ofNullable(blocked);
    }

    void block(BlockedCall call) {
        blocked = call;
    }

    void unblock(Habit changed) {
        blocked = null;
        habit = changed;
        markActive();
    }

    Habit habit() {
        return habit;
    }

    SyncCommands.Options syncOptions() {
        return syncOptions;
    }

    void syncOptions(SyncCommands.Options options) {
        syncOptions = options;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    Monitor monitor() {
        return monitor;
    }

    /** Runs a task on the client's event loop. Thread-safe. */
    void execute(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException stopped) {
            // The front end has stopped, and closed all connections.
        }
    }

    Privileges privileges() {
        return identity.privileges();
    }

    /** This client as a user that it is or was. Thread-safe. */
    Requester requester(Privileges user) {
        return new Requester(
                user.rights().user(), remoteAddress().toString(), RespProgram.NAME, labels.getOrDefault("name", ""));
    }

    ClientAudit audit() {
        return audit(privileges());
    }

    ClientAudit audit(Privileges user) {
        return new ClientAudit(server.access().audit(), requester(user));
    }

    public long idleSeconds() {
        return secondsSince(activeNanos);
    }

    public Channel channel() {
        return channel;
    }

    public Server server() {
        return server;
    }

    long id() {
        return id;
    }

    public Stay stay() {
        return stay;
    }

    Identity identity() {
        return identity;
    }

    Transaction transaction() {
        return transaction;
    }

    /** The client's name and its library's name and version, keyed by their fields in CLIENT LIST. */
    Map<String, String> labels() {
        return labels;
    }

    int database() {
        return database;
    }

    void select(int index) {
        database = index;
    }

    public boolean isResp3() {
        return resp3;
    }

    void useResp3(boolean uses) {
        resp3 = uses;
    }

    void allowEviction(boolean allowed) {
        evictable = allowed;
    }

    Reply newReply() {
        return new Reply(resp3);
    }

    Unit unitOf(Request request) {
        return new Unit(resp3, List.of(), List.of(new Unit.Step(database, request)));
    }

    void reset() {
        transaction.clear();
        identity.logOut();
        monitor.end();
        labels.remove("name");
        subscriber().removeAll();
        tracker().end();
        dispatcher.setReplies(ReplyMode.ON);
        database = 0;
        resp3 = false;
        evictable = true;
    }

    HostPort localAddress() {
        return address(channel.localAddress());
    }

    HostPort remoteAddress() {
        return address(channel.remoteAddress());
    }

    private static HostPort address(@Nullable SocketAddress address) {
        return address instanceof InetSocketAddress known
                ? new HostPort(known.getAddress().getHostAddress(), known.getPort())
                : new HostPort("unknown", 0);
    }

    /** This client's line in CLIENT LIST. */
    String describe() {
        return String.join(
                " ",
                "id=" + id,
                "addr=" + remoteAddress(),
                "laddr=" + localAddress(),
                "name=" + labels.getOrDefault("name", ""),
                "age=" + secondsSince(connectedNanos),
                "idle=" + idleSeconds(),
                "flags=" + flags(),
                "db=" + database,
                "sub=" + subscriptions(SubscriptionKind.CHANNEL),
                "psub=" + subscriptions(SubscriptionKind.PATTERN),
                "ssub=" + subscriptions(SubscriptionKind.SHARD_CHANNEL),
                "multi=" + transaction.length(),
                // These buffer sizes are not tracked, but client libraries fail if they are
                // missing.
                "qbuf=0 qbuf-free=0 argv-mem=0 obl=0 oll=0 omem=0 tot-mem=0",
                "cmd=" + dispatcher.lastCommand(),
                "user=" + AclCommands.wire(identity.current().rights().user()),
                "redir=" + TrackingCommands.redirect(this),
                "resp=" + (resp3 ? 3 : 2),
                "lib-name=" + labels.getOrDefault("lib-name", ""),
                "lib-ver=" + labels.getOrDefault("lib-ver", "") + "\n");
    }

    private String flags() {
        String flags = (isSubscribed() ? "P" : "")
                + (monitor.isOn() ? "O" : "")
                + (transaction.isOpen() ? "x" : "")
                + (blocked != null ? "b" : "")
                + TrackingCommands.letters(this)
                + (evictable ? "" : "e");
        return flags.isEmpty() ? "N" : flags;
    }

    private int subscriptions(SubscriptionKind kind) {
        return subscriber == null ? 0 : subscriber.count(kind);
    }

    private long secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(channel.eventLoop().ticker().nanoTime() - nanos);
    }
}
