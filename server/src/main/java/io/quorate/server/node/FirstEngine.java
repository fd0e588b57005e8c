package io.quorate.server.node;

import io.quorate.api.Member;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.peer.PeerConnections;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the engine for which an empty node creates its storage. All nodes must name the cluster's
 * first engine in their handshakes. A joining node therefore requests that name from the members,
 * since its own config may name an engine to which the cluster has changed since.
 */
final class FirstEngine {

    private static final Logger LOG = LoggerFactory.getLogger(FirstEngine.class);
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private FirstEngine() {}

    static String of(NodeConfig config) {
        boolean isLearner =
                config.members().stream()
                        .anyMatch(member -> member.id().equals(config.self()) && !member.isVoter());
        if (!isLearner || hasLog(config)) {
            return config.engine();
        }
        return config.members().stream()
                .filter(member -> member.isVoter() && !member.clientAddress().isEmpty())
                .flatMap(member -> requestFrom(config, member).stream())
                .findFirst()
                .orElseGet(() -> configured(config));
    }

    private static String configured(NodeConfig config) {
        LOG.warn(
                "node {} could not get the cluster's first engine from any member, so it takes {}; if the others refuse it for its engine, empty its folder and start it again while they are up",
                config.self(),
                config.engine());
        return config.engine();
    }

    private static boolean hasLog(NodeConfig config) {
        String[] files =
                config.dataDirectory()
                        .resolve(NodeConfig.CONSENSUS_FOLDER)
                        .toFile()
                        .list((folder, name) -> !name.equals("lost+found"));
        return files != null && files.length > 0;
    }

    private static Optional<String> requestFrom(NodeConfig config, Member member) {
        KvConnection connection = PeerConnections.open(config, member.clientAddress());
        try {
            StatusReply status =
                    connection
                            .call(
                                    KvMethod.STATUS,
                                    StatusRequest.getDefaultInstance(),
                                    TIMEOUT_NANOS)
                            .join();
            return Optional.of(
                            status.getGeneration() == 0
                                    ? status.getEngine()
                                    : status.getFirstEngine())
                    .filter(
                            name ->
                                    !name.isEmpty()
                                            && status.getCluster().equals(config.cluster().name()));
        } catch (CompletionException e) {
            LOG.info(
                    "node {} did not report the cluster's engine: {}",
                    member.id(),
                    KvFailure.of(e).getMessage());
            return Optional.empty();
        } finally {
            connection.close();
        }
    }
}
