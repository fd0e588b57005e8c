package io.quorate.server.status;

import io.quorate.admin.status.ClusterHealth;
import io.quorate.admin.status.MemberReport;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.StatusReply;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The engine's part of a standalone node's status, which has no members and no consensus details. */
public final class StandaloneReport implements EngineReport {
    private final ConsensusEngine engine;
    private final OwnHealth health;

    public StandaloneReport(ConsensusEngine engine, OwnHealth health) {
        this.engine = engine;
        this.health = health;
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        EngineStatus own = engine.status();
        status.mergeFrom(progress())
                .setHealth(own.health().name().toLowerCase(Locale.ROOT))
                .setRole(own.role())
                .setExplanation(engine.explain());
    }

    @Override
    public StatusReply progress() {
        return MemberReport.positions(engine.status()).build();
    }

    @Override
    public ClusterHealthReply clusterHealth(Function<Member, String> clientAddress) {
        EngineStatus own = engine.status();
        ClusterHealthReply reply = ClusterHealth.standalone(
                own.node(),
                clientAddress.apply(own.membership().members().get(0)),
                own.failure().isPresent());
        return ClusterHealth.considering(reply, node -> health.needsPerson());
    }

    @Override
    public Optional<String> missingVoters() {
        return Optional.empty();
    }
}
