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
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Changes the stored users: reads the table, edits it, and stores it unless it has changed. */
final class UserUpdates {

    private static final int ATTEMPTS_MAX = 20;

    /** Longer than the retries of a call, which end by themselves unless the node stops. */
    private static final long CALL_SECONDS_MAX = 60;

    private final StoredUsers stored;
    private final Callers callers;
    private final NodeAudit audit;

    UserUpdates(StoredUsers stored, Callers callers, NodeAudit audit) {
        this.stored = stored;
        this.callers = callers;
        this.audit = audit;
    }

    /** Blocks. Only one thread may call it. */
    UserTable apply(Requester who, Consumer<UserEditor> edit) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            UserTable before = await(stored.read(), false);
            UserEditor editor = new UserEditor(before);
            edit.accept(editor);
            UserTable after = editor.table();
            if (after.equals(before)) {
                return before;
            }
            requireNewNamesAreFree(before, after);
            OptionalLong revision = write(who, before, after);
            if (revision.isPresent()) {
                UserTable result = after.toBuilder().setRevision(revision.getAsLong()).build();
                stored.adopt(result);
                await(stored.calls().awaitMembers(), true);
                return result;
            }
        }
        throw KvFailure.answer(
                KvErrorCode.CONFLICT, "others keep changing the users; try again", false);
    }

    private void requireNewNamesAreFree(UserTable before, UserTable after) {
        UserEditor old = new UserEditor(before);
        for (StoredUser user : after.getUsersList()) {
            if (old.user(user.getName()).isEmpty() && callers.isInFile(user.getName())) {
                throw KvFailure.answer(
                        KvErrorCode.INVALID_OPERATION,
                        "user "
                                + user.getName()
                                + " is in the file server.users; edit that, or take another name",
                        false);
            }
        }
    }

    private OptionalLong write(Requester who, UserTable before, UserTable after) {
        List<UserChanges.Change> changes = UserChanges.between(before, after);
        OptionalLong revision;
        try {
            revision =
                    await(
                            stored.calls()
                                    .write(
                                            after.getRevision(),
                                            after.toBuilder().clearRevision().build()),
                            true);
        } catch (KvFailure e) {
            changes.forEach(change -> audit.recordAlways(who, event(change, e)));
            throw e;
        }
        revision.ifPresent(
                version ->
                        changes.forEach(
                                change ->
                                        audit.recordAlways(who, event(change, null).at(version))));
        return revision;
    }

    private static AuditEvent event(UserChanges.Change change, @Nullable KvFailure failure) {
        return new AuditEvent(
                AuditEvent.Kind.ADMIN,
                change.action(),
                change.target(),
                AuditEvent.Outcome.of(failure));
    }

    private static <T> T await(CompletionStage<T> call, boolean mayHaveWritten) {
        try {
            return call.toCompletableFuture().get(CALL_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw KvFailure.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (TimeoutException e) {
            throw KvFailure.answer(
                    KvErrorCode.TIMEOUT, "the users were not changed in time", mayHaveWritten);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw KvFailure.answer(KvErrorCode.CLOSED, "this node is stopping", mayHaveWritten);
        }
    }
}
