package io.quorate.server.group;

import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.micronaut.core.annotation.Order;
import io.micronaut.core.order.Ordered;
import io.quorate.api.ConsensusEngine;
import io.quorate.kv.KvDatabase;
import io.quorate.kv.state.VersionedStore;
import io.quorate.server.clock.Clocks;
import io.quorate.server.disk.DiskFullGuard;
import io.quorate.server.forward.PeerForwarding;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.kv.Watches;
import io.quorate.server.program.MemberPrograms;
import io.quorate.server.program.MissingPrograms;
import io.quorate.server.program.ProgramCommands;
import io.quorate.server.program.StateResumption;
import jakarta.inject.Singleton;

/**
 * Offers the {@link KvGroup} that the node's ports serve, and those of its parts that other beans
 * need. The group starts and stops its parts, and adds them to the status, so each is a bean of its
 * own type only.
 */
@Factory
final class KvGroupFactory {

    /** Its part of the status comes last, since a missing program overrides the engine's health. */
    @Singleton
    @Order(Ordered.LOWEST_PRECEDENCE)
    KvGroup group(SharedParts node, GroupHome home, ConsensusEngine engine, VersionedStore store) {
        return new KvGroup(node, home.number(), engine, store);
    }

    @Singleton
    @Bean(typed = ReplicatedDatabase.class)
    ReplicatedDatabase database(KvGroup group) {
        return group.database();
    }

    @Singleton
    KvDatabase clientDatabase(KvGroup group) {
        return group.clientDatabase();
    }

    /** Also a service of its own, since watches must end before the front ends stop. */
    @Singleton
    Watches watches(KvGroup group) {
        return group.watches();
    }

    @Singleton
    @Bean(typed = Clocks.class)
    Clocks clocks(KvGroup group) {
        return group.clocks();
    }

    @Singleton
    @Bean(typed = PeerForwarding.class)
    PeerForwarding peerForwarding(KvGroup group) {
        return group.peerForwarding();
    }

    @Singleton
    MemberPrograms memberPrograms(KvGroup group) {
        return group.memberPrograms();
    }

    @Singleton
    ProgramCommands programCommands(KvGroup group) {
        return group.programCommands();
    }

    @Singleton
    @Bean(typed = MissingPrograms.class)
    MissingPrograms missingPrograms(KvGroup group) {
        return group.missingPrograms();
    }

    @Singleton
    @Bean(typed = StateResumption.class)
    StateResumption resumption(KvGroup group) {
        return group.resumption();
    }

    @Singleton
    @Bean(typed = DiskFullGuard.class)
    DiskFullGuard diskFullGuard(KvGroup group) {
        return group.diskFullGuard();
    }
}
