package io.quorate.kv.resp.command;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.meter.Culprit;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Names the request that has made a call of the program take long. */
final class Culprits {

    private static final int HASHED_BYTES_MAX = 4 << 10;

    private Culprits() {}

    /** A call stops after much work, so its culprit is the last unit that has a result. */
    static Optional<Culprit> find(Bytes units, Bytes reply) {
        int last = reply.isEmpty() ? 0 : UnitResult.decode(reply).size() - 1;
        return Unit.decode(units, last).flatMap(Culprits::describe);
    }

    private static Optional<Culprit> describe(Unit unit) {
        List<Unit.Step> steps = FirstKey.ofClient(unit.steps());
        if (steps.isEmpty()) {
            return Optional.empty();
        }
        String command =
                steps.size() > 1 ? "exec" : Commands.nameOf(steps.get(0).request());
        return Optional.of(new Culprit(command, FirstKey.of(steps), fingerprint(unit.encode())));
    }

    static long fingerprint(byte[] unit) {
        return ((long) unit.length << Integer.SIZE)
                + ByteBuffer.wrap(unit, 0, Math.min(unit.length, HASHED_BYTES_MAX))
                        .hashCode();
    }
}
