package io.quorate.runtime.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Election;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.HostPort;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.Setting;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The choices of a replica are checked before any of its parts is created. */
class ReplicaChoicesTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final List<Member> MEMBERS = Member.voters("a:1", "b:2", "c:3");

    /** An engine's provider. */
    public static class Engines implements EngineProvider {
        @Override
        public String name() {
            return "noted";
        }

        @Override
        public String description() {
            return "is never created";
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
            throw new AssertionError("the engine is created");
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
    public static class Transports implements TransportProvider {
        @Override
        public String name() {
            return "wire";
        }

        @Override
        public String description() {
            return "is never created";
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
            throw new AssertionError("the transport is created");
        }
    }

    /** The provider of a transport within one process. */
    public static final class LocalTransports extends Transports {
        @Override
        public String name() {
            return "local";
        }

        @Override
        public boolean crossesProcesses() {
            return false;
        }

        @Override
        public Optional<String> addressProblem(String address) {
            return Optional.of("the local transport was chosen");
        }
    }

    @TempDir
    Path folder;

    private ClassLoader usual;

    @BeforeEach
    void provide() throws IOException {
        usual = Thread.currentThread().getContextClassLoader();
        provide(Engines.class);
    }

    private void provide(Class<?>... engines) throws IOException {
        Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        List<String> names = List.of(engines).stream().map(Class::getName).toList();
        Files.write(services.resolve(EngineProvider.class.getName()), names);
        Files.writeString(services.resolve(TransportProvider.class.getName()), Transports.class.getName());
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
        return Replica.builder(ONE, MEMBERS, folder.resolve("data"), Election.emptyStateMachine());
    }

    @Test
    void mistakesAreNamedBeforeAnythingIsOpened() throws IOException {
        assertThatThrownBy(replica().engine("nosuch")::start)
                .hasMessageContaining("unknown engine 'nosuch'; on the class path: noted");
        assertThatThrownBy(replica().engine("noted", Map.of("rounds", "many"))::start)
                .hasMessageContaining("'rounds'");
        List<Member> without = Member.voters("a:1", "b");
        assertThatThrownBy(Replica.builder(ONE, without, folder, Election.emptyStateMachine())::start)
                .hasMessageContaining("the address of node 2: 'b'");
        assertThatThrownBy(Replica.builder(NodeId.of(4), MEMBERS, folder, Election.emptyStateMachine())::start)
                .hasMessageContaining("node 4 is not among the members");
        provide(Engines.class, OtherEngines.class);
        assertThatThrownBy(replica()::start)
                .hasMessageContaining("choose one of the engines")
                .hasMessageContaining("noted, other");
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void aTransportForTestsLeavesTheApplicationsOwnAsTheDefault() throws IOException {
        Files.write(
                folder.resolve("META-INF/services").resolve(TransportProvider.class.getName()),
                List.of(LocalTransports.class.getName(), Transports.class.getName()));

        assertThatThrownBy(Replica.builder(ONE, Member.voters("a:1", "b"), folder, Election.emptyStateMachine())::start)
                .hasMessageContaining("the address of node 2: 'b'");
    }
}
