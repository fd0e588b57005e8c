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
 * The engine for which an empty node creates its storage. All nodes of a cluster name the same one
 * in their handshakes, so a node that joins asks the members: its config may name a later one.
 */
final class FirstEngine {

    private static final Logger LOG = LoggerFactory.getLogger(FirstEngine.class);
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);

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
                .flatMap(member -> ask(config, member).stream())
                .findFirst()
                .orElseGet(() -> configured(config));
    }

    private static String configured(NodeConfig config) {
        LOG.warn(
                "no member has told node {} the cluster's first engine, so it takes {}; if the others refuse it for its engine, empty its folder and start it again while they are up",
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

    private static Optional<String> ask(NodeConfig config, Member member) {
        KvConnection connection = PeerConnections.open(config, member.clientAddress());
        try {
            StatusReply status =
                    connection
                            .call(KvMethod.STATUS, StatusRequest.getDefaultInstance(), ANSWER_NANOS)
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
                    "node {} cannot be asked for the cluster's engine: {}",
                    member.id(),
                    KvFailure.of(e).getMessage());
            return Optional.empty();
        } finally {
            connection.close();
        }
    }
}
