package io.quorate.kv.protocol.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Requester;
import java.util.List;
import java.util.Optional;

/**
 * An entry of a {@link SlowLog}.
 *
 * @param id grows with each entry of the log
 * @param endMillis when it ended, in Unix time
 * @param nanos the time that its client saw; without a requester, {@code applyNanos}
 * @param applyNanos how long it held up all other writes; 0 unless it is a {@link Culprit}
 * @param position that of a culprit in the log
 * @param requester empty for a culprit whose client is not known to be at this node
 * @param arguments shortened; they contain values
 */
public record SlowRequest(
        long id,
        long endMillis,
        long nanos,
        long applyNanos,
        long position,
        String protocol,
        String command,
        KeyName key,
        RequestOutcome outcome,
        Optional<Requester> requester,
        List<Bytes> arguments,
        long fingerprint) {

    public boolean isCulprit() {
        return applyNanos > 0;
    }

    SlowRequest asCulprit(SlowRequest applied) {
        return new SlowRequest(
                id,
                endMillis,
                nanos,
                applied.applyNanos,
                applied.position,
                protocol,
                command,
                key,
                outcome,
                requester,
                arguments,
                fingerprint);
    }
}
