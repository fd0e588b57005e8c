package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.ServingState;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Permit;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the requests of one client into jobs: finds the command, authorizes it and starts it. */
final class Dispatcher {

    /** What a RESP2 client may send while it has subscriptions. */
    private static final Pattern SUBSCRIBER_COMMANDS = Pattern.compile("[ps]?(un)?subscribe|ping|quit|reset");

    /** The requests behind one that has waited in vain for the users fail for this long too. */
    private static final long OUTAGE_NANOS = 1_000_000_000;

    private final Client client;
    private final Server server;
    private volatile String lastCommand = "NULL";
    private ReplyMode replies = ReplyMode.ON;
    private ReplyMode repliesOfLastRequest = ReplyMode.ON;
    private long arrivalNanos;

    /** Read before a group's rights are looked up, so that it never vouches for older ones. */
    private boolean hasCurrentUsers;

    private @Nullable RespError outage;
    private long outageNanos;

    Dispatcher(Client client, Server server) {
        this.client = client;
        this.server = server;
    }

    /** Safe to call from any thread. */
    String lastCommand() {
        return lastCommand;
    }

    void setReplies(ReplyMode mode) {
        if (mode != ReplyMode.SKIP_NEXT || replies != ReplyMode.OFF) {
            replies = mode;
        }
    }

    ReplyMode repliesOfLastRequest() {
        return repliesOfLastRequest;
    }

    void beginRequests() {
        hasCurrentUsers = server.access().isCurrent();
        arrivalNanos = server.meter().nanoTime();
    }

    Job handle(Request request) {
        ClientCommand command;
        try {
            command = Commands.of(request);
        } catch (RespError e) {
            // Close the connection if the input looks like HTTP: a web page could make a browser
            // send commands in the body of a request.
            if (request.word(0).equals("post") || request.word(0).equals("host:")) {
                client.quit();
            }
            return dispatch(null, request, e, arrivalNanos);
        }
        if (hasCurrentUsers || !needsCurrentUsers(command)) {
            return dispatch(command, request, null, arrivalNanos);
        }
        boolean hasJustFailed = outage != null && arrivalNanos - outageNanos < OUTAGE_NANOS;
        return hasJustFailed ? dispatch(command, request, outage, arrivalNanos) : postpone(command, request);
    }

    /** Whether a command changes or reveals more than the status, and needs a majority anyway. */
    private boolean needsCurrentUsers(ClientCommand command) {
        if (client.isInTransaction()) {
            return command.name().equals("exec");
        }
        return switch (command.name()) {
            case "subscribe", "psubscribe", "ssubscribe" -> !client.subscriber().hasBegun();
            case "watch", "sync" -> true;
            case "config|set" ->
                server.node().servingState() == ServingState.ELECTING
                        || server.node().servingState().isServing();
            default ->
                command.access() != null
                        || (command.name().startsWith("acl|") && command.role().equals(ClientCommand.ADMIN));
        };
    }

    /** Returns a job without a reply, which the request's own job follows once the users are known. */
    private Job postpone(ClientCommand command, Request request) {
        long arrived = arrivalNanos;
        Job wait = Job.deferred(() -> {}).brief().holding(request.bytes());
        server.access()
                .confirm()
                .whenComplete((none, failure) -> client.execute(() -> {
                    outage = failure == null ? null : outageOf(failure);
                    outageNanos = server.meter().nanoTime();
                    client.identity().recheck();
                    wait.answer(Bytes.EMPTY);
                    client.link()
                            .append(() -> dispatch(
                                    command, request,
                                    outage, arrived));
                }));
        return wait;
    }

    private static RespError outageOf(Throwable failure) {
        return RespError.outage(
                Text.of(Bytes.utf8(KvFailure.of(failure).detail().getMessage())));
    }

    private Job dispatch(@Nullable ClientCommand command, Request request, @Nullable RespError refusal, long arrived) {
        repliesOfLastRequest = replies;
        boolean skips = replies == ReplyMode.SKIP_NEXT;
        if (skips) {
            replies = ReplyMode.ON;
        }
        ServedRequest served = new ServedRequest(client, command, request, arrived);
        RespError rejection = refusal != null ? refusal : check(Objects.requireNonNull(command), request);
        Job job = rejection != null
                ? served.observe(reject(request, rejection, command != null), true)
                : served.observe(start(Objects.requireNonNull(command), request), false);
        if (!client.isInTransaction() && !lastCommand.startsWith("client|")) {
            client.tracker().setCachingCommand(false);
        }
        if (!skips && replies == ReplyMode.ON) {
            return job;
        }
        boolean turnsOn = replies == ReplyMode.ON && lastCommand.equals("client|reply");
        return turnsOn || lastCommand.endsWith("subscribe") ? job : job.silenced();
    }

    private @Nullable RespError check(ClientCommand command, Request request) {
        // A queued SELECT decides the database of later commands, so EXEC checks that.
        int database = client.isInTransaction() ? Permit.ANY_DATABASE : client.database();
        try {
            Authorization.require(client, client.privileges(), command, database, request);
        } catch (RespError e) {
            return e;
        }
        return client.isRestricted()
                        && !SUBSCRIBER_COMMANDS.matcher(command.name()).matches()
                ? new RespError("ERR Can't execute '"
                        + command.name()
                        + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context")
                : null;
    }

    private Job start(ClientCommand command, Request request) {
        lastCommand = command.name();
        try {
            return client.isInTransaction() && command instanceof ClientCommand.Queueable queueable
                    ? client.transaction().queue(queueable, request)
                    : command.start(client, request);
        } catch (RespError e) {
            return Job.answered(Reply.of(e));
        }
    }

    private Job reject(Request request, RespError why, boolean isWellFormed) {
        lastCommand = "NULL";
        Transaction transaction = client.transaction();
        if (request.word(0).equals("exec") && (transaction.isOpen() || request.size() > 1)) {
            transaction.clear();
            String reason = String.valueOf(why.getMessage()).replaceFirst("^ERR ", "");
            return Job.answered(Reply.of(
                    why.isOutage() ? why : new RespError("EXECABORT Transaction discarded because of: " + reason)));
        }
        if (isWellFormed
                && request.word(0).equals("watch")
                && (why.isOutage() || client.isAuthenticated())
                && !client.isRestricted()) {
            transaction.watchFailed(why);
        }
        transaction.markFailed();
        return Job.answered(Reply.of(why));
    }

    /** Answers a request that was not decoded, and makes the transaction that needs it fail. */
    Job refuse(RespError error, boolean isWatch) {
        if (isWatch) {
            client.transaction().watchFailed(error);
        } else {
            client.transaction().markFailed();
        }
        return new ServedRequest(client, null, new Request(List.of()), arrivalNanos)
                .observe(Job.answered(Reply.of(error)), true);
    }
}
