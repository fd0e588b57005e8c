package io.quorate.spring;

import io.quorate.client.RemoteClient;
import io.quorate.client.RemoteClientBuilder;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Creates a {@link RemoteClient} if {@code quorate.client.endpoints} names a replica. */
@AutoConfiguration
@Conditional(QuorateClientAutoConfiguration.HasEndpoints.class)
@EnableConfigurationProperties(QuorateProperties.class)
public class QuorateClientAutoConfiguration {

    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    RemoteClient quorateClient(QuorateProperties properties) {
        QuorateProperties.Client given = properties.client();
        RemoteClientBuilder builder =
                PropertyChecks.parsed("client.endpoints", () -> RemoteClient.builder(given.endpoints()));
        set("cluster", given.cluster(), builder::cluster);
        set("timeout", given.timeout(), builder::timeout);
        setTls(given, builder);
        if (given.token() != null && given.tokenFile() != null) {
            throw PropertyChecks.invalid("client.token", "set either this or token-file");
        }
        set("token", given.token(), builder::token);
        set("token-file", given.tokenFile(), file -> builder.tokenFile(Path.of(file)));
        if (given.allowPlainTokens()) {
            builder.allowPlainTokens();
        }
        return PropertyChecks.parsed("client", builder::connect);
    }

    private static void setTls(QuorateProperties.Client given, RemoteClientBuilder builder) {
        if (given.tls()) {
            builder.tls();
        }
        set("tls-trust", given.tlsTrust(), file -> builder.tls(Path.of(file)));
        String certificate = given.tlsCertificate();
        String key = given.tlsKey();
        if (certificate != null && key != null) {
            set("tls-certificate", certificate, file -> builder.certificate(Path.of(file), Path.of(key)));
        } else if (certificate != null || key != null) {
            throw PropertyChecks.invalid("client.tls-certificate", "it and tls-key need each other");
        }
    }

    private static <T> void set(String property, @Nullable T value, Consumer<T> setter) {
        if (value != null) {
            PropertyChecks.parsed("client." + property, () -> {
                setter.accept(value);
                return value;
            });
        }
    }

    static final class HasEndpoints implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            boolean isGiven = QuorateAutoConfiguration.isGiven(context, "quorate.client.endpoints");
            if (isGiven && !ClassUtils.isPresent("io.quorate.client.RemoteClient", context.getClassLoader())) {
                throw PropertyChecks.invalid(
                        "client.endpoints",
                        "the remote client is not on the class path; add the dependency io.quorate:consensus-client");
            }
            return isGiven;
        }
    }
}
