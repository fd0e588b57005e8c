package io.quorate.server.observe;

import io.micronaut.context.annotation.Factory;
import io.quorate.kv.protocol.meter.Durations;
import io.quorate.server.catalog.NamespaceHome;
import io.quorate.server.lifecycle.InNamespace;
import io.quorate.server.lifecycle.NodeWide;
import io.quorate.server.meter.LogSyncs;
import jakarta.inject.Singleton;

/** A node has two logs: that of {@code default}, and one for all further namespaces. */
@Factory
final class LogSyncsFactory {

    @Singleton
    @NodeWide
    static final class Nested {
        private final LogSyncs syncs = new LogSyncs(new Durations());
    }

    @Singleton
    @NodeWide
    LogSyncs ofDefault() {
        return new LogSyncs(new Durations());
    }

    @Singleton
    @InNamespace
    LogSyncs ofNamespace(NamespaceHome home) {
        return home.node().getBean(Nested.class).syncs;
    }
}
