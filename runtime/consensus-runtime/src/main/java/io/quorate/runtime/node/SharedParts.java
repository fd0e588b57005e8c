package io.quorate.runtime.node;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import io.quorate.api.Transport;
import io.quorate.runtime.backup.BackupScheduler;
import io.quorate.runtime.backup.BackupSchedulerProvider;
import io.quorate.runtime.feed.FeedSpace;
import io.quorate.runtime.group.EventSummary;
import io.quorate.runtime.host.NodeBudget;
import io.quorate.runtime.host.thread.CallbackPool;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.storage.SharedStorage;
import io.quorate.runtime.support.Fields;
import io.quorate.runtime.support.FolderConcern;
import io.quorate.support.ReservedGroups;
import java.util.Optional;

/**
 * What all groups of a node share.
 *
 * @param control the lanes of the node's own work
 */
record SharedParts(
        NodePlan plan,
        NodeEnvironment environment,
        SharedStorage storage,
        GroupCatalog catalog,
        Transport transport,
        PeerNodes peers,
        NodeBudget budget,
        GroupChanges changes,
        Lanes control,
        CallbackPool callbacks,
        EventSummary events,
        Optional<BackupScheduler> backups,
        FolderConcern folder,
        FeedSpace feeds) {

    static Optional<BackupScheduler> backupsOf(NodePlan plan) {
        return plan.backups()
                .map(given -> BackupSchedulerProvider.open(plan.self().id(), plan.folder(), given));
    }

    NodeId self() {
        return plan.self().id();
    }

    /**
     * The silence timeout: how long a peer may send nothing before it counts as down. The node's other delays are
     * derived from it.
     */
    long timeoutNanos() {
        return plan.nodeLimits().silenceTimeout().toNanos();
    }

    long tickNanos() {
        return timeoutNanos() / PeerNode.SILENT_TICKS;
    }

    void send(NodeId to, NodeMessage message) {
        send(Channel.MESSAGES, to, message);
    }

    void send(Channel channel, NodeId to, NodeMessage message) {
        transport.send(
                channel,
                new Envelope(
                        plan.cluster(),
                        ReservedGroups.HOSTED_NODES,
                        NodeMessage.VERSION,
                        self(),
                        to,
                        message.kind(),
                        Fields.write(message::writeTo)));
    }
}
