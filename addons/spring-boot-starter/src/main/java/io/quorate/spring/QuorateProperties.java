package io.quorate.spring;

import io.quorate.api.FoundingRule;
import io.quorate.api.TransportChange;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties below {@code quorate}, as they were written. {@code META-INF/spring-configuration-metadata.json}
 * describes each one.
 */
@ConfigurationProperties(prefix = "quorate", ignoreUnknownFields = false)
record QuorateProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable Integer node,
        @Nullable String directory,
        @DefaultValue List<String> members,
        @DefaultValue List<String> learners,
        @Nullable String cluster,
        @DefaultValue("all") FoundingRule founding,
        @DefaultValue("5s") Duration digestInterval,
        @Nullable String engine,
        @Nullable String transport,
        @Nullable String storage,
        @DefaultValue Map<String, Map<String, String>> engines,
        @DefaultValue Map<String, Map<String, String>> transports,
        @DefaultValue Tls tls,
        @Nullable Change transportChange,
        @DefaultValue Map<String, Map<String, String>> storages,
        @DefaultValue Map<String, String> admin,
        @DefaultValue Map<String, String> clientPort,
        @DefaultValue Client client,
        @DefaultValue Map<String, String> backup,
        @DefaultValue Submit submit) {

    record Tls(
            @Nullable Boolean enabled,
            @Nullable String certificate,
            @Nullable String key,
            @Nullable String trust) {}

    record Change(
            @Nullable Integer step,
            @Nullable String to,
            @Nullable Boolean tls,
            @DefaultValue("" + TransportChange.PORT_OFFSET) int portOffset,
            @DefaultValue Map<String, String> settings) {}

    record Client(
            @DefaultValue List<String> endpoints,
            @Nullable String cluster,
            @Nullable Duration timeout,
            @Nullable Boolean tls,
            @Nullable String tlsTrust,
            @Nullable String tlsCertificate,
            @Nullable String tlsKey,
            @Nullable String token,
            @Nullable String tokenFile,
            boolean allowPlainTokens) {
        /** Leaves out the token. */
        @Override
        public String toString() {
            return "a client of " + endpoints;
        }
    }

    record Submit(
            @Nullable Duration timeout,
            @Nullable Duration keyLifetime,
            @Nullable Integer keysMax) {}
}
