package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Decision;
import io.quorate.api.Member;
import io.quorate.api.NamedQuery;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TypedGroup;
import io.quorate.api.TypedReplica;
import io.quorate.api.TypedStateMachine;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import io.quorate.process.UnusedPorts;
import io.quorate.store.sqlite.SqliteStore;
import jakarta.validation.constraints.Positive;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.autoconfigure.dao.PersistenceExceptionTranslationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.objenesis.SpringObjenesis;
import org.springframework.stereotype.Repository;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

/** The beans of an application: state machines behind proxies, and services that take a {@link TypedGroup}. */
@Timeout(120)
class BeansTest {

    private static final NamedQuery<Void, Long> SUM = NamedQuery.of("sum", Codec.LONG);

    @TempDir
    Path folder;

    private final List<String> advised = new CopyOnWriteArrayList<>();
    private ApplicationContextRunner bare;
    private ApplicationContextRunner application;
    private String address;
    private String clientPort;

    @BeforeEach
    void configure() throws IOException {
        List<Integer> ports = UnusedPorts.find(2);
        address = "127.0.0.1:" + ports.get(0);
        clientPort = "127.0.0.1:" + ports.get(1);
        bare = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        AopAutoConfiguration.class,
                        PersistenceExceptionTranslationAutoConfiguration.class,
                        QuorateAutoConfiguration.class,
                        QuorateClientAutoConfiguration.class,
                        QuorateRemoteGroupAutoConfiguration.class))
                .withUserConfiguration(Advice.class);
        application = bare.withPropertyValues(
                "quorate.node=1",
                "quorate.transport=thrift",
                "quorate.submit.timeout=1m",
                "quorate.members=" + address,
                "quorate.directory=" + folder.resolve("log"));
    }

    private static <T> T join(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    /** A proxy that notes the calls of one method. */
    private Object watched(Object target, String method, boolean isSubclass) {
        ProxyFactory factory = new ProxyFactory(target);
        factory.setProxyTargetClass(isSubclass);
        NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor((MethodInterceptor) call -> {
            advised.add(call.getMethod().getName());
            return call.proceed();
        });
        advisor.setMappedName(method);
        factory.addAdvisor(advisor);
        return factory.getProxy();
    }

    @ParameterizedTest
    @ValueSource(classes = {Stored.class, Checked.class, WithTransactionalQuery.class, ScopedSingleton.class})
    void proxiedBeanTakesCommands(Class<?> bean) {
        application.withUserConfiguration(bean).withBean(Service.class).run(context -> {
            Sum proxy = context.getBean(Sum.class);
            assertThat(AopUtils.isCglibProxy(proxy)).isTrue();

            assertThat(context.getBean(Service.class).addAndAsk(5)).isEqualTo(5);
            assertThat(join(context.getBean(Replica.class).typed(proxy).submit(2L)))
                    .isEqualTo(7);
        });
    }

    @Test
    void beanBehindAJdkProxyTakesCommands() {
        application
                .withPropertyValues("spring.aop.proxy-target-class=false")
                .withUserConfiguration(StoredWithInterface.class)
                .withBean(Service.class)
                .run(context -> {
                    assertThat(AopUtils.isJdkDynamicProxy(context.getBean(StateMachine.class)))
                            .isTrue();
                    assertThat(context.getBean(Service.class).addAndAsk(5)).isEqualTo(5);
                });
    }

    @Test
    void queriesPassThroughALazyProxyAndItsAdvice() {
        application
                .withBean(Sum.class, () -> (Sum) watched(new Sum(), "sum", true))
                .withBean(LazyUser.class)
                .run(context -> {
                    Sum lazy = context.getBean(LazyUser.class).state;
                    TypedReplica<Long, Long> replica =
                            context.getBean(Replica.class).typed(lazy);
                    join(replica.submit(4L));

                    assertThat(join(replica.read(lazy::sum))).isEqualTo(4);
                    assertThat(advised).containsExactly("sum");
                });
    }

    @Test
    void storeIsQueriedThroughTheProxy() {
        application.withBean(OnDisk.class, folder.resolve("state.db")).run(context -> {
            OnDisk proxy = context.getBean(OnDisk.class);
            assertThat(AopUtils.isCglibProxy(proxy)).isTrue();
            TypedReplica<Long, Long> replica = context.getBean(Replica.class).typed(proxy);

            assertThat(join(replica.submit(3L))).isEqualTo(3);
            boolean isClosed = join(replica.read(() -> proxy.query(Connection::isClosed)));
            assertThat(isClosed).isFalse();
        });
    }

    @Test
    void groupsOfANodeAreAddedAndOpenedAsProxies() {
        ApplicationContextRunner node =
                application.withBean(GroupStateMachines.class, () -> group -> (Sum) watched(new Sum(), "sum", true));
        node.run(context -> {
            Sum proxy = (Sum) context.getBean(GroupStateMachines.class).of(7);
            Replica added = context.getBean(ReplicaNode.class).add(7, Member.voters(address), proxy);
            assertThat(join(added.typed(proxy).submit(5L))).isEqualTo(5);
        });
        node.run(context -> {
            Replica opened = context.getBean(ReplicaNode.class).replica(7).orElseThrow();
            Sum proxy = (Sum) context.getBean(GroupStateMachines.class).of(7);
            assertThat(proxy.decodeResult(join(opened.submit(proxy.encodeCommand(1L)))))
                    .isEqualTo(6);
            assertThat(context.getBean(Replicas.class).health().details())
                    .containsEntry("transport", "thrift")
                    .containsEntry("transportTls", false);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void adviceOnApplyRunsIfTheProxyCanForwardEveryCallAndIsRefusedOtherwise(boolean isSubclass) {
        StateMachine untyped = (StateMachine) watched(new Untyped(), "apply", isSubclass);
        StateMachine typed = (StateMachine) watched(new Sum(), "apply", isSubclass);

        new SpringProxies().resolve(untyped).apply(List.of());

        assertThat(advised).containsExactly("apply");
        assertThatThrownBy(() -> new SpringProxies().resolve(typed)).hasMessageContaining("advice on its method apply");
    }

    @ParameterizedTest
    @ValueSource(classes = {WithTransactionalCommand.class, AllTransactional.class, WithConstraint.class})
    void adviceThatWouldNeverRunIsRefused(Class<?> bean) {
        application
                .withUserConfiguration(bean)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll(
                                "proxy of the state machine " + bean.getName(), "advice on its method "));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void finalMethodThatWouldReadTheProxysOwnFieldsIsRefused() {
        application
                .withUserConfiguration(InheritsFinalQuery.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll(InheritsFinalQuery.class.getName(), "final method twice"));
    }

    @Test
    void finalMethodsThatNoCallOfASubclassProxyReachesAreAccepted() {
        Sum withInterfaces = new WithFinalQuery();
        Sum withFinalCommand = new WithFinalCommand();

        assertThat(new SpringProxies().resolve((StateMachine) watched(withInterfaces, "sum", false)))
                .isSameAs(withInterfaces);
        assertThat(new SpringProxies().resolve((StateMachine) watched(withFinalCommand, "sum", true)))
                .isSameAs(withFinalCommand);
    }

    @Test
    void proxyOfManyObjectsIsRefused() {
        application
                .withUserConfiguration(Prototype.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll(Prototype.class.getName(), "make the bean a singleton"));
    }

    @Test
    void unknownProxyWithoutAConstructorIsRefused() {
        Sum hollow = new SpringObjenesis().newInstance(Sum.class);
        List<Member> members = Member.voters(address);

        assertThatThrownBy(() -> Replica.builder(members.getFirst().id(), members, folder, hollow))
                .hasMessageContainingAll(Sum.class.getName(), "proxy whose constructor has not run");
    }

    @Test
    void sameServiceRunsInAClientWithTheCodecsOfTheBeanOrWithItsOwn() {
        ApplicationContextRunner client = bare.withBean(Service.class)
                .withPropertyValues("quorate.client.endpoints=" + clientPort, "quorate.client.timeout=1m");
        application
                .withPropertyValues("quorate.client-port.listen=" + clientPort)
                .withBean(Sum.class)
                .run(server -> {
                    client.withUserConfiguration(Stored.class).run(context -> {
                        assertThat(context).doesNotHaveBean(Replica.class).doesNotHaveBean(KeepAlive.class);
                        assertThat(context.getBean(Service.class).addAndAsk(5)).isEqualTo(5);
                    });
                    client.withUserConfiguration(OwnCodecs.class)
                            .run(context -> assertThat(
                                            context.getBean(Service.class).addAndAsk(1))
                                    .isEqualTo(6));
                });
    }

    @Test
    void jvmIsKeptAliveUntilTheContextCloses() throws InterruptedException {
        List<Thread> others = keepers();
        List<Thread> own = new CopyOnWriteArrayList<>();
        application.withBean(Sum.class).run(context -> {
            own.addAll(keepers());
            own.removeAll(others);
            assertThat(own).singleElement().matches(thread -> !thread.isDaemon());
        });
        own.getFirst().join();

        application
                .withBean(Sum.class)
                .withPropertyValues("spring.main.keep-alive=false")
                .run(context -> assertThat(context).doesNotHaveBean(KeepAlive.class));
    }

    private static List<Thread> keepers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("quorate-keep-alive"))
                .toList();
    }

    @Test
    void healthShowsAnEngineThatDoesNotRunAndStaysUp() {
        application.withBean(Sum.class).withBean(Service.class).run(context -> {
            context.getBean(Service.class).addAndAsk(1);
            assertThat(context.getBean(Replicas.class).health().details()).doesNotContainKey("engineAdvice");
        });
        application
                .withBean(Sum.class)
                .withPropertyValues("quorate.engine=paxos")
                .run(context -> {
                    Replicas replicas = context.getBean(Replicas.class);
                    while (!replicas.health().status().equals("UP")) {
                        Thread.sleep(10);
                    }
                    assertThat(replicas.health().details())
                            .containsEntry("engine", "raft")
                            .containsEntry("configuredEngine", "paxos")
                            .containsKey("engineAdvice")
                            .containsEntry("transport", "thrift")
                            .containsEntry("transportTls", false);
                });
    }

    @Test
    void groupOfANodeMayHaveAnotherEngineThanTheDefault() {
        application.withBean(GroupStateMachines.class, () -> group -> new Sum()).run(context -> {
            Replica added =
                    context.getBean(ReplicaNode.class).add(7, Member.voters(address), new Sum(), "paxos", Map.of());

            assertThat(ReplicaJson.details(added))
                    .containsEntry("configuredEngine", "paxos")
                    .doesNotContainKey("engineAdvice");
        });
    }

    @Configuration(proxyBeanMethods = false)
    @EnableTransactionManagement(proxyTargetClass = true)
    static class Advice {
        @Bean
        static MethodValidationPostProcessor validation() {
            MethodValidationPostProcessor validation = new MethodValidationPostProcessor();
            validation.setProxyTargetClass(true);
            return validation;
        }
    }

    record Service(TypedGroup<Long, Long> group) {
        long addAndAsk(long number) {
            join(group.submit(number));
            return join(group.query(SUM));
        }
    }

    static final class LazyUser {
        final Sum state;

        LazyUser(@Lazy Sum state) {
            this.state = state;
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class OwnCodecs {
        @Bean
        RemoteGroup<Long, Long> sums(RemoteClient client) {
            return client.typed(Codec.LONG, Codec.LONG);
        }
    }

    static class Sum extends TypedStateMachine<Long, Long> {
        private long sum;

        Sum() {
            super(Codec.LONG, Codec.LONG);
            declareQuery(SUM, none -> sum);
        }

        public long sum() {
            return sum;
        }

        @Override
        protected Long execute(Long number) {
            sum += number;
            return sum;
        }

        @Override
        protected void save(DataOutputStream out) throws IOException {
            out.writeLong(sum);
        }

        @Override
        protected void load(DataInputStream in) throws IOException {
            sum = in.readLong();
        }
    }

    static class Untyped implements StateMachine {
        @Override
        public long lastApplied() {
            return 0;
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            return List.of();
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(long position, InputStream in) {}

        @Override
        public void close() {}
    }

    @Repository
    static class Stored extends Sum {}

    interface Summing {
        long sum();
    }

    @Repository
    static class StoredWithInterface extends Sum implements Summing {}

    @Validated
    static class Checked extends Sum {}

    @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
    @Repository
    static class ScopedSingleton extends Sum {}

    @Scope(scopeName = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Prototype extends Sum {}

    static class WithFinalQuery extends Sum {
        final long twice() {
            return 2 * sum();
        }
    }

    @Repository
    static class InheritsFinalQuery extends WithFinalQuery {}

    static class WithFinalCommand extends Sum {
        @Override
        protected final Long execute(Long number) {
            return number;
        }
    }

    static class WithTransactionalQuery extends Sum {
        @Transactional
        public void export() {}
    }

    static class WithTransactionalCommand extends Sum {
        @Transactional
        @Override
        protected Long execute(Long number) {
            return number;
        }
    }

    @Transactional
    static class AllTransactional extends Sum {
        @Override
        protected void save(DataOutputStream out) {}
    }

    @Validated
    static class WithConstraint extends Sum {
        @Override
        protected @Positive Long execute(Long number) {
            return number;
        }
    }

    @Repository
    static class OnDisk extends TransactionalStateMachine<Long, Long, Connection> {
        OnDisk(Path file) throws IOException {
            super(SqliteStore.open(file), Codec.LONG, Codec.LONG);
        }

        @Override
        protected Long execute(Connection transaction, Long number) {
            return number;
        }
    }
}
