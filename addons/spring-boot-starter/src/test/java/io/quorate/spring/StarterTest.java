package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.quorate.api.Codec;
import io.quorate.api.Election;
import io.quorate.api.EngineEvent;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.micrometer.ReplicaNodeMetrics;
import io.quorate.process.UnusedPorts;
import io.quorate.runtime.generation.SwitchableEngine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The starter on Spring Boot 3.5; {@code SpringIT} runs it on both versions. */
@Timeout(120)
class StarterTest {

    @TempDir
    Path folder;

    private ApplicationContextRunner withoutState;
    private ApplicationContextRunner application;
    private String address;
    private final ClassLoader loader = new FilteredClassLoader("org.springframework.boot.health");

    @BeforeEach
    void configure() throws IOException {
        address = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        withoutState = new ApplicationContextRunner()
                .withClassLoader(loader)
                .withConfiguration(AutoConfigurations.of(QuorateAutoConfiguration.class))
                .withPropertyValues(
                        "quorate.node=1",
                        "quorate.submit.timeout=1m",
                        "quorate.members=" + address,
                        "quorate.directory=" + folder);
        application = withoutState.withBean(Sum.class);
    }

    @Test
    void aReplicaIsOutOfServiceOnlyWhileItWaitsAtAFailedCommand() {
        application.run(context -> {
            Replica replica = context.getBean(Replica.class);
            add(context, 5);
            String absent = "127.0.0.1:" + UnusedPorts.find(1).get(0);
            replica.admin()
                    .add(new Member(NodeId.of(2), absent, "", Member.Role.LEARNER))
                    .toCompletableFuture()
                    .join();

            replica.submit(Codec.LONG.encode(Sum.FAILING));
            while (replica.admin().failedCommands().pending().isEmpty()) {
                Thread.sleep(10);
            }
            long position =
                    replica.admin().failedCommands().pending().orElseThrow().position();
            assertThat(health(context).getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
            assertThat(health(context).getDetails())
                    .containsEntry("problem", "the replica waits at the failed command at position " + position);

            replica.admin().rejectCommand(position).toCompletableFuture().join();
            while (!health(context).getStatus().equals(Status.UP)) {
                Thread.sleep(10);
            }
            assertThat(health(context).getDetails().toString())
                    .contains("has skipped the command at position " + position);
        });
    }

    @ParameterizedTest
    @CsvSource({"raft,grpc", "paxos,thrift"})
    void aBeanAndPropertiesMakeAReplicaWithHealthAndMetrics(String engine, String transport) {
        application
                .withPropertyValues(
                        "quorate.engine=" + engine.toUpperCase(Locale.ROOT),
                        "quorate.transport=" + transport.toUpperCase(Locale.ROOT) + "\u00A0",
                        "quorate.transports." + transport.toUpperCase(Locale.ROOT) + ".compression=NONE")
                .run(context -> {
                    assertThat(add(context, 5)).isEqualTo(5);
                    while (!health(context).getStatus().equals(Status.UP)) {
                        Thread.sleep(10);
                    }
                    assertThat(health(context).getDetails())
                            .containsEntry("engine", engine)
                            .containsEntry("leader", 1);
                    MeterRegistry registry = new SimpleMeterRegistry();
                    context.getBean(MeterBinder.class).bindTo(registry);
                    assertThat(registry.get("quorate.leading").gauge().value()).isEqualTo(1);
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    nodes=1 | quorate.nodes
                    submit.timout=1s | quorate.submit.timout
                    enabled=flase | quorate.enabled
                    node=2 | quorate.node is '2', which is not a member
                    node=first | quorate.node
                    directory= | quorate.directory is missing
                    directory=data/${pod} | quorate.directory has a placeholder
                    members= | quorate.members is missing
                    members=localhost | quorate.members 'localhost' is not host:port
                    members=1=a:1,b:2 | quorate.members 'b:2' needs its ID
                    members=1=a:1,1=b:2 | quorate.members 1 occurs twice
                    members=0=a:1 | quorate.members is wrong: node id 0
                    learners=b:2 | quorate.learners 'b:2' needs its ID
                    cluster= | quorate.cluster is wrong
                    engine=zab | quorate.engine 'zab' is unknown
                    transport=udp | quorate.transport 'udp' is unknown
                    storage=tape | quorate.storage 'tape' is unknown
                    engines.zab.priority=1 | quorate.engines.zab.priority is no setting
                    engines.raft.priorty=1 | did you mean quorate.engines.raft.priority?
                    engines.raft.proposal-timeout=1s | quorate.engines.raft.proposal-timeout is no setting; there are
                    admin.bind=0.0.0.0 | quorate.admin.bind is no setting; there are admin,
                    transports.inmemory.seed=1 | add the dependency io.quorate:transport-inmemory
                    engines.raft=fast | quorate.engines.raft
                    engines.paxos.priority=high | quorate.engines.paxos.priority must be
                    transports.thrift.tls-certificate=c | name the file in quorate.tls.certificate
                    tls.enabled=true | quorate.tls.trust is tls/ca.crt, which is not there
                    storages.wal.size=1 | quorate.storages.wal.size is no setting
                    admin.users=users.toml | quorate.admin.listen is missing
                    transport-change.to=thrift | quorate.transport-change.step is missing
                    transport-change.stpe=1 | quorate.transport-change.stpe
                    digest-interval=1s | quorate.digest-interval must be at least 5s
                    submit.timeout=0s | quorate.submit.timeout must be
                    """)
    void aWrongPropertyIsNamedAndNothingIsWritten(String property, String message) {
        application
                .withPropertyValues("quorate." + property)
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining(message));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void whatAProfileHasTurnedOffNeedsNoVariables() {
        application
                .withPropertyValues(
                        "quorate.backup.folder=",
                        "quorate.backup.recipients=${UNSET}",
                        "quorate.admin.listen=",
                        "quorate.admin.users=${UNSET}",
                        "quorate.client-port.listen=",
                        "quorate.client-port.users=${UNSET}")
                .run(context -> assertThat(context).hasSingleBean(Replica.class));
    }

    @Test
    void aChangeOfTheTransportOpensASecondPortAndIsAConcern() throws IOException {
        List<Integer> ports = UnusedPorts.find(2).stream().sorted().toList();
        application
                .withPropertyValues(
                        "quorate.members=127.0.0.1:" + ports.get(0),
                        "quorate.transport-change.step=1",
                        "quorate.transport-change.to=thrift",
                        "quorate.transport-change.port-offset=" + (ports.get(1) - ports.get(0)),
                        "quorate.transport-change.settings.connect-timeout=5s")
                .run(context -> {
                    new Socket(InetAddress.getLoopbackAddress(), ports.get(1)).close();
                    assertThat(health(context).getDetails().get("concerns"))
                            .asString()
                            .contains("to thrift without TLS", "step 2 is safe");
                });
    }

    @Test
    void aStateMachineIsNeededUnlessTheStarterIsDisabled() {
        withoutState.run(context -> assertThat(new StartFailureAnalyzer()
                        .analyze(context.getStartupFailure())
                        .getDescription())
                .contains("no bean is a StateMachine"));
        withoutState
                .withPropertyValues("quorate.enabled=false")
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean(Replica.class));
    }

    @Test
    void settingsHaveAnyOfSpringsNotationsAndItsPrecedence() {
        Map<String, Object> variables = Map.of("QUORATE_ENGINES_RAFT_KEPT_ENTRIES", "7", "QUORATE_JAVA_OPTS", "-Xmx1g");
        application
                .withPropertyValues(
                        "quorate.engines.raft.kept-entries=3",
                        "quorate.engines.raft.snapshot_entries=30",
                        "quorate.engines.raft.preVote=false")
                .withInitializer(context -> {
                    context.getEnvironment()
                            .getPropertySources()
                            .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
                })
                .run(context -> assertThat(((SwitchableEngine)
                                        context.getBean(Replica.class).engine())
                                .settings()
                                .toString())
                        .contains("kept_entries=7", "snapshot_entries=30,", "pre_vote=false"));
    }

    @Test
    void membersMayHaveIdsAndAReplicaWithoutLeaderIsOutOfService() throws IOException {
        List<Integer> ports = UnusedPorts.find(2);
        application
                .withPropertyValues(
                        "quorate.node=4",
                        "quorate.members=4=" + address + ",2=127.0.0.1:" + ports.get(0),
                        "quorate.learners=9=127.0.0.1:" + ports.get(1),
                        "quorate.submit.timeout=50ms")
                .run(context -> {
                    assertThat(context.getBean(Replica.class)
                                    .engine()
                                    .status()
                                    .membership()
                                    .members())
                            .extracting(member -> member.id() + " " + member.role())
                            .containsExactlyInAnyOrder("2 VOTER", "4 VOTER", "9 " + Member.Role.LEARNER);
                    assertThat(health(context).getStatus()).isEqualTo(Status.OUT_OF_SERVICE);
                    assertThat(health(context).getDetails()).containsEntry("problem", "the replica knows no leader");
                    assertThat(context.getBean(ReplicaEndpoint.class)
                                    .changeEngine("paxos")
                                    .getStatus())
                            .isEqualTo(409);
                    assertThatThrownBy(() -> add(context, 1)).hasMessageContaining("50 ms");
                });
    }

    @Test
    void theEndpointChangesTheEngineAndARestartNeedsNoOtherProperty() {
        application.withPropertyValues("quorate.engines.paxos.priority=42").run(context -> {
            add(context, 5);
            ReplicaEndpoint endpoint = context.getBean(ReplicaEndpoint.class);
            assertThat(endpoint.changeEngine("zab").getStatus()).isEqualTo(400);
            assertThat(endpoint.changeEngine("paxos").getBody()).containsEntry("engine", "paxos");
            assertThat(((SwitchableEngine) context.getBean(Replica.class).engine())
                            .settings()
                            .number("priority"))
                    .isEqualTo(42);
        });
        application.run(context -> {
            assertThat(add(context, 2)).isEqualTo(7);
            assertThat(context.getBean(ReplicaEndpoint.class).status()).containsEntry("engine", "paxos");
        });
    }

    @Test
    void onePropertyOpensTheAdminPortAndItsSettingsAreChecked() throws IOException {
        int port = UnusedPorts.find(1).get(0);
        ApplicationContextRunner open = application.withPropertyValues("quorate.admin.listen=127.0.0.1:" + port);
        open.run(context -> new Socket(InetAddress.getLoopbackAddress(), port).close());
        open.withPropertyValues("quorate.admin.tls-kye=key.pem")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining(
                                "quorate.admin.tls-kye is no setting; did you mean quorate.admin.tls-key?"));
    }

    @Test
    void aBeanOfOpenTelemetryTracesTheReplicaAndTheClient() throws IOException {
        String port = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        InMemorySpanExporter spans = InMemorySpanExporter.create();
        OpenTelemetry telemetry = OpenTelemetrySdk.builder()
                .setTracerProvider(SdkTracerProvider.builder()
                        .addSpanProcessor(SimpleSpanProcessor.create(spans))
                        .build())
                .build();
        ApplicationContextRunner both = application
                .withConfiguration(AutoConfigurations.of(QuorateClientAutoConfiguration.class))
                .withPropertyValues(
                        "quorate.client-port.listen=" + port,
                        "quorate.client.endpoints=" + port,
                        "quorate.client.timeout=1m");

        both.withBean(OpenTelemetry.class, () -> telemetry).run(context -> {
            MeterRegistry meters = new SimpleMeterRegistry();
            context.getBeansOfType(MeterBinder.class).values().forEach(binder -> binder.bindTo(meters));
            context.getBean(RemoteClient.class)
                    .typed(Codec.LONG, Codec.LONG)
                    .submit(5L)
                    .toCompletableFuture()
                    .join();
            assertThat(spans.getFinishedSpanItems())
                    .extracting(SpanData::getName)
                    .contains("quorate.client.submit", "quorate.port.submit", "quorate.quorum", "quorate.execute");
            assertThat(meters.get("quorate.client.calls")
                            .tags("call", "submit", "outcome", "ok")
                            .timer()
                            .count())
                    .isEqualTo(1);
        });
        both.withClassLoader(new FilteredClassLoader("org.springframework.boot.health", "io.opentelemetry"))
                .run(context -> assertThat(context).hasNotFailed().doesNotHaveBean("quorateTraceBinder"));
    }

    @Test
    void propertiesOpenTheClientPortAndMakeAClientWithoutAReplica() throws IOException {
        String port = "127.0.0.1:" + UnusedPorts.find(1).get(0);
        ApplicationContextRunner client = new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(QuorateAutoConfiguration.class, QuorateClientAutoConfiguration.class))
                .withPropertyValues("quorate.client.endpoints[0]=" + port, "quorate.client.timeout=1m");

        application
                .withPropertyValues("quorate.client-port.listen=" + port, "quorate.client-port.feeds-max=1")
                .run(replica -> client.run(context -> {
                    RemoteGroup<Long, Long> sum =
                            context.getBean(RemoteClient.class).typed(Codec.LONG, Codec.LONG);
                    assertThat(sum.submit(5L).toCompletableFuture().join()).isEqualTo(5);
                    assertThat(context).doesNotHaveBean(Replica.class);
                }));
        client.withClassLoader(new FilteredClassLoader(RemoteClient.class))
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("add the dependency io.quorate:consensus-client"));
        client.withPropertyValues("quorate.client.tls-key=key.pem")
                .run(context -> assertThat(context)
                        .getFailure()
                        .hasStackTraceContaining("needs quorate.client.tls-certificate"));
    }

    @Test
    void theEndpointNamesWhatARequestLacks() {
        application.run(context -> {
            ReplicaEndpoint endpoint = context.getBean(ReplicaEndpoint.class);
            Map.of("grow", "none of the operations", "add", "needs the field 'address'", "remove", "no member votes")
                    .forEach((operation, problem) -> {
                        WebEndpointResponse<Map<String, Object>> answer = endpoint.run(operation, 1, null, null, null);
                        assertThat(answer.getStatus()).isEqualTo(400);
                        assertThat(answer.getBody().get("error")).asString().contains(problem);
                    });
            add(context, 1);
            assertThat(endpoint.run("snapshot", null, null, null, null).getBody())
                    .containsKey("position");
            assertThat(endpoint.run("digest", null, null, null, null).getBody()).containsEntry("equal", true);
            try (InputStream backup =
                    context.getBean(BackupEndpoint.class).backup(null).getBody().getInputStream()) {
                assertThat(backup).asString(StandardCharsets.ISO_8859_1).startsWith("QUORATEB");
            }
        });
    }

    @Test
    void stateMachinesByGroupMakeANodeThatOpensItsGroupsAgain() {
        Map<Integer, Sum> sums = new TreeMap<>();
        ApplicationContextRunner many = withoutState.withBean(
                GroupStateMachines.class, () -> group -> sums.compute(group, (number, old) -> new Sum()));
        many.run(context -> {
            Sum sum = new Sum();
            Replica added = context.getBean(ReplicaNode.class).add(7, Member.voters(address), sum);
            added.typed(sum).submit(5L).toCompletableFuture().join();
        });
        many.run(context -> {
            Replica opened = context.getBean(ReplicaNode.class).replica(7).orElseThrow();
            assertThat(opened.typed(sums.get(7))
                            .submit(2L)
                            .toCompletableFuture()
                            .join())
                    .isEqualTo(7);

            ReplicaNodeEndpoint endpoint = context.getBean(ReplicaNodeEndpoint.class);
            assertThat(endpoint.run(7, "switch-engine", null, null, null, "paxos")
                            .getBody())
                    .containsEntry("engine", "paxos");
            assertThat(endpoint.run(8, "members", null, null, null, null).getStatus())
                    .isEqualTo(404);
            assertThat(health(context).getStatus()).isEqualTo(Status.UP);
            assertThat(context).hasSingleBean(ReplicaNodeMetrics.class).doesNotHaveBean(Replica.class);
        });
    }

    @Test
    void aFailedReplicaIsDownAndTheApplicationBroken() {
        withOwnLoader(() -> application.run(context -> {
            ConfigurableApplicationContext source = context.getSourceApplicationContext();
            CompletableFuture<Object> state = new CompletableFuture<>();
            source.addApplicationListener(event -> {
                if (event instanceof AvailabilityChangeEvent<?> change) {
                    state.complete(
                            List.of(change.getState(), Thread.currentThread().getContextClassLoader()));
                }
            });
            source.publishEvent(
                    new ApplicationReadyEvent(new SpringApplication(), new String[0], source, Duration.ZERO));
            assertThatThrownBy(() -> add(context, Sum.FATAL));
            assertThat(state.get()).isEqualTo(List.of(LivenessState.BROKEN, source.getClassLoader()));
            assertThat(health(context).getStatus()).isEqualTo(Status.DOWN);
        }));
    }

    @Test
    void usersCloseBeforeTheReplicaAndTheStateMachineAfterIt() {
        List<String> closed = new CopyOnWriteArrayList<>();
        application
                .withUserConfiguration(LastWrite.class)
                .withBean(
                        ReplicaCustomizer.class,
                        () -> builder -> builder.listener(event -> {
                            if (event.kind() == EngineEvent.Kind.CLOSED) {
                                closed.add("replica");
                            }
                        }))
                .run(context -> context.getBean(Sum.class).log = closed);
        assertThat(closed).containsExactly("added 3", "replica", "state machine");
    }

    @Test
    void theReplicaStartsWithoutActuatorAndMicrometerAndIsNeverLazy() {
        withoutState
                .withBean(StateMachine.class, Election::emptyStateMachine)
                .withClassLoader(new FilteredClassLoader(
                        "org.springframework.boot.health", "org.springframework.boot.actuate", "io.micrometer"))
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> {
                    assertThat(folder).isNotEmptyDirectory();
                    assertThat(context)
                            .doesNotHaveBean("quorateMetrics")
                            .doesNotHaveBean("quorateHealthIndicator")
                            .doesNotHaveBean(TypedReplica.class);
                });
    }

    @Test
    void theMetadataDescribesEveryProperty() throws IOException {
        List<String> described = new ArrayList<>();
        Path file = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
        for (JsonElement property :
                JsonParser.parseString(Files.readString(file)).getAsJsonObject().getAsJsonArray("properties")) {
            described.add(property.getAsJsonObject().get("name").getAsString());
        }
        assertThat(described).containsExactlyElementsOf(names("quorate.", QuorateProperties.class));
    }

    private static List<String> names(String prefix, Class<?> type) {
        List<String> names = new ArrayList<>();
        for (RecordComponent field : type.getRecordComponents()) {
            String name = prefix + field.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
            names.addAll(field.getType().isRecord() ? names(name + ".", field.getType()) : List.of(name));
        }
        return names;
    }

    /** The runner gives its context a class loader, but not the thread that starts it. */
    private void withOwnLoader(Runnable test) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            test.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static long add(ApplicationContext context, long number) {
        return context.getBean(Replica.class)
                .typed(context.getBean(Sum.class))
                .submit(number)
                .toCompletableFuture()
                .join();
    }

    private static Health health(ApplicationContext context) {
        return context.getBean("quorateHealthIndicator", HealthIndicator.class).health();
    }

    @Configuration(proxyBeanMethods = false)
    static class LastWrite {
        @Bean
        AutoCloseable user(TypedReplica<Long, Long> replica) {
            return () -> replica.submit(3L).toCompletableFuture().join();
        }
    }

    static final class Sum extends TypedStateMachine<Long, Long> {
        /** Stops the replica: this command fails, and so does the load that would undo it. */
        static final long FATAL = -1;

        static final long FAILING = -2;

        volatile List<String> log = new CopyOnWriteArrayList<>();
        private long sum;
        private boolean isBroken;

        Sum() {
            super(Codec.LONG, Codec.LONG);
        }

        @Override
        protected Long execute(Long number) {
            if (number == FATAL || number == FAILING) {
                isBroken = number == FATAL;
                throw new UncheckedIOException(new IOException("planned by the test"));
            }
            log.add("added " + number);
            sum += number;
            return sum;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(sum);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            if (isBroken) {
                throw new IOException("planned by the test");
            }
            sum = in.readLong();
        }

        @Override
        public void close() {
            log.add("state machine");
        }
    }
}
