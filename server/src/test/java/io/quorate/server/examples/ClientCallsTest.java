package io.quorate.server.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.Fault;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvChange;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvOperation;
import io.quorate.kv.KvStatistics;
import io.quorate.kv.Mutation;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.RangeResult;
import io.quorate.kv.SessionCall;
import io.quorate.kv.Transaction;
import io.quorate.kv.client.Committed;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.client.KvScan;
import io.quorate.kv.client.KvSession;
import io.quorate.kv.client.KvTransaction;
import io.quorate.kv.client.KvWatch;
import io.quorate.kv.client.RetryPolicy;
import io.quorate.kv.protocol.Backoff;
import io.quorate.server.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the samples of the page on the Java client. {@link ExamplesTest} checks that the page shows the lines between
 * the marks, in this order.
 */
@Tag("slow")
class ClientCallsTest {

    private static TestNodes nodes;
    private static List<String> endpoints;
    private static KvClient client;

    @BeforeAll
    static void startNode(@TempDir Path directory) throws IOException {
        nodes = TestNodes.replicated(
                directory, 1, "consensus.engine=raft", "server.admin=local", "kv.fault_injection=true");
        endpoints = List.of(nodes.address(1));
        client = KvClient.create(KvClientConfig.of(endpoints));
    }

    @AfterAll
    static void stopNode() {
        client.close();
        nodes.close();
    }

    @BeforeEach
    void writeUsers() {
        client.now().deleteRange("default", Bytes.EMPTY, Optional.empty());
        for (String name : List.of("user-alice", "user-bob", "user-carol")) {
            client.now().put("default", Bytes.utf8(name), Bytes.utf8("100"));
        }
    }

    private static Optional<String> stored(String key) {
        return client.now()
                .get("default", Bytes.utf8(key), ReadMode.LINEARIZABLE)
                .map(Bytes::toUtf8);
    }

    @Test
    void keysAreWrittenReadAndDeleted() {
        // begin docs/server/JAVA_CLIENT.md
        Bytes key = Bytes.utf8("colour");
        long first = client.put("default", key, Bytes.utf8("red")).join();
        client.put("default", key, Bytes.utf8("blue")).join();

        Optional<Bytes> blue = client.get("default", key, ReadMode.LINEARIZABLE).join();
        Optional<Bytes> red = client.get("default", key, OptionalLong.of(first), ReadMode.LINEARIZABLE)
                .join();
        ReadMode stale = new ReadMode.Stale(Duration.ofSeconds(5));
        Optional<Bytes> recent = client.get("default", key, stale).join();

        client.delete("default", key).join();
        // end
        assertThat(blue).contains(Bytes.utf8("blue")).isEqualTo(recent);
        assertThat(red).contains(Bytes.utf8("red"));
        assertThat(stored("colour")).isEmpty();
    }

    @Test
    void aKeyHasATimeToLive() {
        // begin docs/server/JAVA_CLIENT.md
        Bytes key = Bytes.utf8("login-7");
        client.put("default", key, Bytes.utf8("alice"), Duration.ofMinutes(30)).join();
        Optional<Duration> left =
                client.timeToLive("default", key, ReadMode.LINEARIZABLE).join();
        // end
        assertThat(left.orElseThrow()).isPositive().isLessThan(Duration.ofMinutes(31));
    }

    @Test
    void columnFamiliesAreCreatedAndDropped() {
        // begin docs/server/JAVA_CLIENT.md
        client.write(new KvOperation.CreateColumnFamily("orders")).join();
        List<String> names = client.columnFamilies(ReadMode.LINEARIZABLE).join();
        client.write(new KvOperation.DropColumnFamily("orders")).join();
        // end
        assertThat(names).containsExactly("default", "orders");
        assertThat(client.now().columnFamilies(ReadMode.LINEARIZABLE)).containsExactly("default");
    }

    @Test
    void rangesAreReadAndDeleted() {
        // begin docs/server/JAVA_CLIENT.md
        Bytes prefix = Bytes.utf8("user-");
        RangeQuery firstTwo = RangeQuery.prefix("default", prefix, 2);
        RangeResult users = client.range(firstTwo, ReadMode.LINEARIZABLE).join();
        RangeResult keys =
                client.listKeys("default", prefix, 100, ReadMode.LINEARIZABLE).join();

        client.deleteRange("default", prefix, RangeQuery.afterPrefix(prefix)).join();
        // end
        assertThat(users.entries()).hasSize(2);
        assertThat(users.hasMore()).isTrue();
        assertThat(keys.entries()).hasSize(3);
        assertThat(stored("user-bob")).isEmpty();
    }

    @Test
    void aScanReadsAllEntries() {
        // begin docs/server/JAVA_CLIENT.md
        RangeQuery all = RangeQuery.prefix("default", Bytes.utf8("user-"), Integer.MAX_VALUE);
        Map<Bytes, Bytes> users = new HashMap<>();
        try (KvScan scan = client.scan(all, ReadMode.LINEARIZABLE)) {
            for (KvEntry entry : scan) {
                users.put(entry.key(), entry.value());
            }
        }
        // end
        assertThat(users).hasSize(3);
    }

    @Test
    void aTransactionMovesAnAmount() {
        // begin docs/server/JAVA_CLIENT.md
        Bytes alice = Bytes.utf8("user-alice");
        Bytes bob = Bytes.utf8("user-bob");
        Committed<Long> done = client.runNow(transaction -> {
            Bytes from = transaction.get("default", alice).join().orElseThrow();
            Bytes to = transaction.get("default", bob).join().orElseThrow();
            long left = Long.parseLong(from.toUtf8()) - 10;
            long sum = Long.parseLong(to.toUtf8()) + 10;
            transaction.put("default", alice, Bytes.utf8(Long.toString(left)));
            transaction.put("default", bob, Bytes.utf8(Long.toString(sum)));
            return left;
        });
        // end
        assertThat(done.result()).isEqualTo(90);
        assertThat(stored("user-bob")).contains("110");
    }

    @Test
    void aTransactionRunsWithoutBlocking() {
        // begin docs/server/JAVA_CLIENT.md
        Bytes owner = Bytes.utf8("owner");
        Function<KvTransaction, CompletableFuture<Boolean>> claimIfFree = transaction -> {
            CompletableFuture<Optional<Bytes>> read = transaction.get("default", owner);
            return read.thenApply(present -> {
                if (present.isEmpty()) {
                    transaction.put("default", owner, Bytes.utf8("me"));
                }
                return present.isEmpty();
            });
        };
        Committed<Boolean> claimed = client.run(claimIfFree).join();
        // end
        assertThat(claimed.result()).isTrue();
        assertThat(stored("owner")).contains("me");
    }

    @Test
    void aTransactionAppendsUnderAVersionstamp() {
        // begin docs/server/JAVA_CLIENT.md
        KvTransaction transaction = client.transaction();
        Bytes template = Bytes.utf8("event-0123456789"); // the last 10 bytes are replaced
        transaction.putStampedKey("default", template, Bytes.utf8("signed up"));
        long version = transaction.commit().join();
        Bytes key = transaction.done("", version).generatedKeys().get(0);
        // end
        assertThat(client.now().get("default", key, ReadMode.LINEARIZABLE)).contains(Bytes.utf8("signed up"));
    }

    @Test
    void aTransactionIsAssembledByHand() {
        // begin docs/server/JAVA_CLIENT.md
        Bytes key = Bytes.utf8("user-carol");
        long seen = client.readVersion(ReadMode.LINEARIZABLE).join();
        Transaction ifUnchanged = new Transaction(
                OptionalLong.of(seen),
                List.of(KeyRange.point("default", key)),
                List.of(),
                List.of(new Mutation.Delete("default", key)));
        client.commit(ifUnchanged).join();
        // end
        assertThat(stored("user-carol")).isEmpty();
    }

    @Test
    void aSessionWrites() {
        // begin docs/server/JAVA_CLIENT.md
        try (KvSession session = client.session()) {
            session.put("default", Bytes.utf8("order-1"), Bytes.utf8("paid")).join();
            session.delete("default", Bytes.utf8("basket-1")).join();
        }
        // end
        assertThat(stored("order-1")).contains("paid");
    }

    @Test
    void aRepeatedCommandGetsItsFirstOutcome() {
        // begin docs/server/JAVA_CLIENT.md
        long session = client.execute(new KvCommand.OpenSession(60_000), Optional.empty())
                .join();
        Optional<SessionCall> number = Optional.of(new SessionCall(session, 1, 0));
        KvCommand.Action put = new KvCommand.Write(new KvOperation.Put("default", Bytes.utf8("a"), Bytes.EMPTY));
        long version = client.execute(put, number).join();
        long sameVersion = client.execute(put, number).join();
        // end
        assertThat(sameVersion).isEqualTo(version);
    }

    @Test
    void aWatchDeliversAChange() throws InterruptedException {
        // begin docs/server/JAVA_CLIENT.md
        List<KvChange> changes = new ArrayList<>();
        try (KvWatch watch = client.watch("default", Bytes.utf8("user-")).join()) {
            client.put("default", Bytes.utf8("user-dave"), Bytes.utf8("100")).join();
            changes.add(watch.next());
        }
        // end
        assertThat(changes).extracting(KvChange::key).containsExactly(Bytes.utf8("user-dave"));
    }

    @Test
    void aProgramIsCalledAndQueried() {
        client.now().put("default", Bytes.utf8("login-7"), Bytes.EMPTY, Duration.ofHours(1));
        // begin docs/server/JAVA_CLIENT.md
        ProgramCall call = ProgramCall.of("ttl", "left", "default", "login-7");
        Bytes throughTheLog = client.call(call).join();
        Bytes atOneNode = client.query(call, ReadMode.LINEARIZABLE).join();
        // end
        assertThat(throughTheLog).isNotEqualTo(Bytes.EMPTY);
        assertThat(atOneNode).isNotEqualTo(Bytes.EMPTY);
    }

    @Test
    void aRefusalHasACode() {
        // begin docs/server/JAVA_CLIENT.md
        String outcome;
        try {
            client.now().put("no-such-family", Bytes.utf8("a"), Bytes.utf8("1"));
            outcome = "written";
        } catch (KvClientException refused) {
            outcome = "not written: " + refused.code();
        } catch (OutcomeUnknownException unknown) {
            outcome = "perhaps written";
        }
        // end
        assertThat(outcome).isEqualTo("not written: INVALID_CF");
    }

    @Test
    void aConfigSetsTimeoutAndRetries() {
        // begin docs/server/JAVA_CLIENT.md
        Backoff backoff = Backoff.exponential(Duration.ofMillis(50), Duration.ofSeconds(1));
        RetryPolicy fiveAttempts = RetryPolicy.DEFAULT.with(RetryPolicy.Operation.CALL, backoff.withAttemptsMax(5));
        KvClientConfig config =
                new KvClientConfig(endpoints, Duration.ofSeconds(30), true).withRetryPolicy(fiveAttempts);
        // end
        try (KvClient other = KvClient.create(config)) {
            assertThat(other.now().columnFamilies(ReadMode.LINEARIZABLE)).contains("default");
        }
    }

    @Test
    void aNodeDescribesItself() {
        // begin docs/server/JAVA_CLIENT.md
        String health = client.clusterHealth().join().getHealth();
        int leader = client.status(false).join().getLeader();
        KvStatistics statistics = client.statistics().join();
        Bytes echo = client.ping(Bytes.utf8("hello")).join();
        // end
        assertThat(health).isIn("healthy", "degraded");
        assertThat(leader).isEqualTo(1);
        assertThat(statistics.version()).isPositive();
        assertThat(echo).isEqualTo(Bytes.utf8("hello"));
    }

    @Test
    void aFaultIsInjectedAndCleared() {
        // begin docs/server/JAVA_CLIENT.md
        Duration minute = Duration.ofMinutes(1);
        client.setFault(new Fault(Fault.Kind.CONFLICT, Optional.empty(), 0.5, minute))
                .join();
        // Half of the commits now conflict. A probability of 0 ends that.
        client.setFault(new Fault(Fault.Kind.CONFLICT, Optional.empty(), 0, minute))
                .join();
        // end
        client.now().commit(Transaction.blind(new Mutation.Delete("default", Bytes.utf8("user-bob"))));
        assertThat(stored("user-bob")).isEmpty();
    }

    @Test
    void anOperatorListsTheMembers() {
        // begin docs/server/JAVA_CLIENT.md
        List<Member> members;
        try (KvAdmin admin = KvAdmin.create(KvClientConfig.of(endpoints))) {
            members = admin.members().membership().members();
            admin.snapshotAt(endpoints.get(0));
        }
        // end
        assertThat(members).extracting(Member::id).containsExactly(NodeId.of(1));
    }
}
