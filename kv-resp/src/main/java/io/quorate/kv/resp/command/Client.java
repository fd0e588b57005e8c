package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.quorate.api.Bytes;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.batch.Pipeline;
import io.quorate.kv.resp.blocking.Habit;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The state of one connection. Only its event loop changes it; other threads may only describe or
 * close it.
 */
public final class Client {

    /** What a RESP2 client may send while it has subscriptions. */
    private static final Pattern SUBSCRIBER_COMMANDS =
            Pattern.compile("[ps]?(un)?subscribe|ping|quit|reset");

    /** The handler of a client's connection. */
    public interface Link extends Pipeline.Owner, Subscriber.Output {
        /** Whether the connection is closed, or the client has closed its output. */
        boolean isGone();
    }

    /** Which replies are sent, as set by CLIENT REPLY. */
    enum Replies {
        ON,
        OFF,
        SKIP_NEXT
    }

    private final Server server;
    private final long id;
    private final Channel channel;
    private final Identity identity;
    private final Transaction transaction;
    private final Map<String, String> labels = new ConcurrentHashMap<>();
    private final long connectedNanos;
    private volatile long activeNanos;
    private volatile String lastCommand = "NULL";
    private volatile int database;
    private volatile boolean resp3;
    private volatile boolean evictable = true;
    private volatile @Nullable Subscriber subscriber;
    private volatile @Nullable Tracker tracker;
    private volatile @Nullable BlockedCall blocked;
    private final LeaderNotices leaderNotices = new LeaderNotices();
    private @Nullable Link link;
    private Replies replies = Replies.ON;
    private Habit habit = Habit.NONE;
    private @Nullable CompletableFuture<?> awaited;
    private boolean quitting;

    Client(Server server, long id, Channel channel) {
        this.server = server;
        this.id = id;
        this.channel = channel;
        this.identity = new Identity(server.node(), channel);
        this.transaction = new Transaction(server.node().callLimits().bytesMax());
        this.connectedNanos = channel.eventLoop().ticker().nanoTime();
        this.activeNanos = connectedNanos;
    }

    /**
     * Links this client to its connection and its subscriptions. Call it before the first request.
     */
    public void attach(Link connection, Subscriber subscriptions, TrackingTable tracked) {
        tracker = new Tracker(tracked, new Invalidations(this));
        link = connection;
        subscriber = subscriptions;
    }

    /**
     * Called before each group of requests that arrived together, so that authorization is checked
     * again.
     */
    public void beginRequests() {
        identity.recheck();
        markActive();
    }

    public void markActive() {
        activeNanos = channel.eventLoop().ticker().nanoTime();
    }

    /** Answers a request, queues it in a transaction, or prepares it for a batch. */
    public Job handle(Request request) {
        boolean skips = replies == Replies.SKIP_NEXT;
        if (skips) {
            replies = Replies.ON;
        }
        Job job = start(request);
        if (!transaction.isOpen() && !lastCommand.startsWith("client|")) {
            tracker().setCachingCommand(false);
        }
        if (!skips && replies == Replies.ON) {
            return job;
        }
        boolean turnsOn = replies == Replies.ON && lastCommand.equals("client|reply");
        return turnsOn || lastCommand.endsWith("subscribe") ? job : job.silenced();
    }

    private Job start(Request request) {
        ClientCommand command;
        try {
            command = Commands.of(request);
            command.role().ifPresent(role -> identity.require(role, command.name()));
            requireUnrestricted(command.name());
        } catch (RespError e) {
            // Close the connection if the input looks like HTTP: a web page could make a browser
            // send commands in the body of a request.
            quitting |= request.word(0).equals("post") || request.word(0).equals("host:");
            boolean aborts =
                    request.word(0).equals("exec") && (transaction.isOpen() || request.size() > 1);
            lastCommand = "NULL";
            return aborts ? abort(e) : refuse(e);
        }
        lastCommand = command.name();
        try {
            return transaction.isOpen() && command instanceof ClientCommand.Queueable queueable
                    ? transaction.queue(queueable, request)
                    : command.start(this, request);
        } catch (RespError e) {
            return Job.answered(Reply.of(e));
        }
    }

    private void requireUnrestricted(String command) {
        if (isRestricted() && !SUBSCRIBER_COMMANDS.matcher(command).matches()) {
            throw new RespError(
                    "ERR Can't execute '"
                            + command
                            + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context");
        }
    }

    /**
     * Whether this is a RESP2 client with subscriptions. In RESP2, a client cannot distinguish
     * replies from pub/sub messages, so only a few commands are allowed.
     */
    boolean isRestricted() {
        return !resp3 && isSubscribed();
    }

    private Job abort(RespError why) {
        transaction.clear();
        return Job.answered(
                Reply.of(
                        new RespError(
                                "EXECABORT Transaction discarded because of: "
                                        + String.valueOf(why.getMessage())
                                                .replaceFirst("^ERR ", ""))));
    }

    /** Refuses a request, and makes the open transaction fail at EXEC. */
    public Job refuse(RespError error) {
        transaction.markFailed();
        return Job.answered(Reply.of(error));
    }

    /** Refuses a WATCH, and makes the transaction that it should guard fail at EXEC. */
    public Job refuseWatch(RespError error) {
        return Job.answered(transaction.watchFailed(error));
    }

    public boolean isAuthenticated() {
        return identity.isKnown();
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
        tracker().end();
        blockedCall().ifPresent(BlockedCall::cancel);
        blocked = null;
    }

    /**
     * Closes the connection if the client waits in a blocking command. If that command is being
     * tried, the attempt finishes first.
     */
    public void dismissIfBlocked() {
        blockedCall().ifPresent(BlockedCall::dismiss);
    }

    /**
     * Checks that a subscriber, a tracking or a blocked client is still authorized, and closes the
     * connection if this node has stopped or is not a member, and so gets no more events. It is
     * called every second, since such a client sends no requests that would trigger these checks.
     */
    public void checkWhileWaiting() {
        boolean getsPushes = isSubscribed() || trackingOptions().isPresent();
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
        } else if (getsPushes && !identity.isKnown()) {
            link().disconnect("its user is no longer known");
        } else {
            blockedCall().ifPresent(BlockedCall::checkRole);
            leaderNotices.check(this);
        }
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
        Job job = tracker().job(access, unit, onResult);
        CompletableFuture<?> settled = server.whenSettledFor(access, unit.steps());
        if (settled.isDone()) {
            return job;
        }
        advanceAfter(settled);
        return job.after(settled);
    }

    /** Lets the pipeline go on once something has happened that a {@link Job#polling} waits for. */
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

    void setReplies(Replies mode) {
        if (mode != Replies.SKIP_NEXT || replies != Replies.OFF) {
            replies = mode;
        }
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

    Identity identity() {
        return identity;
    }

    Transaction transaction() {
        return transaction;
    }

    /**
     * The client's name and its library's name and version, keyed by their fields in CLIENT LIST.
     */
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
        identity.use(Optional.empty());
        labels.remove("name");
        subscriber().removeAll();
        tracker().end();
        replies = Replies.ON;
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
                "cmd=" + lastCommand,
                "redir=" + TrackingCommands.redirect(this),
                "resp=" + (resp3 ? 3 : 2),
                "lib-name=" + labels.getOrDefault("lib-name", ""),
                "lib-ver=" + labels.getOrDefault("lib-ver", "") + "\n");
    }

    private String flags() {
        String flags =
                (isSubscribed() ? "P" : "")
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
