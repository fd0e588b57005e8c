package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Replica;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.lang.Nullable;

/** The Actuator's endpoint {@code quorate}: it shows the replica, and administers its group. */
@WebEndpoint(id = "quorate", defaultAccess = Access.READ_ONLY)
public final class ReplicaEndpoint {

    private final Replica replica;

    ReplicaEndpoint(Replica replica) {
        this.replica = replica;
    }

    /** The status of this replica, with the members. */
    @ReadOperation
    public Map<String, Object> status() {
        return ReplicaJson.of(replica);
    }

    /** The operation {@code switch-engine}, but with HTTP status 409 at once if no leader is known. */
    @WriteOperation
    public WebEndpointResponse<Map<String, Object>> changeEngine(String engine) {
        return replica.engine().status().leader().isEmpty()
                ? AdminRequest.refusal(new ConsensusError.NotLeader(Optional.empty()).asException())
                : run("switch-engine", null, null, null, engine);
    }

    /**
     * Runs an operation of {@link GroupAdmin}, named as in {@code quorate cluster}. After HTTP status 400 it was
     * refused; after 503 it may still take effect, and can be repeated.
     */
    @WriteOperation
    public WebEndpointResponse<Map<String, Object>> run(
            @Selector String operation,
            @Nullable Integer node,
            @Nullable String address,
            @Nullable Boolean learner,
            @Nullable String engine) {
        return new AdminRequest(operation, node, address, learner, engine).runAt(replica);
    }
}
