package io.quorate.kv.resp.wire;

import io.quorate.api.Bytes;

/** Input after which the next request cannot be found, so the connection must end. */
public final class ProtocolException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ProtocolException(String problem) {
        super(problem, null, false, false);
    }

    public Bytes reply() {
        return Reply.of(new RespError("ERR Protocol error: " + getMessage()));
    }
}
