package io.quorate.testkit.engine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineProvider;
import io.quorate.api.Providers;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.host.ReplicaEngine;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The conformance kit fails an engine whose core ignores what the host says of new members. */
class OmittedDutiesTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void theKitFailsACoreThatIgnoresWhereItHasJoined(String engine) {
        EngineTck kit = kitFor(engine, "joinedAt");
        assertThatThrownBy(kit::aReplicaThatHasJoinedStartsNoElectionBeforeItHasCaughtUp)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ProtocolCore.joinedAt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void theKitFailsACoreThatIgnoresInitialData(String engine) {
        EngineTck kit = kitFor(engine, "mayHaveInitialData");
        assertThatThrownBy(kit::aNewMemberGetsTheDataThatTheFoundersBeganWith)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("ProtocolCore.mayHaveInitialData");
    }

    private EngineTck kitFor(String engine, String ignored) {
        EngineProvider sound = Providers.engines().named(engine);
        EngineProvider planted = proxy(
                EngineProvider.class,
                (self, method, arguments) -> method.getName().equals("create")
                        ? create(sound, (EngineContext) arguments[0], ignored)
                        : method.invoke(sound, arguments));
        EngineTck kit = new EngineTck() {
            @Override
            protected EngineWorld world() {
                return new InMemoryWorld(planted, Map.of(), "memory");
            }
        };
        kit.directory = directory;
        return kit;
    }

    private static ConsensusEngine create(EngineProvider sound, EngineContext context, String ignored) {
        try (ReplicaEngine<?> unstarted = (ReplicaEngine<?>) sound.create(context)) {
            return ReplicaEngine.withThreads(ignoring(ignored, unstarted.spec()), context);
        }
    }

    // A proxy has no type arguments.
    @SuppressWarnings("unchecked")
    private static <M> EngineSpec<M> ignoring(String ignored, EngineSpec<M> spec) {
        return new EngineSpec<M>(
                spec.name(),
                spec.capabilities(),
                context -> {
                    ProtocolCore<M> core = spec.cores().create(context);
                    return proxy(
                            ProtocolCore.class,
                            (self, method, arguments) ->
                                    method.getName().equals(ignored) ? null : method.invoke(core, arguments));
                },
                spec.codec(),
                spec.commandOverheadBytesMax(),
                spec.tick());
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }
}
