package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.blocking.Waiter;
import io.quorate.kv.resp.blocking.Waiters;
import io.quorate.kv.resp.program.blocking.BlockingRequest;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Optional;

/** The connection's side of a blocking request, which the node's {@link Waiters} run. */
final class BlockedCall implements Waiter.Caller {

    /** The approximate memory for each key that a request waits for. */
    private static final int KEY_BYTES = 512;

    private final Client client;
    private final ClientCommand command;
    private final int database;
    private final Request request;
    private final boolean isPlainPop;
    private final Waiters waiters;
    private final Waiter waiter;
    private final Job job;

    BlockedCall(Client client, ClientCommand command, BlockingRequest request) {
        this.client = client;
        this.command = command;
        this.database = client.database();
        this.request = request.request();
        this.isPlainPop = request.isPlainPop();
        this.waiters = client.server().waiters();
        this.waiter = new Waiter(request, client.database(), client.isResp3(), this);
        this.job = Job.deferred(this::begin)
                .holding(request.request().bytes() + KEY_BYTES * request.keys().size());
    }

    Job job() {
        return job;
    }

    private void begin() {
        waiters.begin(waiter, client.habit());
        client.block(this);
    }

    /** Ends the wait with an error if the client may no longer run its request. */
    void checkRights() {
        refusal().ifPresent(error -> interrupt(Reply.of(error)));
    }

    @Override
    public Optional<RespError> refusal() {
        try {
            Authorization.require(client, client.identity().current(), command, database, request);
            return Optional.empty();
        } catch (RespError e) {
            return Optional.of(e);
        }
    }

    /** Only a plain pop can be put back if the right to it is gone. */
    @Override
    public boolean mayBeServedAhead() {
        return isPlainPop || !client.identity().current().rights().isStored();
    }

    /** Ends the wait with this reply, unless a running attempt finds elements. Thread-safe. */
    void interrupt(Bytes reply) {
        waiters.interrupt(waiter, reply);
    }

    void dismiss() {
        waiters.dismiss(waiter);
    }

    void cancel() {
        waiters.cancel(waiter);
    }

    @Override
    public void answer(Bytes reply, boolean hasWaited, Runnable undo) {
        client.execute(() -> {
            if (client.link().isGone()) {
                undo.run();
            } else {
                job.answer(reply);
                if (hasWaited) {
                    job.markWaited();
                }
                client.unblock(client.habit().after(reply, hasWaited));
                client.link().advance();
            }
        });
    }

    @Override
    public void disconnect() {
        client.execute(client.link()::abandon);
    }
}
