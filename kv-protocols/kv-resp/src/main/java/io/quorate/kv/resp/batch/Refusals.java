package io.quorate.kv.resp.batch;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.ErrorReason;
import io.quorate.kv.protocol.batch.ProgramCalls;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.v1.ErrorDetail;

/** Turns the node's refusals into errors of Redis's protocol. */
public final class Refusals {
    private Refusals() {}

    public static RespError errorOf(ErrorDetail why) {
        String reason = Text.of(Bytes.utf8(why.getMessage()));
        if (ErrorReason.QUOTA_FULL.isReasonOf(why)) {
            return new RespError("OOM command not allowed: " + reason);
        }
        return ProgramCalls.isOutage(why) ? RespError.outage(reason) : new RespError("ERR " + reason);
    }
}
