package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.EngineStatus;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.ProposalResult;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.StateMachine;
import io.quorate.api.Storage;
import io.quorate.api.SubmitLimits;
import io.quorate.api.Transport;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.forward.Run;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The sessions of node 1, which leads an engine that decides at once. Time passes by hand. */
public final class LeaderRig {

    static final long NOW_MILLIS = 1_000_000;
    static final int COMMAND_BYTES_MAX = 1_000;
    static final NodeId SELF = NodeId.of(1);
    static final NodeId PEER = NodeId.of(2);

    final ManualLanes lanes = new ManualLanes();
    final List<Bytes> decided = new ArrayList<>();
    public final ReplicaSessions sessions;
    boolean hasMajority = true;
    boolean lacksSpace;
    public Function<ReadMode, ReadResult> reads = mode -> ReadResult.Ready.at(decided.size());
    List<PeerLink> links = List.of();
    Optional<ConsensusError> failure = Optional.empty();

    private final Membership members;
    private EnvelopeListener listener;

    public LeaderRig(StateMachine state, NodeId... nodes) {
        members = Membership.initial(
                Stream.of(nodes).map(id -> Member.voter(id, "n" + id)).toList());
        EngineContext context = new EngineContext(
                new ClusterId("test"),
                0,
                0,
                SELF,
                members,
                fake(Transport.class, this::transport),
                fake(Storage.class, this::storage),
                state,
                new EngineLimits(COMMAND_BYTES_MAX, 100, 100_000, 100, Duration.ofSeconds(10)),
                null,
                1);
        sessions = new ReplicaSessions(
                context, SubmitLimits.DEFAULT, lanes, () -> NOW_MILLIS + lanes.nanoTime() / 1_000_000);
        sessions.start(fake(ConsensusEngine.class, this::engine));
    }

    public static <T> T fake(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
    }

    private Object transport(String method, Object[] arguments) {
        if (method.equals("listen")) {
            listener = (EnvelopeListener) arguments[1];
        }
        return switch (method) {
            case "payloadBytesMax", "carriedBytesMax" -> 1 << 20;
            case "links" -> links;
            default -> true;
        };
    }

    private Object storage(String method, Object[] arguments) {
        return switch (method) {
            case "note" -> Optional.empty();
            case "lacksSpace" -> lacksSpace;
            default -> 0L;
        };
    }

    private Object engine(String method, Object[] arguments) {
        return switch (method) {
            case "status" -> status();
            case "read" -> CompletableFuture.completedFuture(reads.apply((ReadMode) arguments[0]));
            case "propose" ->
                hasMajority
                        ? CompletableFuture.completedFuture(decide((Bytes) arguments[0]))
                        : new CompletableFuture<>();
            case "proposeAll" ->
                hasMajority
                        ? CompletableFuture.completedFuture(((List<?>) arguments[0])
                                .stream()
                                        .map(command -> decide((Bytes) command))
                                        .toList())
                        : new CompletableFuture<>();
            default -> "";
        };
    }

    private EngineStatus status() {
        return new EngineStatus(
                SELF,
                "",
                failure.isEmpty() ? EngineStatus.Health.RUNNING : EngineStatus.Health.FAILED,
                "",
                true,
                Optional.of(SELF),
                1,
                0,
                0,
                0,
                members,
                List.of(),
                failure);
    }

    ProposalResult decide(Bytes command) {
        decided.add(command);
        Decision decision = new Decision(decided.size(), 1, command);
        return new ProposalResult.Decided(
                decided.size(),
                1,
                sessions.stateMachine().apply(List.of(decision)).get(0));
    }

    /** Delivers a reading of the peer's clock, with no version. */
    void hearUnversionedPeer() {
        Transport wire = fake(Transport.class, (method, arguments) -> {
            if (method.equals("send")) {
                listener.onEnvelope((Channel) arguments[0], (Envelope) arguments[1]);
            }
            return transport(method, arguments);
        });
        Bytes reading = Fields.write(out -> {
            out.writeLong(NOW_MILLIS);
            out.writeShort(0);
            new Announcements(PEER, 0, () -> Long.MAX_VALUE, () -> 0).writeOwn(out);
        });
        new ForwardLink(
                        new PeerCalls.Route(new ClusterId("test"), PEER, wire, ReservedGroups.SUBMIT),
                        new ForwardLink.Sizes(1 << 20, 100))
                .send(SELF, ForwardLink.Kind.CLOCK, Run.of(0, 0, reading));
    }

    /** Lets time pass until a call has ended, and returns its result. */
    <T> T await(CompletionStage<T> call) {
        CompletableFuture<T> result = call.toCompletableFuture();
        for (int step = 0; step < 1_200 && !result.isDone(); step++) {
            lanes.pass(Duration.ofMillis(10).toNanos());
            lanes.runAll();
        }
        assertThat(result).isDone();
        return result.join();
    }
}
