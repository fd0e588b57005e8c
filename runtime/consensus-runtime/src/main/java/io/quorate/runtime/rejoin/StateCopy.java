package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.Transport;
import io.quorate.runtime.host.BootTokens;
import io.quorate.runtime.host.ThreadLanes;
import io.quorate.runtime.peer.Download;
import io.quorate.runtime.peer.NotReceived;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.rejoin.RejoinMessages.Standing;
import io.quorate.runtime.rejoin.RejoinMessages.State;
import io.quorate.support.OpenParts;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a snapshot for a stopped member that keeps its log, and rebuilds only its state. Any member of its history
 * may give one, so the group needs no quorum. Its methods block.
 */
public final class StateCopy implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StateCopy.class);

    private static final long POLL_NANOS = Duration.ofMillis(20).toNanos();

    /** How often a download from one peer is begun, before the next peer is asked. */
    private static final int DOWNLOADS_MAX = 3;

    /**
     * The snapshot that is wanted.
     *
     * @param history the ID of the member's history
     * @param positionMin an older snapshot is refused
     * @param position a peer whose snapshot is older takes a new one
     */
    public record Wish(String history, long positionMin, long position) {}

    /** A peer that was asked whether it is up, and who leads. */
    private record AskedPeer(Member member, CompletableFuture<Bytes> standing) {}

    private final NodeId self;
    private final Wish wish;
    private final Transport transport;
    private final Lanes lanes;
    private final PeerCalls calls;
    private final List<AskedPeer> asked = new ArrayList<>();

    /** The running download, which only the loop lane touches until that is closed. */
    private final OpenParts download = new OpenParts();

    /** @param transports creates the member's transport, given the token for its handshake */
    public StateCopy(ClusterId cluster, NodeId self, Wish wish, Function<UUID, Transport> transports) {
        UUID boot = BootTokens.of(UUID.randomUUID());
        this.self = self;
        this.wish = wish;
        this.transport = transports.apply(boot);
        this.lanes = new ThreadLanes("rejoin-" + self);
        this.calls = new PeerCalls(
                new PeerCalls.Route(cluster, self, transport, ReservedGroups.REJOIN),
                lanes,
                boot.getLeastSignificantBits());
    }

    /**
     * Asks the members one after the other, and then any other leader that they name. Call it once.
     *
     * @param store takes the snapshot, and keeps a part of it for a later call
     * @param problems receives the reason of each peer that gives none
     * @throws ConsensusException with {@link ConsensusError.Closed} if the thread is interrupted
     */
    public Optional<SnapshotInfo> fetch(List<Member> members, SnapshotStore store, Consumer<String> problems) {
        calls.start();
        transport.start();
        members.forEach(this::add);
        for (int next = 0; next < asked.size(); next++) {
            AskedPeer peer = asked.get(next);
            try {
                awaitStanding(peer).leader().ifPresent(this::add);
                return Optional.of(fetchFrom(peer.member().id(), store));
            } catch (NotReceived e) {
                problems.accept(e.getMessage());
            }
        }
        return Optional.empty();
    }

    private void add(Member member) {
        if (member.id().equals(self)
                || asked.stream().anyMatch(known -> known.member().id().equals(member.id()))) {
            return;
        }
        asked.add(new AskedPeer(
                member,
                calls.call(
                        member.id(),
                        RejoinMessages.STANDING,
                        Bytes.utf8(wish.history()),
                        RejoinMessages.ANSWER_TIMEOUT)));
        transport.updatePeers(asked.stream().map(AskedPeer::member).toList());
    }

    private Standing awaitStanding(AskedPeer peer) {
        NodeId id = peer.member().id();
        lanes.loop(() -> failIfDown(peer));
        try {
            return Standing.decode(await(peer.standing()));
        } catch (ConsensusException e) {
            if (e.error() instanceof ConsensusError.Closed) {
                throw e;
            }
            throw NotReceived.from(id, e);
        }
    }

    private void failIfDown(AskedPeer peer) {
        Member member = peer.member();
        linkTo(member.id())
                .filter(link -> !link.connected())
                .flatMap(PeerLink::problem)
                .map(why -> "node %s at %s: %s".formatted(member.id(), member.address(), why))
                .ifPresent(why -> peer.standing().completeExceptionally(new NotReceived(why)));
        if (!peer.standing().isDone()) {
            lanes.loopAfter(POLL_NANOS, () -> failIfDown(peer));
        }
    }

    private Optional<PeerLink> linkTo(NodeId peer) {
        return transport.links().stream()
                .filter(link -> link.peer().equals(peer))
                .findFirst();
    }

    private SnapshotInfo fetchFrom(NodeId peer, SnapshotStore store) {
        SourceCalls source = new SourceCalls(peer, wish.history(), calls, lanes);
        // A store takes no snapshot that is older than one of an earlier call.
        long positionMin = Math.max(
                wish.positionMin(), store.current().map(SnapshotInfo::position).orElse(0L));
        for (int attempt = 1; ; attempt++) {
            SnapshotInfo offered = await(source.stateOffer(new State(wish.history(), wish.position())));
            if (offered.position() < positionMin) {
                throw new NotReceived("node %s: its state at position %d is behind position %d"
                        .formatted(peer, offered.position(), positionMin));
            }
            if (store.current().equals(Optional.of(offered)) && !store.isDamaged()) {
                return offered;
            }
            LOG.info(
                    "node {} fetches the state of node {} at position {}, {} bytes",
                    self,
                    peer,
                    offered.position(),
                    offered.size());
            try {
                await(download(peer, offered, store));
                return offered;
            } catch (NotReceived e) {
                if (attempt == DOWNLOADS_MAX) {
                    throw e;
                }
                LOG.warn("node {} asks again for {}", self, e.getMessage());
            }
        }
    }

    private CompletionStage<Void> download(NodeId peer, SnapshotInfo offered, SnapshotStore store) {
        return CompletableFuture.supplyAsync(() -> open(peer, offered, store), lanes::loop)
                .thenComposeAsync(Download::start, lanes::loop)
                .whenCompleteAsync((published, failure) -> download.close(), lanes::loop);
    }

    private Download open(NodeId peer, SnapshotInfo offered, SnapshotStore store) {
        try {
            return download.add(new Download(
                    RejoinMessages.Chunk.at(peer),
                    offered,
                    store,
                    Download.newTimer(lanes.nanoTime()),
                    transport.transfers(),
                    calls,
                    lanes));
        } catch (IOException e) {
            throw new ConsensusException(new ConsensusError.StorageFailed("a state cannot be received: " + e), e);
        }
    }

    private static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
    }

    /** Frees the address. */
    @Override
    public void close() {
        OpenParts.closeAll(lanes, calls, download, transport);
    }
}
