package io.quorate.admin.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.peer.PeerCalls;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Passes one kind of call on to another member, over the transport between the replicas. So an operator needs to reach
 * only one admin port, wherever the others listen.
 *
 * <p>An answer is one byte, which tells whether the call failed, and the reply or the {@link ErrorDetail}.
 *
 * @param topic the name of these calls in {@link PeerCalls}
 */
record MemberRelay<Q extends Message, A extends Message>(String topic, Parser<Q> requests, Parser<A> replies) {

    private static final byte REPLY = 0;
    private static final byte FAILURE = 1;

    /** How long a call waits for a member to which there is no connection. */
    private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(1);

    /** Answers these calls of a group's other members. */
    void serve(Group group, CallFailures failures, Function<Q, CompletionStage<A>> handler) {
        group.calls()
                .serve(
                        topic,
                        (from, request) -> CompletableFuture.completedStage(request.toByteArray())
                                .thenCompose(bytes -> handler.apply(parse(requests, bytes, 0)))
                                .thenApply(reply -> encode(REPLY, reply))
                                .exceptionally(failure ->
                                        encode(FAILURE, failures.of(failure).detail())));
    }

    private static Bytes encode(byte kind, Message message) {
        return Bytes.copyOf(ByteBuffer.allocate(1 + message.getSerializedSize())
                .put(kind)
                .put(message.toByteArray())
                .array());
    }

    /**
     * Calls a member, which may be this replica. Fails with a {@link CallFailure}. Cancelling the result ends the call.
     */
    CompletionStage<A> call(Group group, NodeId member, Q request, Duration timeout) {
        if (!member.equals(group.context().self())
                && !group.engine().status().membership().contains(member)) {
            throw new CallFailure(ErrorCode.INVALID_OPERATION, "node " + member + " is not a member");
        }
        boolean isDown = brokenLink(group, member).isPresent() && timeout.compareTo(RECONNECT_TIMEOUT) > 0;
        CompletableFuture<Bytes> call = group.calls()
                .call(member, topic, Bytes.copyOf(request.toByteArray()), isDown ? RECONNECT_TIMEOUT : timeout);
        CompletableFuture<A> reply = call.exceptionallyCompose(
                        failure -> CompletableFuture.failedStage(unanswered(group, member, failure)))
                .thenApply(answer -> decode(answer.toByteArray()));
        reply.whenComplete((value, failure) -> call.cancel(false));
        return reply;
    }

    private A decode(byte[] answer) {
        if (answer[0] == FAILURE) {
            throw new CallFailure(parse(ErrorDetail.parser(), answer, 1));
        }
        return parse(replies, answer, 1);
    }

    private static <M> M parse(Parser<M> parser, byte[] bytes, int from) {
        try {
            return parser.parseFrom(bytes, from, bytes.length - from);
        } catch (InvalidProtocolBufferException e) {
            throw new CallFailure(ErrorCode.INTERNAL, "a member sent an invalid message: " + e);
        }
    }

    private static CallFailure unanswered(Group group, NodeId member, Throwable failure) {
        if (PeerCalls.isPeerStarting(failure)) {
            return new CallFailure(ErrorCode.UNAVAILABLE, "node " + member + " is starting");
        }
        if (PeerCalls.isUnserved(failure)) {
            return new CallFailure(
                    ErrorCode.UNAVAILABLE,
                    "node " + member + " runs, but has no admin port open; open one on every replica");
        }
        if (PeerCalls.errorOf(failure) instanceof ConsensusError.Invalid refusal) {
            return new CallFailure(ErrorCode.UNAVAILABLE, "node " + member + ": " + refusal.message());
        }
        String why = brokenLink(group, member)
                .map(link -> "no connection to "
                        + link.address()
                        + link.problem().map(problem -> ": " + problem).orElse(""))
                .orElse("it hangs, or has not joined the group");
        return new CallFailure(
                ErrorCode.UNAVAILABLE,
                "node %s does not answer node %s: %s"
                        .formatted(member, group.context().self(), why));
    }

    private static Optional<PeerLink> brokenLink(Group group, NodeId member) {
        return group.context().transport().links().stream()
                .filter(link -> link.peer().equals(member) && !link.connected())
                .findFirst();
    }
}
