package io.quorate.server.status;

import io.quorate.kv.v1.StatusReply;

/** Changes the status after all {@link StatusPart}s have added their fields. */
public interface StatusFilter {

    void adapt(StatusReply.Builder status);
}
