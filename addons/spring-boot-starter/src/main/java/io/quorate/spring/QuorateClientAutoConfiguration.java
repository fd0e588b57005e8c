package io.quorate.spring;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.client.RemoteClient;
import io.quorate.config.application.ClientReading;
import io.quorate.config.application.ClientSchema;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Creates a {@link RemoteClient} if {@code quorate.client.endpoints} names a replica. */
@AutoConfiguration
@Conditional(QuorateClientAutoConfiguration.HasEndpoints.class)
@EnableConfigurationProperties(QuorateProperties.class)
@Import({Observation.ClientMetrics.class, Observation.ClientTraces.class})
public class QuorateClientAutoConfiguration {

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    RemoteClient quorateClient(QuorateProperties properties) {
        PropertyValues values = new PropertyValues(new ClientSchema());
        values.putClient(properties);
        ClientReading reading = new ClientReading(values.sources());
        reading.checkFiles();
        values.refuse(reading.mistakes());
        try {
            return reading.builder().connect();
        } catch (IllegalArgumentException e) {
            throw new ConsensusException(new ConsensusError.Invalid("quorate.client: " + e.getMessage()), e);
        }
    }

    static final class HasEndpoints implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            boolean isGiven = QuorateAutoConfiguration.isGiven(context, "quorate.client.endpoints");
            if (isGiven && !ClassUtils.isPresent("io.quorate.client.RemoteClient", context.getClassLoader())) {
                throw new ConsensusError.Invalid(
                                "quorate.client.endpoints: the remote client is not on the class path; add the dependency io.quorate:consensus-client")
                        .asException();
            }
            return isGiven;
        }
    }
}
