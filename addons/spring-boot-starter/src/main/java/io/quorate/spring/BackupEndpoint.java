package io.quorate.spring;

import io.quorate.api.ConsensusException;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.InputStreamResource;
import org.springframework.core.io.Resource;
import org.springframework.lang.Nullable;

/**
 * The Actuator's endpoint {@code quoratebackup}: it sends a {@linkplain GroupAdmin#backup backup}. That has the whole
 * state, so the endpoint is one of its own, and closed by default.
 */
@WebEndpoint(id = "quoratebackup", defaultAccess = Access.NONE)
public final class BackupEndpoint {

    private final Function<Integer, Optional<Replica>> groups;

    BackupEndpoint(Function<Integer, Optional<Replica>> groups) {
        this.groups = groups;
    }

    /**
     * Writes a backup into a temporary file, and sends that.
     *
     * @param group the group of a {@link ReplicaNode}; by default 0
     */
    @ReadOperation
    public WebEndpointResponse<Resource> backup(@Nullable Integer group) throws IOException {
        Optional<Replica> replica = groups.apply(group == null ? 0 : group);
        if (replica.isEmpty()) {
            return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NOT_FOUND);
        }
        Path folder = Files.createTempDirectory("quorate-backup");
        Path file = folder.resolve("backup");
        try {
            AdminRequest.await(replica.get().admin().backup(file));
            return new WebEndpointResponse<>(
                    new InputStreamResource(Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE)));
        } catch (ConsensusException e) {
            return new WebEndpointResponse<>(
                    new ByteArrayResource(e.error().message().getBytes(StandardCharsets.UTF_8)),
                    WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE);
        } finally {
            // An open file has no name on Unix. Elsewhere, the empty folder stays.
            var _ = folder.toFile().delete();
        }
    }
}
