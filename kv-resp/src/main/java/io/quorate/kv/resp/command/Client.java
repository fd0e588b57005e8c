package io.quorate.kv.resp.command;

import io.netty.channel.Channel;
import io.quorate.api.HostPort;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.wire.Reply;
import io.quorate.kv.resp.wire.Request;
import io.quorate.kv.resp.wire.RespError;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of one connection. Only its event loop changes it; other threads may only describe or
 * close it.
 */
public final class Client {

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
    private boolean quitting;

    Client(Server server, long id, Channel channel) {
        this.server = server;
        this.id = id;
        this.channel = channel;
        this.identity = new Identity(server.node(), channel);
        this.transaction = new Transaction(server.node().limits().commandBytesMax());
        this.connectedNanos = channel.eventLoop().ticker().nanoTime();
        this.activeNanos = connectedNanos;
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
        ClientCommand command;
        try {
            command = Commands.TABLE.of(request);
            command.role().ifPresent(role -> identity.require(role, command.name()));
        } catch (RespError e) {
            // A web page can make a browser send commands in the body of an HTTP request, so HTTP
            // closes the connection.
            quitting |= request.word(0).equals("post") || request.word(0).equals("host:");
            return request.word(0).equals("exec") && transaction.isOpen() ? abort(e) : refuse(e);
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

    private Job abort(RespError why) {
        transaction.clear();
        return Job.answered(
                Reply.of(
                        new RespError(
                                "EXECABORT Transaction discarded because of: "
                                        + why.getMessage())));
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
        return transaction.heldBytes();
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

    boolean isResp3() {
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
                "flags=" + (evictable ? "N" : "e"),
                "db=" + database,
                "sub=0 psub=0",
                "multi=" + transaction.length(),
                // Client libraries fail without these buffer sizes, which are not tracked here.
                "qbuf=0 qbuf-free=0 argv-mem=0 obl=0 oll=0 omem=0 tot-mem=0",
                "cmd=" + lastCommand,
                "resp=" + (resp3 ? 3 : 2),
                "lib-name=" + labels.getOrDefault("lib-name", ""),
                "lib-ver=" + labels.getOrDefault("lib-ver", "") + "\n");
    }

    private long secondsSince(long nanos) {
        return TimeUnit.NANOSECONDS.toSeconds(channel.eventLoop().ticker().nanoTime() - nanos);
    }
}
