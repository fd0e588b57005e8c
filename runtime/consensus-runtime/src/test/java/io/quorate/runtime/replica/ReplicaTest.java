package io.quorate.runtime.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.TransportProvider;
import io.quorate.api.TransportContext;
import io.quorate.api.Transport;
import io.quorate.api.StorageProvider;
import io.quorate.api.StorageContext;
import io.quorate.api.Storage;
import io.quorate.api.StateMachine;
import io.quorate.api.Setting;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.Replica;
import io.quorate.api.ReadResult;
import io.quorate.api.ReadMode;
import io.quorate.api.NodeId;
import io.quorate.api.Member;
import io.quorate.api.HostPort;
import io.quorate.api.EngineStatus;
import io.quorate.api.EngineProvider;
import io.quorate.api.EngineContext;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Capability;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica of parts that note what is done with them, and fail where a test says so. */
class ReplicaTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final List<Member> MEMBERS = Member.voters("a:1", "b:2", "c:3");
    private static final List<String> DONE = new ArrayList<>();
    private static String failing = "";
    private static EngineStatus.Health health = EngineStatus.Health.RUNNING;
    private static Optional<NodeId> leader = Optional.of(ONE);
    private static boolean leaseHolds = true;

    private static void does(String action) {
        DONE.add(action);
        if (action.equals(failing)) {
            throw new ConsensusError.Invalid(action + " fails").asException();
        }
    }

    /** A part of which only what is in {@code answers} can be asked. */
    private static <T> T part(Class<T> type, Map<String, Object> answers) {
        String name = type.getSimpleName();
        Object proxy =
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (self, method, arguments) -> {
                            if (answers.containsKey(method.getName())) {
                                return answers.get(method.getName());
                            }
                            boolean reads = method.getName().equals("read");
                            does(name + " " + method.getName() + (reads ? arguments[0] : ""));
                            return reads ? permission() : null;
                        });
        return type.cast(proxy);
    }

    private static CompletableFuture<ReadResult> permission() {
        boolean holds = leaseHolds;
        leaseHolds = true;
        return CompletableFuture.completedFuture(new ReadResult.Ready(1, () -> holds));
    }

    /** An engine's provider. */
    public static class Engines implements EngineProvider {
        @Override
        public String name() {
            return "noted";
        }

        @Override
        public String description() {
            return "notes what is done with it";
        }

        @Override
        public List<Setting> settings() {
            return List.of(Setting.number("rounds", 1, 1, 9, "How many rounds it takes."));
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of();
        }

        @Override
        public int protocolVersion() {
            return 1;
        }

        @Override
        public ConsensusEngine create(EngineContext context) {
            does("engine of " + context.settings().text("rounds"));
            EngineStatus status =
                    new EngineStatus(
                            ONE,
                            "noted",
                            health,
                            "",
                            false,
                            leader,
                            1,
                            1,
                            1,
                            0,
                            context.initialMembers(),
                            List.of(),
                            Optional.<ConsensusError>of(
                                            new ConsensusError.Corrupt("log", 7, "torn"))
                                    .filter(e -> health == EngineStatus.Health.FAILED));
            return part(
                    ConsensusEngine.class,
                    Map.of(
                            "status",
                            status,
                            "explain",
                            "waits for votes",
                            "handOver",
                            CompletableFuture.completedFuture(false)));
        }
    }

    /** A second engine's provider. */
    public static final class OtherEngines extends Engines {
        @Override
        public String name() {
            return "other";
        }
    }

    /** A transport's provider. */
    public static final class Transports implements TransportProvider {
        @Override
        public String name() {
            return "wire";
        }

        @Override
        public String description() {
            return "notes what is done with it";
        }

        @Override
        public boolean crossesProcesses() {
            return true;
        }

        @Override
        public Optional<String> addressProblem(String address) {
            return HostPort.problem(address);
        }

        @Override
        public Transport create(TransportContext context) {
            does("transport at " + context.listenAddress());
            return part(Transport.class, Map.of());
        }
    }

    /** A storage's provider. */
    public static final class Storages implements StorageProvider {
        @Override
        public String name() {
            return "wal";
        }

        @Override
        public String description() {
            return "notes what is done with it";
        }

        @Override
        public boolean survivesProcess() {
            return true;
        }

        @Override
        public Storage open(StorageContext context) {
            does("storage of " + context.engine());
            return part(Storage.class, Map.of("incarnation", new UUID(1, 1)));
        }

        @Override
        public void destroy(StorageContext context) {}
    }

    @TempDir Path folder;
    private ClassLoader usual;

    @BeforeEach
    void provide() throws IOException {
        usual = Thread.currentThread().getContextClassLoader();
        provide(Engines.class);
        DONE.clear();
        failing = "";
        health = EngineStatus.Health.RUNNING;
        leader = Optional.of(ONE);
        leaseHolds = true;
    }

    private void provide(Class<?>... engines) throws IOException {
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        List<String> names = List.of(engines).stream().map(Class::getName).toList();
        Files.write(services.resolve(EngineProvider.class.getName()), names);
        Files.writeString(
                services.resolve(TransportProvider.class.getName()), Transports.class.getName());
        Files.writeString(
                services.resolve(StorageProvider.class.getName()), Storages.class.getName());
        Thread.currentThread().setContextClassLoader(new OnlyThese(folder, usual));
    }

    /** Finds the providers that are named in a folder, and no others. */
    private static final class OnlyThese extends URLClassLoader {

        OnlyThese(Path folder, ClassLoader parent) throws IOException {
            super(new URL[] {folder.toUri().toURL()}, parent);
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            return findResources(name);
        }
    }

    @AfterEach
    void provideNothing() throws IOException {
        ((URLClassLoader) Thread.currentThread().getContextClassLoader()).close();
        Thread.currentThread().setContextClassLoader(usual);
    }

    private ReplicaBuilder replica() {
        return Replica.builder(ONE, MEMBERS, folder, part(StateMachine.class, Map.of()));
    }

    @Test
    void partsStartInOrderAndCloseInTheOther() {
        Replica replica = replica().engine("noted", Map.of("rounds", "3")).start();
        assertThat(DONE)
                .containsExactly(
                        "storage of noted",
                        "transport at a:1",
                        "engine of 3",
                        "ConsensusEngine start",
                        "Transport start");
        DONE.clear();
        replica.close();
        replica.close();
        assertThat(DONE)
                .as("closed once")
                .containsExactly("ConsensusEngine close", "Transport close", "Storage close");
    }

    @ParameterizedTest
    @CsvSource({
        "transport at a:1,Storage close",
        "engine of 1,Transport close;Storage close",
        "ConsensusEngine start,ConsensusEngine close;Transport close;Storage close",
        "Transport start,ConsensusEngine close;Transport close;Storage close"
    })
    void nothingStaysOpenWhenAPartFails(String part, String closed) {
        failing = part;
        assertThatThrownBy(replica()::start).hasMessageContaining(part + " fails");
        assertThat(DONE.subList(DONE.indexOf(part) + 1, DONE.size()))
                .containsExactly(closed.split(";"));
    }

    @Test
    void allIsClosedThoughOnePartFailsToClose() {
        Replica replica = replica().start();
        failing = "ConsensusEngine close";
        assertThatThrownBy(replica::close).hasMessageContaining(failing);
        assertThat(DONE).endsWith("Transport close", "Storage close");
    }

    @Test
    void mistakesAreNamedBeforeAnythingIsOpened() throws IOException {
        assertThatThrownBy(replica().engine("nosuch")::start)
                .hasMessageContaining("unknown engine 'nosuch'; on the class path: noted");
        assertThatThrownBy(replica().engine("noted", Map.of("rounds", "many"))::start)
                .hasMessageContaining("'rounds'");
        List<Member> without = Member.voters("a:1", "b");
        assertThatThrownBy(Replica.builder(ONE, without, folder, null)::start)
                .hasMessageContaining("the address of node 2: 'b'");
        assertThatThrownBy(Replica.builder(NodeId.of(4), MEMBERS, folder, null)::start)
                .hasMessageContaining("node 4 is not among the members");
        provide(Engines.class, OtherEngines.class);
        assertThatThrownBy(replica()::start)
                .hasMessageContaining("choose one of the engines")
                .hasMessageContaining("noted, other");
        assertThat(DONE).isEmpty();
    }

    @Test
    void anAnswerFromALeaseThatHasEndedIsAskedForAgain() {
        try (Replica replica = replica().start()) {
            DONE.clear();
            leaseHolds = false;
            assertThat(replica.read(ReadMode.LEASE, () -> "state").toCompletableFuture().join())
                    .isEqualTo("state");
            assertThat(DONE)
                    .containsExactly(
                            "ConsensusEngine readLease[]", "ConsensusEngine readLinearizable[]");
        }
    }

    @Test
    void theLeaderIsAwaitedAsLongAsThereCanBeOne() throws InterruptedException {
        try (Replica replica = replica().start()) {
            assertThat(replica.awaitLeader(Duration.ZERO)).isEqualTo(ONE);
        }
        leader = Optional.empty();
        try (Replica replica = replica().start()) {
            assertThatThrownBy(() -> replica.awaitLeader(Duration.ofMillis(1)))
                    .hasMessageContaining("timed out")
                    .hasStackTraceContaining("waits for votes");
        }
        health = EngineStatus.Health.FAILED;
        try (Replica replica = replica().start()) {
            assertThatThrownBy(() -> replica.awaitLeader(Duration.ofDays(1)))
                    .hasMessageContaining("torn");
        }
    }
}
