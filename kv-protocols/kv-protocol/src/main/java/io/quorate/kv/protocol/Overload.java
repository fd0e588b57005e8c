package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.kv.v1.WriteReply;

/** The errors for a client that exceeds the {@link ClientBudget}. */
public enum Overload {
    CONNECTIONS(
            "the node serves as many connections as it may (server.connections_max): try again, or at another node"),
    STREAMS("the node serves as many shared streams of one connection as it may"),
    UNREAD("too many answers wait to be read: read them, and ask again"),
    MEMORY(
            "the node's memory for requests and replies is used up (server.buffer_bytes_max): try again, and send less at once");

    private final String message;

    Overload(String message) {
        this.message = message;
    }

    /**
     * The error to send in place of a reply that exceeds the budget. If the call is a write, it has already taken
     * effect, so the error must not suggest that it was refused.
     */
    public ErrorDetail insteadOf(Message reply) {
        return reply instanceof WriteReply
                ? detail().toBuilder()
                        .setCode(KvErrorCode.OUTCOME_UNKNOWN)
                        .setOutcomeUnknown(true)
                        .build()
                : detail();
    }

    /** The error for a call that was not executed. */
    public ErrorDetail detail() {
        return ErrorDetail.newBuilder()
                .setCode(KvErrorCode.OVERLOADED)
                .setMessage(message)
                .build();
    }
}
