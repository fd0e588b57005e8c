package io.quorate.spring;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.runtime.generation.EngineChange;
import io.quorate.runtime.generation.SwitchableEngine;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;

/**
 * The Actuator's endpoint {@code quorate}: it shows the replica, and changes the group's engine.
 */
@WebEndpoint(id = "quorate", defaultAccess = Access.READ_ONLY)
public final class ReplicaEndpoint {

    private static final int CONFLICT = 409;

    private final ConsensusEngine replica;

    ReplicaEndpoint(ConsensusEngine replica) {
        this.replica = replica;
    }

    /** The status of this replica, with the members. */
    @ReadOperation
    public Map<String, Object> status() {
        EngineStatus status = replica.status();
        Map<String, Object> details = ReplicaHealth.details(replica, status);
        details.put(
                "members",
                status.membership().members().stream().map(ReplicaEndpoint::member).toList());
        return details;
    }

    private static Map<String, Object> member(Member member) {
        return Map.of(
                "node",
                member.id().value(),
                "address",
                member.address(),
                "votes",
                member.isVoter());
    }

    /**
     * Changes the engine of all replicas. HTTP status 400 (invalid request) or 409 (this replica is
     * not the leader) means that nothing has changed; after status 503, the change may still
     * happen.
     */
    @WriteOperation
    public WebEndpointResponse<Map<String, Object>> changeEngine(String engine) {
        if (!(replica instanceof SwitchableEngine switchable)) {
            return refusal(
                    new ConsensusError.Invalid(
                            "this replica was built without a SwitchableEngineFactory"));
        }
        try {
            switchable.changeEngine(EngineChange.to(engine)).toCompletableFuture().join();
            return new WebEndpointResponse<>(status());
        } catch (CompletionException e) {
            if (e.getCause() instanceof ConsensusException known) {
                return refusal(known.error());
            }
            throw e;
        }
    }

    private static WebEndpointResponse<Map<String, Object>> refusal(ConsensusError error) {
        int status = WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE;
        if (error instanceof ConsensusError.NotLeader) {
            status = CONFLICT;
        } else if (error instanceof ConsensusError.Invalid) {
            status = WebEndpointResponse.STATUS_BAD_REQUEST;
        }
        return new WebEndpointResponse<>(Map.of("error", error.message()), status);
    }
}
