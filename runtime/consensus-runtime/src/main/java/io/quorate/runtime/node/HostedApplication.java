package io.quorate.runtime.node;

import io.quorate.api.Concern;
import io.quorate.api.ConsensusError;
import io.quorate.api.GroupAdmin;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.group.ApplicationGroup;
import io.quorate.runtime.group.ApplicationGroupBuilder;
import io.quorate.runtime.group.Group;
import io.quorate.runtime.group.OpenGroup;
import io.quorate.runtime.group.RemovalWatch;
import io.quorate.runtime.peer.GatedTransport;
import io.quorate.runtime.session.ReplicaSessions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A group of a {@code ReplicaNode}. */
final class HostedApplication extends HostedGroup implements OpenGroup {

    private final ApplicationGroup application;

    HostedApplication(Plan plan) {
        super(plan);
        SharedParts node = plan.node();
        this.application = build(node, plan.gate());
        Group group = application.group();
        adopt(group, application);
        // A simulation needs no log, and moves its own replicas.
        if (node.control().hasThreads()) {
            group.engine().addListener(node.events().newLog());
            group.addConcerns(node.folder()::concerns);
            host().setOnAwake(RemovalWatch.addTo(application, host()::asleep)::resume);
        }
    }

    private ApplicationGroup build(SharedParts node, GatedTransport gate) {
        // It also stands for the history of a node that has never met a peer.
        String incarnation = storage().incarnation().toString();
        ApplicationGroupBuilder chosen = builder().forApplication(node.plan().submitLimits());
        // A simulated node has no real folder.
        if (node.control().hasThreads()) {
            chosen.feedIn(node.plan().folder(), node.feeds());
        }
        return chosen.clock(node.environment().wallMillis())
                .digestInterval(node.plan().digestInterval())
                .callbackPool(node.callbacks())
                .backups(node.plan().folder())
                .scheduledBackups(node.backups(), () -> withLineage(incarnation))
                .history(() -> Optional.of(withLineage(gate.status().id().orElse(incarnation))))
                .historyIds(() -> historyIds(gate.historyIds(), incarnation))
                .clusterIds(() -> Stream.concat(gate.historyIds().stream(), Stream.of(incarnation))
                        .toList())
                .build();
    }

    /** A founder may take another lineage until it has met its group. */
    private List<String> historyIds(List<String> ofNode, String incarnation) {
        if (!admission().hasMet()) {
            return List.of();
        }
        return Stream.concat(ofNode.stream(), Stream.of(incarnation))
                .map(this::withLineage)
                .toList();
    }

    /** An ID of the node, extended to tell this group from all its others, past and future. */
    private String withLineage(String id) {
        Lineage lineage = admission().lineage();
        return id + "-group-" + number() + "-" + Long.toHexString(lineage.founders()) + "-" + lineage.life();
    }

    @Override
    Group group() {
        return application.group();
    }

    /** A replica takes the place of another only once it has the feed too. */
    @Override
    public boolean isJoining() {
        return super.isJoining() || (!isClosed() && sessions().feed().isFetching());
    }

    @Override
    void startGroup() {
        application.start();
    }

    @Override
    CompletionStage<ProposalResult> proposeBlank() {
        return sessions().proposeBlank();
    }

    @Override
    void failRequests(ConsensusError why) {
        sessions().fail(why);
    }

    @Override
    public ReplicaSessions sessions() {
        return application.sessions();
    }

    @Override
    public Callbacks startCallbacks() {
        return application.startCallbacks();
    }

    @Override
    public GroupAdmin admin() {
        return application.admin();
    }

    @Override
    public List<Concern> concerns() {
        return group().concerns();
    }
}
