package io.quorate.server.node;

import static io.quorate.server.node.TestNodes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.ReadMode;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.program.KvProgram;
import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.program.ProgramTable;
import io.quorate.kv.program.Work;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.WriteRequest;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs and time to live, from clients to real nodes. */
@Tag("slow")
class ProgramsTest {

    private static final Bytes KEY = Bytes.utf8("key");
    private static final ProgramCall COUNT = ProgramCall.of("count");

    @TempDir
    Path directory = Path.of("");

    /**
     * Counts its calls. With an argument, the reply is padded with as many spaces; a second one makes it do too much
     * work.
     */
    public static final class Count implements KvProgram {
        @Override
        public String name() {
            return "count";
        }

        @Override
        public Bytes run(ProgramContext context, List<Bytes> arguments) {
            ProgramTable calls = context.table("calls");
            calls.put(Bytes.utf8("at " + context.version()), Bytes.EMPTY);
            context.work().charge(arguments.size() == 2 ? Work.CALL_STEPS_MAX : 0);
            int padding =
                    arguments.isEmpty() ? 0 : Integer.parseInt(arguments.get(0).toUtf8());
            return Bytes.utf8(calls.size() + " ".repeat(padding));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void aKeyExpiresWithoutAnyOtherCall(String protocol) throws Exception {
        try (TestNodes nodes = TestNodes.standalone(directory, "memory");
                KvClient client = KvClient.create(
                        TestNodes.patient(List.of(nodes.address(1, protocol))).over(protocol))) {
            client.now().put("default", KEY, KEY, Duration.ofHours(1));
            assertThat(client.now()
                            .timeToLive("default", KEY, ReadMode.LINEARIZABLE)
                            .orElseThrow())
                    .isBetween(Duration.ofMinutes(58), Duration.ofHours(1));

            long version = client.now().put("default", KEY, KEY, Duration.ofMillis(30));

            await(() -> client.statistics().join().version() > version);
            assertThat(client.now().get("default", KEY, ReadMode.LINEARIZABLE)).isEmpty();
            assertThat(client.now().get("default", KEY, OptionalLong.of(version), ReadMode.LINEARIZABLE))
                    .contains(KEY);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void callsWithLargeRepliesRunOnceWithoutASession(String protocol) throws Exception {
        WriteRequest.Builder call = WriteRequest.newBuilder();
        call.getProgramCallBuilder().setProgram("count").addArguments(ByteString.copyFromUtf8("1100000"));
        WriteRequest.Builder put = WriteRequest.newBuilder();
        put.getExpiringPutBuilder()
                .setColumnFamily("default")
                .setKey(ByteString.copyFromUtf8("key"))
                .setTtlMillis(9);
        long timeout = TimeUnit.SECONDS.toNanos(30);
        try (TestNodes nodes = withProgram(directory, () -> TestNodes.standalone(directory, "memory"))) {
            KvConnection node =
                    KvProtocol.all().named(protocol).connectionTo(nodes.address(1, protocol), KvSecurity.NONE);
            for (int count = 1; count <= 20; count++) {
                assertThat(node.call(KvMethod.WRITE, call.build(), timeout)
                                .join()
                                .getReply()
                                .toStringUtf8()
                                .strip())
                        .isEqualTo(Integer.toString(count));
            }
            assertThat(node.call(KvMethod.WRITE, put.build(), timeout).join().getVersion())
                    .isEqualTo(21);
            node.close();
        }
    }

    @Test
    void aMemberWithoutTheProgramIsNamedAndWaitsAndGoesOn() throws Exception {
        try (TestNodes nodes = withProgram(
                        directory,
                        () -> TestNodes.replicated(
                                directory, 3, "consensus.engine=raft", "consensus.storage=wal", "server.admin=local"));
                KvClient client = KvClient.create(
                        TestNodes.patient(List.of(nodes.address(1), nodes.address(2), nodes.address(3))))) {
            assertThat(client.now().call(COUNT).toUtf8()).isEqualTo("1");
            int lacking = nodes.awaitLeader();
            nodes.stop(lacking);
            assertThat(client.now().call(COUNT).toUtf8()).isEqualTo("2");

            nodes.start(lacking);
            await(() -> status(nodes, lacking).getHealth().equals("waiting"));
            assertThat(status(nodes, lacking).getExplanation()).startsWith("waits for program 'count'");
            // The program refuses this call, until the leader knows that it must not propose it.
            await(() -> errorOf(client, ProgramCall.of("count", "-1"))
                    .startsWith("node " + lacking + " lacks program 'count'"));
            assertThat(nodes.node(lacking).stopped().toCompletableFuture()).isNotDone();

            nodes.stop(lacking);
            withProgram(directory, () -> nodes.start(lacking));
            await(() -> errorOf(client, COUNT).isEmpty());
            assertThat(client.now().call(COUNT).toUtf8()).isEqualTo("4");
            await(() -> status(nodes, lacking)
                    .getDigest()
                    .equals(status(nodes, lacking % 3 + 1).getDigest()));
            assertThatThrownBy(() -> addStoppedNode(nodes)).hasMessageContaining("start it first");
            assertThat(errorOf(client, ProgramCall.of("cuont"))).startsWith("there is no program 'cuont', only count");
        }
    }

    @Test
    void theWorkOfACallIsLimitedUnlessADowngradeIsAllowed() throws Exception {
        ProgramCall heavy = ProgramCall.of("count", "0", "heavy");
        try (TestNodes nodes =
                        withProgram(directory, () -> TestNodes.replicated(directory, 1, "kv.allow_downgrade=true"));
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            assertThat(errorOf(client, heavy)).isEmpty();
        }
        try (TestNodes nodes = withProgram(
                        directory,
                        () -> TestNodes.standalone(Files.createDirectory(directory.resolve("limited")), "memory"));
                KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(1))))) {
            assertThat(errorOf(client, heavy)).startsWith("the call needs too much work");
            assertThat(errorOf(client, ProgramCall.of("limited-call")))
                    .startsWith("there is no program 'limited-call', only count, ttl;");
        }
    }

    @Test
    void aRefusalAfterALostReplyIsDefinite() throws Exception {
        try (TestNodes nodes = withProgram(directory, () -> TestNodes.standalone(directory, "memory"));
                LosingRelay relay = new LosingRelay(nodes.address(1), WriteRequest::hasProgramCall);
                KvClient client = KvClient.create(TestNodes.patient(List.of(relay.address(), nodes.address(1))))) {
            CompletableFuture<?> call = client.call(ProgramCall.of("count", "0", "heavy"));
            await(relay.lost::isDone);
            relay.die();

            assertThatThrownBy(call::join)
                    .cause()
                    .isInstanceOf(KvClientException.class)
                    .hasMessageStartingWith("the call needs too much work");
        }
    }

    private static void addStoppedNode(TestNodes nodes) throws IOException {
        try (KvAdmin admin =
                KvAdmin.create(TestNodes.patient(List.of(nodes.address(1), nodes.address(2), nodes.address(3))))) {
            admin.add(
                    new Member(NodeId.of(4), "fourth", "localhost:" + TestNodes.freePort(), Member.Role.LEARNER),
                    OptionalLong.empty());
        }
    }

    private static String errorOf(KvClient client, ProgramCall call) {
        try {
            client.now().call(call);
            return "";
        } catch (KvClientException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static StatusReply status(TestNodes nodes, int id) {
        try (KvClient client = KvClient.create(TestNodes.patient(List.of(nodes.address(id))))) {
            return client.status(true).join();
        }
    }

    /** Starts nodes whose class path names {@link Count}. */
    static <T> T withProgram(Path directory, Callable<T> start) throws Exception {
        return withProgram(directory, Count.class, start);
    }

    static <T> T withProgram(Path directory, Class<? extends KvProgram> program, Callable<T> start) throws Exception {
        Path plugin = directory.resolve("plugin");
        Path services = Files.createDirectories(plugin.resolve("META-INF/services"));
        Files.writeString(services.resolve(KvProgram.class.getName()), program.getName());
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {plugin.toUri().toURL()}, usual)) {
            Thread.currentThread().setContextClassLoader(loader);
            return start.call();
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }
}
