package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.internal.TypedText;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** A request to the Actuator for one of the operations of {@link GroupAdmin}. */
record AdminRequest(
        String operation,
        @Nullable Integer node,
        @Nullable String address,
        @Nullable Boolean learner,
        @Nullable String engine) {

    private static final int CONFLICT = 409;

    /** Runs the operation, and waits for its outcome. */
    WebEndpointResponse<Map<String, Object>> runAt(Replica replica) {
        try {
            return new WebEndpointResponse<>(await(start(replica)));
        } catch (ConsensusException e) {
            return refusal(e);
        } catch (IllegalArgumentException e) {
            return refusal(invalid(String.valueOf(e.getMessage())));
        }
    }

    private CompletionStage<Map<String, Object>> start(Replica replica) {
        GroupAdmin admin = replica.admin();
        return switch (TypedText.word(operation)) {
            case "members" -> admin.members().thenApply(ReplicaJson::of);
            case "add" -> admin.add(newMember()).thenApply(ReplicaJson::of);
            case "promote" -> admin.promote(id()).thenApply(ReplicaJson::of);
            case "demote" -> admin.demote(id()).thenApply(ReplicaJson::of);
            case "remove" -> admin.remove(id()).thenApply(ReplicaJson::of);
            case "replace" -> admin.replace(id()).thenApply(ReplicaJson::of);
            case "transfer-leader" ->
                (node == null ? admin.transferLeadership() : admin.transferLeadership(id()))
                        .thenApply(done -> ReplicaJson.of(replica));
            case "switch-engine" ->
                admin.changeEngine(required("engine", engine), Map.of()).thenApply(done -> ReplicaJson.of(replica));
            case "snapshot" -> admin.snapshot().thenApply(position -> Map.of("position", position));
            case "digest" -> admin.digest().thenApply(ReplicaJson::of);
            default ->
                throw invalid(
                        "'"
                                + operation
                                + "' is none of the operations members, add, promote, demote, remove, replace, transfer-leader, switch-engine, snapshot and digest");
        };
    }

    private NodeId id() {
        return NodeId.of(required("node", node));
    }

    private Member newMember() {
        return new Member(
                id(),
                required("address", address),
                "",
                Boolean.TRUE.equals(learner) ? Member.Role.LEARNER : Member.Role.VOTER);
    }

    private <T> T required(String name, @Nullable T value) {
        if (value == null) {
            throw invalid(operation + " needs the field '" + name + "'");
        }
        return value;
    }

    static ConsensusException invalid(String problem) {
        return new ConsensusError.Invalid(problem).asException();
    }

    /** Waits for a stage, and throws its {@link ConsensusException}. */
    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ConsensusException known ? known : e;
        }
    }

    static WebEndpointResponse<Map<String, Object>> refusal(ConsensusException failure) {
        ConsensusError error = failure.error();
        int status = WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
        if (error instanceof ConsensusError.NotLeader) {
            status = CONFLICT;
        } else if (error instanceof ConsensusError.Invalid) {
            status = WebEndpointResponse.STATUS_BAD_REQUEST;
        }
        String cause = error instanceof ConsensusError.Timeout && failure.getCause() != null
                ? ": " + failure.getCause().getMessage()
                : "";
        return new WebEndpointResponse<>(Map.of("error", error.message() + cause), status);
    }
}
