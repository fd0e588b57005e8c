package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.program.data.Access;
import io.quorate.kv.resp.program.wire.Pieces;
import io.quorate.kv.resp.program.wire.Request;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * How one request runs, by itself or in a transaction.
 *
 * @param access how the request accesses the data; empty if it does not call the {@code resp} program
 * @param version the first version of the program that can run the request
 * @param isLocal whether {@code finish} reads or changes the state of the connection or the node
 * @param finish builds the client's reply from the program's reply
 */
record Plan(Optional<Access> access, int version, boolean isLocal, UnaryOperator<Bytes> finish) {

    /** The plan of a request that this node answers by itself. */
    static Plan local(Supplier<Bytes> reply) {
        return new Plan(Optional.empty(), 1, true, none -> reply.get());
    }

    /** The job that runs the request outside a transaction. */
    Job job(Client client, Request request) {
        if (access.isEmpty()) {
            return Job.answered(finish.apply(Bytes.EMPTY));
        }
        Job job = client.jobOf(
                access.get(),
                client.unitOf(request).needing(version),
                result -> finish.apply(result.replies().get(0)));
        return isLocal ? job.asBarrier() : job.ifLarge(replies -> finishLarge(replies.get(0)));
    }

    /** As {@link #finish}, for a reply in pieces. Only a local part needs them joined. */
    List<Bytes> finishLarge(List<Bytes> pieces) {
        return pieces.size() > 1 && !isLocal ? pieces : List.of(finish.apply(Pieces.join(pieces)));
    }
}
