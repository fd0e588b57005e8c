package io.quorate.client.group;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.calls.ClusterChoice;
import io.quorate.calls.Nodes;
import io.quorate.calls.Routes;
import io.quorate.group.v1.FeedEntry;
import io.quorate.group.v1.FeedReply;
import io.quorate.group.v1.FeedRequest;
import io.quorate.support.session.CallerFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** Where a feed resumes, and when it gives up, among three scripted replicas. */
class FeedReaderTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String START = Position.START.toString();

    private enum Answer {
        SERVES,
        GONE,
        BREAKS,
        OVERLOADED,
        INVALID,
        SILENT
    }

    private final ScriptedHost host = new ScriptedHost();
    private String after = START;

    @Test
    void overloadedReplicaIsPassedOver() {
        assertThat(follow(Answer.OVERLOADED, Answer.SERVES)).isEqualTo("b");
    }

    @Test
    void placeIsNotGoneWhileAnOverloadedReplicaMayHaveIt() {
        assertThat(follow(Answer.OVERLOADED, Answer.GONE, Answer.BREAKS))
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        failure -> assertThat(failure.error()).isInstanceOf(ConsensusError.Overloaded.class));
    }

    @Test
    void nowWaitsForTheOnlyReplicaThatKnowsIt() {
        after = FeedPlace.NOW.toString();
        assertThat(follow(Answer.INVALID, Answer.INVALID, Answer.BREAKS, Answer.INVALID, Answer.INVALID, Answer.SERVES))
                .isEqualTo("c");
    }

    @Test
    void nowIsRefusedAtOnceIfNoReplicaKnowsIt() {
        after = FeedPlace.NOW.toString();
        assertThat(follow(Answer.INVALID)).isInstanceOf(ConsensusException.class);
        assertThat(host.streams).isEqualTo(3);
    }

    @Test
    void replicaThatFailsOnceIsAskedAgainBeforeThePlaceCountsAsGone() {
        assertThat(follow(Answer.GONE, Answer.BREAKS, Answer.BREAKS, Answer.GONE, Answer.SERVES))
                .isEqualTo("b");
    }

    @Test
    void placeIsGoneAtOnceIfAllReplicasLackIt() {
        assertThat(follow(Answer.GONE)).isInstanceOf(PlaceGoneException.class);
        assertThat(host.streams).isEqualTo(3);
    }

    @Test
    void placeIsGoneAfterTheTimeoutIfTheOtherReplicasStayDown() {
        assertThat(follow(Answer.GONE, Answer.BREAKS)).isInstanceOf(PlaceGoneException.class);
        assertThat(host.now).isGreaterThan(TIMEOUT.toNanos());
    }

    @Test
    void silentReplicasDoNotUseUpTheTimeOfAHealthyOne() {
        assertThat(follow(Answer.BREAKS, Answer.SILENT, Answer.SILENT, Answer.SERVES))
                .isEqualTo("a");
    }

    @Test
    void feedEndsIfAllReplicasAreSilent() {
        assertThat(follow(Answer.SILENT)).isInstanceOf(ConsensusException.class);
        assertThat(host.streams).isEqualTo(4);
    }

    /**
     * Returns the endpoint that serves the feed, or the failure.
     *
     * @param answers one for each stream; the last is repeated
     */
    private Object follow(Answer... answers) {
        host.answers = List.of(answers);
        Nodes<PortNode> nodes = new Nodes<>(endpoint -> new PortNode(host, endpoint));
        Routes<PortNode> routes = new Routes<>(nodes, List.of("a", "b", "c"), true, host::mayCall, host::nanoTime);
        List<Object> outcomes = new ArrayList<>();
        FeedReader.Sink sink = new FeedReader.Sink() {
            @Override
            public void onEntries(List<FeedEntry> entries) {
                outcomes.add(entries.get(0).getPlace());
            }

            @Override
            public void onFailure(RuntimeException failure) {
                outcomes.add(failure);
            }
        };
        FeedReader reader = new FeedReader(
                host,
                new PortCalls(
                        host,
                        routes,
                        new ClusterChoice(
                                "",
                                new PortProbes(
                                        host, routes, routes.endpoints(), OptionalInt.empty(), TIMEOUT, () -> ""),
                                host::nanoTime,
                                warning -> {}),
                        OptionalInt.empty(),
                        TIMEOUT),
                FeedRequest.newBuilder().setAfter(after),
                sink,
                ended -> {});
        reader.request();
        reader.open();
        while (outcomes.isEmpty()) {
            assertThat(host.streams).isLessThan(100);
            Map.Entry<Long, Runnable> next = host.timers.pollFirstEntry();
            host.now = next.getKey();
            next.getValue().run();
        }
        return outcomes.get(0);
    }

    private static final class ScriptedHost implements ClientHost {
        final TreeMap<Long, Runnable> timers = new TreeMap<>();
        List<Answer> answers = List.of();
        long now;
        int streams;

        @Override
        public void execute(Runnable task) {
            timers.put(now, task);
        }

        @Override
        public void runCallback(Runnable callback) {
            callback.run();
        }

        @Override
        public Runnable after(long delayNanos, Runnable task) {
            long due = now + delayNanos;
            timers.put(due, task);
            return () -> timers.remove(due, task);
        }

        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public RandomGenerator random() {
            return new SplittableRandom(1);
        }

        @Override
        public boolean mayCall(String endpoint) {
            return true;
        }

        @Override
        public Connection connect(String endpoint) {
            return new ScriptedReplica(this, endpoint);
        }

        @Override
        public void close() {}
    }

    private record ScriptedReplica(ScriptedHost host, String endpoint) implements Connection, Connection.FeedStream {

        @Override
        public boolean hasCarriedBytesWithin(long nanos) {
            return false;
        }

        @Override
        public FeedStream follow(FeedRequest request, FeedListener listener) {
            Answer answer = host.answers.get(Math.min(host.streams++, host.answers.size() - 1));
            host.execute(() -> answer(answer, listener));
            return this;
        }

        private void answer(Answer answer, FeedListener listener) {
            switch (answer) {
                case SERVES ->
                    listener.onReply(FeedReply.newBuilder()
                            .addEntries(FeedEntry.newBuilder().setPlace(endpoint))
                            .build());
                case GONE -> listener.onFailure(CallerFailure.placeGone("gone", FeedPlace.parse(START)));
                case BREAKS -> listener.onFailure(NoAnswer.broken(endpoint, "refused", false));
                case OVERLOADED -> listener.onFailure(CallerFailure.of(new ConsensusError.Overloaded("feeds", 1)));
                case INVALID -> listener.onFailure(CallerFailure.refused(CallerFailure.Code.INVALID, "no place"));
                case SILENT -> {}
            }
        }

        @Override
        public <Q extends Message, A extends Message> CompletableFuture<A> call(PortMethod<Q, A> method, Q request) {
            throw new AssertionError("a feed makes no calls");
        }

        @Override
        public void request() {}

        @Override
        public void cancel() {}

        @Override
        public void close() {}
    }
}
