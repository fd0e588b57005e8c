package io.quorate.spring;

import io.quorate.api.ReplicaNode;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.lang.Nullable;

/** The Actuator's endpoint {@code quorate} of a {@link ReplicaNode}: a {@link ReplicaEndpoint} for each group. */
@WebEndpoint(id = "quorate", defaultAccess = Access.READ_ONLY)
public final class ReplicaNodeEndpoint {

    private final ReplicaNode replicas;

    ReplicaNodeEndpoint(ReplicaNode replicas) {
        this.replicas = replicas;
    }

    /** The status of the node. */
    @ReadOperation
    public Map<String, Object> status() {
        return ReplicaJson.of(replicas);
    }

    /** The status of one group; null, and so HTTP status 404, if it is not open here. */
    @ReadOperation
    public @Nullable Map<String, Object> group(@Selector int group) {
        return replicas.replica(group).map(ReplicaJson::of).orElse(null);
    }

    /** As {@link ReplicaEndpoint#run}. */
    @WriteOperation
    public WebEndpointResponse<Map<String, Object>> run(
            @Selector int group,
            @Selector String operation,
            @Nullable Integer node,
            @Nullable String address,
            @Nullable Boolean learner,
            @Nullable String engine) {
        return replicas.replica(group)
                .map(new AdminRequest(operation, node, address, learner, engine)::runAt)
                .orElseGet(() -> new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND));
    }
}
