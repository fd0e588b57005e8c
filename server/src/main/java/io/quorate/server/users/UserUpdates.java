package io.quorate.server.users;

import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.server.audit.NodeAudit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the stored users of one namespace: reads the table, edits it, and stores it unless it has changed. No thread
 * waits for the group, since all namespaces share one. Thread-safe.
 */
final class UserUpdates {

    private static final int ATTEMPTS_MAX = 20;

    private final StoredUsers stored;
    private final CallerLookup callers;
    private final Supplier<LastOperator> lastOperator;
    private final NodeAudit audit;
    private final UserThreads threads;
    private final Turns turns = new Turns();

    /** What the running change waits for. Such calls end by themselves, unless the replica stops. */
    private volatile Runnable abandon = () -> {};

    private volatile boolean isStopped;

    UserUpdates(
            StoredUsers stored,
            CallerLookup callers,
            Supplier<LastOperator> lastOperator,
            NodeAudit audit,
            UserThreads threads) {
        this.stored = stored;
        this.callers = callers;
        this.lastOperator = lastOperator;
        this.audit = audit;
        this.threads = threads;
    }

    CompletionStage<UserTable> apply(Requester who, Consumer<UserEditor> edit) {
        return turns.take("", () -> attempt(who, edit, 1));
    }

    private CompletionStage<UserTable> attempt(Requester who, Consumer<UserEditor> edit, int number) {
        if (number > ATTEMPTS_MAX) {
            throw KvFailure.answer(KvErrorCode.CONFLICT, "others keep changing the users; try again", false);
        }
        return untilStopped(stored::read, false)
                .thenCompose(before -> untilStopped(() -> edited(who, before, edit), false)
                        .thenCompose(after -> store(who, before, after)))
                .thenCompose(result -> result.isPresent()
                        ? CompletableFuture.completedStage(result.get())
                        : attempt(who, edit, number + 1));
    }

    private CompletionStage<UserTable> edited(Requester who, UserTable before, Consumer<UserEditor> edit) {
        Supplier<UserTable> step = () -> {
            UserEditor editor = new UserEditor(before);
            edit.accept(editor);
            UserTable after = editor.table();
            requireNewNamesAreFree(before, after);
            if (Confinement.holdsFor(who.user(), before, callers)) {
                after = Confinement.apply(before, after);
            }
            if (callers.namespace().isEmpty()) {
                Confinement.protectNamespaces(who.user(), before, after, callers);
                lastOperator.get().requireKept(before, after);
            }
            return after;
        };
        return callers.namespace().isPresent() ? threads.updateBriefly(step) : threads.update(step);
    }

    /** The stored table; empty if another change came first. */
    private CompletionStage<Optional<UserTable>> store(Requester who, UserTable before, UserTable after) {
        if (after.equals(before)) {
            return CompletableFuture.completedStage(Optional.of(before));
        }
        return write(who, before, after)
                .thenCompose(revision -> revision.isEmpty()
                        ? CompletableFuture.completedStage(Optional.empty())
                        : spread(after.toBuilder()
                                .setRevision(revision.getAsLong())
                                .build()));
    }

    private CompletionStage<Optional<UserTable>> spread(UserTable table) {
        stored.adopt(table);
        return untilStopped(stored.calls()::awaitMembers, true).thenApply(all -> Optional.of(table));
    }

    private void requireNewNamesAreFree(UserTable before, UserTable after) {
        UserEditor old = new UserEditor(before);
        for (StoredUser user : after.getUsersList()) {
            if (old.user(user.getName()).isEmpty() && callers.isInFile(user.getName())) {
                throw KvFailure.answer(
                        KvErrorCode.INVALID_OPERATION,
                        "user " + user.getName() + " is in the file server.users; edit that, or take another name",
                        false);
            }
        }
    }

    private CompletionStage<OptionalLong> write(Requester who, UserTable before, UserTable after) {
        List<UserChanges.Change> changes = UserChanges.between(before, after);
        return untilStopped(
                        () -> stored.calls()
                                .write(
                                        after.getRevision(),
                                        after.toBuilder().clearRevision().build()),
                        true)
                .whenComplete((revision, failure) -> {
                    for (UserChanges.Change change : changes) {
                        if (failure != null) {
                            audit.recordAlways(who, event(change, KvFailure.of(failure)));
                        } else if (revision.isPresent()) {
                            audit.recordAlways(who, event(change, null).at(revision.getAsLong()));
                        }
                    }
                });
    }

    private static AuditEvent event(UserChanges.Change change, @Nullable KvFailure failure) {
        return new AuditEvent(AuditEvent.Kind.ADMIN, change.action(), change.target(), AuditEvent.Outcome.of(failure));
    }

    private <T> CompletionStage<T> untilStopped(Supplier<? extends CompletionStage<T>> call, boolean mayHaveWritten) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable fail = () -> result.completeExceptionally(
                KvFailure.answer(KvErrorCode.CLOSED, "this node is stopping", mayHaveWritten));
        abandon = fail;
        if (isStopped) {
            fail.run();
        } else {
            call.get().whenComplete((value, failure) -> {
                if (failure == null) {
                    result.complete(value);
                } else {
                    result.completeExceptionally(failure);
                }
            });
        }
        return result;
    }

    /** Fails the running change, and all later ones. */
    void stop() {
        isStopped = true;
        abandon.run();
    }
}
