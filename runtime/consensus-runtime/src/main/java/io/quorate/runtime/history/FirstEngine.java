package io.quorate.runtime.history;

import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.host.BootTokens;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds the engine for which a node without data creates its storage. All nodes must name their group's first engine in
 * their handshakes, but the node's config may name a later one. So it calls its peers, and follows those that refuse it
 * for its engine, if they have a history.
 *
 * @param transports creates a transport, given the token and the engine for its handshake
 */
public record FirstEngine(
        ClusterId cluster, NodeId self, Membership members, BiFunction<UUID, String, Transport> transports) {

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_MILLIS = 10;

    /**
     * Blocks while it asks, and uses the node's address meanwhile.
     *
     * @param own the engine to try first
     * @param engines all that the node has
     * @return empty if no peer tells
     * @throws ConsensusException with {@link ConsensusError.Closed} if the thread is interrupted
     */
    public Optional<String> ask(String own, Collection<String> engines) {
        if (engines.stream().allMatch(own::equals) || members.members().size() == 1) {
            return Optional.of(own);
        }
        List<PeerLink> links = linksWith(own);
        List<String> others = engines.stream()
                .filter(other -> links.stream().anyMatch(link -> names(link, own, other)))
                .toList();
        if (others.isEmpty()) {
            return Optional.of(own).filter(any -> links.stream().anyMatch(PeerLink::connected));
        }
        return Stream.concat(Stream.of(own), others.stream())
                .filter(this::hasHistory)
                .findFirst();
    }

    /** A link keeps only the text of the error with which this node has refused a handshake. */
    private static boolean names(PeerLink link, String own, String other) {
        String refusal = new ConsensusError.Mismatch("engine", own, other).message();
        return link.problem().filter(problem -> problem.contains(refusal)).isPresent();
    }

    /** Whether the peer is up, and has another first engine than this node. */
    static boolean hasOtherEngine(PeerLink link) {
        return link.problem()
                .filter(problem -> problem.contains("wrong engine: "))
                .isPresent();
    }

    private List<PeerLink> linksWith(String engine) {
        try (Transport transport = transports.apply(BootTokens.of(UUID.randomUUID()), engine)) {
            transport.start();
            await(() -> transport.links().stream().noneMatch(FirstEngine::isConnecting));
            return transport.links();
        }
    }

    private static boolean isConnecting(PeerLink link) {
        return !link.connected() && link.problem().isEmpty();
    }

    /** Whether a peer that accepts this engine has a history. The others may be misconfigured. */
    private boolean hasHistory(String engine) {
        UUID boot = BootTokens.of(UUID.randomUUID());
        try (Transport transport = transports.apply(boot, engine)) {
            HistoryQuestion question =
                    new HistoryQuestion(cluster, members.member(self).orElseThrow(), boot, transport, Optional.empty());
            transport.start();
            await(() -> question.answer().isPresent() || !askSilent(question, transport));
            return question.answer().isPresent();
        }
    }

    /** Asks the peers that may be up and have not answered, and returns whether there are any. */
    private static boolean askSilent(HistoryQuestion question, Transport transport) {
        List<NodeId> silent = transport.links().stream()
                .filter(link -> link.connected() || isConnecting(link))
                .map(PeerLink::peer)
                .filter(peer -> !question.isUnknownTo(peer))
                .toList();
        silent.forEach(question::ask);
        return !silent.isEmpty();
    }

    private static void await(BooleanSupplier isDone) {
        long start = System.nanoTime();
        try {
            while (!isDone.getAsBoolean() && System.nanoTime() - start < PATIENCE_NANOS) {
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
    }
}
