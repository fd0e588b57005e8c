package io.quorate.runtime.group;

import io.quorate.api.BackupStatus;
import io.quorate.api.FailedCommands;
import io.quorate.api.FeedStatus;
import io.quorate.api.GroupAdmin;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.StateComparison;
import io.quorate.runtime.backup.BackupSaves;
import io.quorate.runtime.poll.Polls;
import io.quorate.runtime.verdict.Verdicts;
import io.quorate.support.ThreadSet;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The {@link GroupAdmin} of an application. It adds digests, backups and verdicts to the {@link Administration} of
 * every group, and completes all results on the application's callback threads.
 */
final class ApplicationAdmin implements GroupAdmin {

    private final ApplicationGroup application;
    private final Group group;
    private final Administration common;
    private final BackupSaves saves;

    ApplicationAdmin(ApplicationGroup application, ThreadSet backupThreads) {
        this.application = application;
        this.group = application.group();
        this.common = group.admin();
        this.saves = new BackupSaves(backupThreads, common.standstill());
    }

    ApplicationGroup application() {
        return application;
    }

    private <T> CompletionStage<T> deliver(CompletionStage<T> result) {
        return application.callbacks().forCall().deliver(result);
    }

    @Override
    public CompletionStage<Membership> members() {
        // A plain future, for which a query may wait: this needs no state.
        return application
                .callbacks()
                .forCall()
                .deliver(group.operations().view().thenApply(GroupView::membership), new CompletableFuture<>());
    }

    @Override
    public CompletionStage<Membership> add(Member member) {
        return deliver(common.add(member));
    }

    @Override
    public CompletionStage<Membership> promote(NodeId node) {
        return deliver(common.promote(node));
    }

    @Override
    public CompletionStage<Membership> demote(NodeId node) {
        return deliver(common.demote(node));
    }

    @Override
    public CompletionStage<Membership> remove(NodeId node) {
        return deliver(common.remove(node));
    }

    @Override
    public CompletionStage<Membership> replace(NodeId node) {
        if (group.context().host().isPresent()) {
            return CompletableFuture.failedStage(Administration.invalid(
                    "a ReplicaNode that has lost its data needs a new ID: start a node with one, and call ReplicaNode.replace there for node "
                            + node));
        }
        return deliver(common.replace(node));
    }

    @Override
    public CompletionStage<Void> transferLeadership() {
        return deliver(common.transferLeadership());
    }

    @Override
    public CompletionStage<Void> transferLeadership(NodeId target) {
        return deliver(common.transferLeadership(target));
    }

    @Override
    public CompletionStage<Void> changeEngine(String engine, Map<String, String> settings) {
        return deliver(common.changeEngine(engine, settings));
    }

    @Override
    public CompletionStage<Long> snapshot() {
        return deliver(common.snapshot(application::snapshotProgress));
    }

    @Override
    public CompletionStage<StateComparison> digest() {
        return deliver(application.digests().compare());
    }

    @Override
    public CompletionStage<Long> backup(Path file) {
        return save(file, false);
    }

    @Override
    public CompletionStage<Long> backupLocal(Path file) {
        return save(file, true);
    }

    private CompletionStage<Long> save(Path file, boolean local) {
        return deliver(CompletableFuture.allOf().thenCompose(now -> saves.save(application.backups(), file, local)));
    }

    @Override
    public Optional<BackupStatus> backupStatus() {
        return application.backupStatus();
    }

    @Override
    public Optional<FeedStatus> feedStatus() {
        return application.sessions().feed().status();
    }

    @Override
    public List<OperationProgress> progress() {
        return application.progress();
    }

    @Override
    public FailedCommands failedCommands() {
        return application.verdicts().map(Verdicts::failedCommands).orElse(FailedCommands.NONE);
    }

    @Override
    public CompletionStage<Void> rejectCommand(long position) {
        Verdicts verdicts = application.verdicts().orElse(null);
        if (verdicts == null) {
            return CompletableFuture.failedStage(Administration.invalid(
                    "only a typed state machine, on an engine that can be changed, has its commands rejected"));
        }
        Polls polls = group.polls();
        CompletionStage<Boolean> rejected = polls.until(
                Administration.CHANGE_TIMEOUT,
                () -> verdicts.force(position)
                        .thenApply(isDone -> Optional.of(true).filter(any -> isDone)),
                () -> Administration.timeout(
                        Administration.CHANGE_TIMEOUT, "not all members that answer have failed at the command yet"));
        return deliver(rejected.thenAccept(done -> {}));
    }
}
