package io.quorate.spring;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Election;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaBuilder;
import io.quorate.api.ReplicaNode;
import io.quorate.api.ReplicaNodeBuilder;
import io.quorate.api.StateMachine;
import io.quorate.api.TypedReplica;
import io.quorate.runtime.group.Group;
import io.quorate.support.OpenParts;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Starts a {@link Replica} of the application's {@link StateMachine} bean, or a {@link ReplicaNode} if it has
 * {@link GroupStateMachines}.
 *
 * <p>The order of the shutdown follows from the beans' dependencies. Spring first stops the web server, which finishes
 * its requests. It then closes the beans that use the replica, the replica, and last the state machine.
 */
@AutoConfiguration
@Conditional(QuorateAutoConfiguration.Enabled.class)
@EnableConfigurationProperties(QuorateProperties.class)
@Import({
    Observation.Metrics.class,
    Observation.Traces.class,
    Observation.Endpoint.class,
    Observation.HealthOfBoot3.class,
    Observation.HealthOfBoot4.class
})
public class QuorateAutoConfiguration {

    // Start the replica eagerly: its peers need it, even if no request has used it yet.
    @Lazy(false)
    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean({Replica.class, GroupStateMachines.class})
    Replica quorateReplica(
            QuorateProperties properties,
            Optional<StateMachine> stateMachine,
            ObjectProvider<ReplicaCustomizer> customizers) {
        ReplicaBuilder builder = new ReplicaSetup(properties)
                .builder(stateMachine.orElseThrow(QuorateAutoConfiguration::noStateMachine));
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return builder.start();
    }

    @Lazy(false)
    @Bean(destroyMethod = "close")
    @ConditionalOnBean(GroupStateMachines.class)
    @ConditionalOnMissingBean
    ReplicaNode quorateNode(
            QuorateProperties properties,
            GroupStateMachines states,
            ObjectProvider<ReplicaNodeCustomizer> customizers) {
        ReplicaNodeBuilder builder = new ReplicaSetup(properties).nodeBuilder();
        customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
        return OpenParts.open(parts -> {
            ReplicaNode node = parts.add(builder.start());
            node.groups().forEach(group -> node.open(group, states.of(group)));
            return node;
        });
    }

    @Bean
    @ConditionalOnMissingBean(GroupStateMachines.class)
    Replicas quorateOneReplica(Replica replica) {
        return new Replicas.One(replica);
    }

    @Bean
    @ConditionalOnBean(GroupStateMachines.class)
    Replicas quorateManyReplicas(ReplicaNode node) {
        return new Replicas.Many(node);
    }

    private static ConsensusException noStateMachine() {
        return new ConsensusError.Invalid(
                        "no bean is a StateMachine; declare the state to replicate as a bean, or set quorate.enabled to false")
                .asException();
    }

    // No destroy method: closing this view would close the replica while other beans still use it.
    @Bean(destroyMethod = "")
    @ConditionalOnBean(AbstractTypedStateMachine.class)
    @ConditionalOnMissingBean({TypedReplica.class, GroupStateMachines.class})
    <C, R> TypedReplica<C, R> quorateTypedReplica(Replica replica) {
        // The bean itself may be a JDK proxy, which has only the interfaces of its class.
        @SuppressWarnings("unchecked")
        AbstractTypedStateMachine<C, R> state =
                (AbstractTypedStateMachine<C, R>) Group.of(replica).context().stateMachine();
        return replica.typed(state);
    }

    /** Takes the replicas, so that it begins only once they have started. */
    @Lazy(false)
    @Bean(destroyMethod = "close")
    @ConditionalOnBooleanProperty(name = "spring.main.keep-alive", matchIfMissing = true)
    KeepAlive quorateKeepAlive(Replicas started) {
        return new KeepAlive();
    }

    /** Excludes {@link Election} beans from lazy initialization, so that they run even if no bean uses them. */
    @Bean
    static LazyInitializationExcludeFilter quorateEagerElections() {
        return LazyInitializationExcludeFilter.forBeanTypes(Election.class);
    }

    /**
     * Closes the {@link Election} beans as soon as the shutdown begins. This transfers leadership without waiting for
     * the web server, which may take long to finish its requests.
     */
    @Bean
    ApplicationListener<ContextClosedEvent> quorateElectionCloser(ApplicationContext context) {
        return event -> {
            if (event.getApplicationContext().equals(context)) {
                context.getBeansOfType(Election.class, false, false).values().forEach(Election::close);
            }
        };
    }

    @Bean
    @ConditionalOnMissingBean(GroupStateMachines.class)
    LivenessReporter quorateLivenessReporter(Replica replica) {
        return new LivenessReporter(replica);
    }

    /** Whether a list has an element, be it written as one text or as several. */
    static boolean isGiven(ConditionContext context, String property) {
        return !Binder.get(context.getEnvironment())
                .bind(property, Bindable.listOf(String.class))
                .orElse(List.of())
                .isEmpty();
    }

    /**
     * Tests {@code quorate.enabled}. It binds the value as a boolean, as Spring does for configuration properties, so
     * that a misspelled value is an error. By default, only an application that is just a client has no replica.
     */
    static final class Enabled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return Binder.get(context.getEnvironment())
                    .bind("quorate.enabled", Boolean.class)
                    .orElseGet(
                            () -> isGiven(context, "quorate.members") || !isGiven(context, "quorate.client.endpoints"));
        }
    }
}
