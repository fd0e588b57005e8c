package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.FeedSource;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.NodeId;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.TypedGroup;
import io.quorate.api.TypedStateMachine;
import io.quorate.client.RemoteClient;
import io.quorate.process.UnusedPorts;
import io.quorate.support.OpenParts;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of {@link TypedGroup}, beside a replica and through a remote client. */
@ParameterizedClass(name = "remote: {0}")
@ValueSource(booleans = {false, true})
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TypedGroupTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Its result is the number of words. */
    private record Add(String word) implements Command<Long> {}

    private record Foreign() implements Command<String> {}

    private static final Codec<Add> ADDS = Codec.of(
            add -> Codec.STRING.encode(add.word).toByteArray(),
            bytes -> new Add(Bytes.wrap(bytes).toUtf8()));
    private static final Codec<List<String>> LISTS = Codec.of(
            words -> Codec.STRING.encode(String.join(",", words)).toByteArray(),
            bytes -> new ArrayList<>(List.of(Bytes.wrap(bytes).toUtf8().split(",", -1))));

    private static final NamedQuery<Void, List<String>> ALL = NamedQuery.of("all", LISTS);
    private static final NamedQuery<String, String> FIND = NamedQuery.of("find", Codec.STRING, Codec.STRING);
    private static final NamedQuery<Void, Long> FAILING = NamedQuery.of("failing", Codec.LONG);
    private static final NamedQuery<Void, Long> HOLD = NamedQuery.of("hold", Codec.LONG);
    private static final NamedQuery<Void, Add> UNENCODABLE = NamedQuery.of("unencodable", ADDS);

    private final class Words extends TypedStateMachine<Add, Long> implements FeedSource {
        private final List<String> words = new ArrayList<>();

        Words() {
            super(ADDS, Codec.LONG);
            declareQuery(ALL, none -> words);
            declareQuery(FIND, word -> {
                searches.incrementAndGet();
                return words.contains(word) ? word : null;
            });
            declareQuery(FAILING, none -> {
                throw new IOException("no index");
            });
            declareQuery(HOLD, none -> {
                release.acquire();
                return 0L;
            });
            declareQuery(UNENCODABLE, none -> new Add(null));
        }

        @Override
        protected Long execute(Add add) {
            if (add.word.isEmpty()) {
                throw new IllegalArgumentException("no word");
            }
            words.add(add.word);
            return (long) words.size();
        }

        @Override
        protected void save(DataOutputStream out) {}

        @Override
        protected void load(DataInputStream in) {}
    }

    private final boolean isRemote;
    private final OpenParts parts = new OpenParts();
    private final Semaphore release = new Semaphore(0);
    private final AtomicInteger searches = new AtomicInteger();
    private TypedGroup<Add, Long> group;

    TypedGroupTest(boolean isRemote) {
        this.isRemote = isRemote;
    }

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        List<String> addresses =
                UnusedPorts.find(2).stream().map(port -> "127.0.0.1:" + port).toList();
        Words state = new Words();
        Replica replica = parts.add(Replica.builder(NodeId.of(1), Member.voters(addresses.get(0)), folder, state)
                .engine("raft")
                .transport("thrift")
                .limits(SubmitLimits.DEFAULT.withTimeout(PATIENCE))
                .clientPort(addresses.get(1))
                .start());
        group = isRemote
                ? parts.add(RemoteClient.builder(addresses.get(1))
                                .timeout(PATIENCE)
                                .connect())
                        .typed(ADDS, Codec.LONG)
                : replica.typed(state);
    }

    @AfterEach
    void closeAll() {
        release.release();
        parts.close();
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    private static Throwable failureOf(CompletionStage<?> stage) {
        return catchThrowable(() -> join(stage)).getCause();
    }

    private static void assertInvalid(CompletionStage<?> stage, String reason) {
        assertThat(failureOf(stage))
                .hasMessageContaining(reason)
                .isInstanceOfSatisfying(
                        ConsensusException.class,
                        refused -> assertThat(refused.error()).isInstanceOf(ConsensusError.Invalid.class));
    }

    @Test
    void commandsHaveTheirOwnResultsAndKeys() {
        long first = join(group.call(new Add("a")));
        long second = join(group.call("key", new Add("b")));

        assertThat(List.of(first, second)).containsExactly(1L, 2L);
        assertThat(join(group.submit("key", new Add("b")))).isEqualTo(2);
        assertThat(join(group.submitWithPosition("key", new Add("b"))).value()).isEqualTo(2);
        assertInvalid(group.call("key", new Add("c")), "key");
        assertInvalid(group.call("", new Add("c")), "key");
        assertInvalid(group.call(new Foreign()), "Foreign");
        assertInvalid(group.submit(new Add(null)), "NullPointerException");
        assertThat(failureOf(group.call(new Add(""))))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage("no word");
        assertThat(join(group.query(ALL))).containsExactly("a", "b");
    }

    @Test
    void queriesAnswerWithCopiesInEveryModeAndAtPositions() {
        Position added = join(group.submitWithPosition(new Add("a"))).position();
        join(group.query(ALL)).clear();

        assertThat(join(group.queryAt(added, ALL)).value()).containsExactly("a");
        assertThat(join(group.query(NamedQuery.of("find", Codec.STRING, Codec.STRING), "a")))
                .isEqualTo("a");
        assertThat(join(group.query(FIND, "b"))).isNull();
        assertThat(join(group.queryWithPosition(FIND, "b")).value()).isNull();
        for (ReadMode mode : List.of(ReadMode.LEASE, ReadMode.QUORUM, new ReadMode.Stale(PATIENCE))) {
            assertThat(join(group.queryWithPosition(mode, FIND, "a")).value()).isEqualTo("a");
        }
    }

    @Test
    void queriesFailAlike() {
        Position own = join(group.queryWithPosition(ALL)).position();

        assertThat(failureOf(group.query(FAILING)))
                .hasMessage("no index")
                .isInstanceOfSatisfying(CommandFailedException.class, failed -> {
                    assertThat(failed.type()).isEqualTo(IOException.class.getName());
                    assertThat(failed.getCause() instanceof IOException).isEqualTo(!isRemote);
                });
        assertThat(failureOf(group.query(UNENCODABLE)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the query has run");
        assertInvalid(group.query(NamedQuery.of("other", Codec.LONG)), "and not 'other'");
        assertInvalid(group.query(FIND, null), "NullPointerException");
        assertInvalid(group.query(NamedQuery.of("all", Codec.STRING, LISTS), "a"), "takes no argument");
        assertInvalid(group.queryAt(new Position(own.history() + 1, own.index()), ALL), "wrong");
    }

    @Test
    void cancelledQueryDoesNotRun() {
        group.query(HOLD);
        Polling.await("the query to begin", release::hasQueuedThreads);
        CompletableFuture<String> cancelled = group.query(FIND, "a").toCompletableFuture();
        flush();

        cancelled.cancel(false);
        flush();
        release.release();

        join(group.query(FIND, "b"));
        assertThat(searches).hasValue(1);
    }

    /** Returns when the replica has got all earlier calls: it answers this one without the state. */
    private void flush() {
        assertInvalid(group.query(NamedQuery.of("other", Codec.LONG)), "declares");
    }

    @Test
    void feedGoesOnFromTheStateThatAQuerySaw() {
        join(group.call(new Add("a")));
        Positioned<List<String>> seen = join(group.queryWithPosition(ALL));
        join(group.call(new Add("b")));
        CompletableFuture<Add> next = new CompletableFuture<>();

        group.feed(FeedPlace.after(seen.position())).subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
            }

            @Override
            public void onNext(FeedEvent<Add, Long> event) {
                if (event instanceof FeedEvent.Command<Add, Long> applied) {
                    next.complete(applied.command());
                }
            }

            @Override
            public void onError(Throwable failure) {
                next.completeExceptionally(failure);
            }

            @Override
            public void onComplete() {}
        });

        assertThat(next.join()).isEqualTo(new Add("b"));
    }
}
