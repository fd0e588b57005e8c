package io.quorate.spring;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateMachine;
import io.quorate.api.TypedAccess;
import io.quorate.api.TypedGroup;
import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteGroup;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/**
 * Gives an application that runs as a client its {@link TypedGroup}, with the codecs of its state machine bean. So its
 * properties alone decide whether its services call a replica of its own, or those of other processes.
 */
@AutoConfiguration(after = {QuorateAutoConfiguration.class, QuorateClientAutoConfiguration.class})
@ConditionalOnClass(RemoteClient.class)
@ConditionalOnSingleCandidate(StateMachine.class)
public class QuorateRemoteGroupAutoConfiguration {

    @Bean
    @ConditionalOnBean(AbstractTypedStateMachine.class)
    @ConditionalOnSingleCandidate(RemoteClient.class)
    @ConditionalOnMissingBean({TypedGroup.class, Replica.class, ReplicaNode.class})
    <C, R> RemoteGroup<C, R> quorateRemoteGroup(RemoteClient client, StateMachine bean) {
        // Nothing in a bean's type parameters is checked at run time.
        @SuppressWarnings("unchecked")
        AbstractTypedStateMachine<C, R> state = (AbstractTypedStateMachine<C, R>) SpringProxies.targetOf(bean);
        return client.typed(TypedAccess.commandsOf(state), TypedAccess.resultsOf(state));
    }
}
