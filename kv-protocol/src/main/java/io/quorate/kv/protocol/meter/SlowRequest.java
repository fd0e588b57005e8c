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
 * @param requester empty for a culprit whose client is not known to be at this node
 * @param arguments shortened; they contain values
 */
public record SlowRequest(
        long id,
        long endMillis,
        long nanos,
        long applyNanos,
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

    SlowRequest asCulprit(long heldNanos) {
        return new SlowRequest(
                id,
                endMillis,
                nanos,
                heldNanos,
                protocol,
                command,
                key,
                outcome,
                requester,
                arguments,
                fingerprint);
    }
}
