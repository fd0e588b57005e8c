package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;

/** Malformed input after which the start of the next request cannot be found, so the connection must close. */
public final class ProtocolException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public ProtocolException(String problem) {
        super(problem, null, false, false);
    }

    public Bytes reply() {
        return Reply.of(new RespError("ERR Protocol error: " + getMessage()));
    }
}
