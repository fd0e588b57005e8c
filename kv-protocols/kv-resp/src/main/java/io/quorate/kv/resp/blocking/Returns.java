package io.quorate.kv.resp.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.DetachedJobs;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Text;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts back the elements that were popped for a client that has disconnected meanwhile. */
final class Returns {

    private static final Logger LOG = LoggerFactory.getLogger(Returns.class);

    private final Batchers batchers;

    Returns(Batchers batchers) {
        this.batchers = batchers;
    }

    void undo(Waiter waiter, Bytes reply) {
        if (!Replies.isNil(reply) && !Replies.isError(reply)) {
            send(waiter.request.undo(reply).stream()
                    .map(step -> waiter.unitOf(List.of(step)))
                    .toList());
        }
    }

    private void send(List<Unit> units) {
        new DetachedJobs(batchers, units.stream().map(this::job).toList(), () -> warn("the outcome is unknown"));
    }

    private Job job(Unit unit) {
        return Job.of(Access.WRITE, unit, result -> {
                    Bytes reply = result.replies().get(0);
                    if (Replies.isError(reply)) {
                        warn(Text.of(reply).substring(1).strip());
                    }
                    return reply;
                })
                .ifRefused(error -> {
                    if (error.isOutage()) {
                        send(List.of(unit));
                    } else {
                        warn(String.valueOf(error.getMessage()));
                    }
                    return Bytes.EMPTY;
                });
    }

    private static void warn(String reason) {
        LOG.warn("failed to put back an element that was popped for a closed RESP connection: {}", reason);
    }
}
