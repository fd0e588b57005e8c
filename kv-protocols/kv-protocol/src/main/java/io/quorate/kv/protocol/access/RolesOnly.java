package io.quorate.kv.protocol.access;

import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.KvToken;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The access control of a node that offers only {@link KvNode#refusal}, and stores no users. */
final class RolesOnly implements AccessControl {

    private static final List<Role> STRONGEST_FIRST =
            List.of(Role.ADMIN, Role.NODE, Role.WRITE, Role.READ, Role.MONITOR);

    private final KvNode node;
    private final AtomicLong generation = new AtomicLong();

    RolesOnly(KvNode node) {
        this.node = node;
    }

    @Override
    public Rights identify(KvCaller caller) {
        Optional<KvFailure> refusal = Optional.empty();
        for (Role role : STRONGEST_FIRST) {
            refusal = node.refusal(caller, role, "this call");
            if (refusal.isEmpty()) {
                return Rights.ofRole(DEFAULT_USER, role);
            }
        }
        return Rights.ofUnknown(refusal.orElseThrow().detail().getMessage());
    }

    @Override
    public long generation() {
        return generation.incrementAndGet();
    }

    @Override
    public boolean admitsAnonymous() {
        return identify(KvCaller.ofPeer(null, null)).isKnown();
    }

    @Override
    public boolean hasUsersFile() {
        return !admitsAnonymous();
    }

    @Override
    public boolean isCurrent() {
        return true;
    }

    @Override
    public CompletionStage<Void> confirm() {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<KvToken> logIn(Requester from, KvCaller caller, String user, Bytes password) {
        KvToken token = KvToken.shown(password.toUtf8());
        return identify(caller.withToken(Optional.of(token)))
                .refusal()
                .map(CompletableFuture::<KvToken>failedFuture)
                .orElseGet(() -> CompletableFuture.completedFuture(token));
    }

    @Override
    public UserTable users() {
        return UserTable.getDefaultInstance();
    }

    @Override
    public CompletionStage<UserTable> readUsers() {
        return CompletableFuture.completedFuture(users());
    }

    @Override
    public CompletionStage<UserTable> changeUsers(Requester who, Consumer<UserEditor> edit) {
        return CompletableFuture.failedFuture(
                KvFailure.answer(KvErrorCode.UNIMPLEMENTED, "this node stores no users", false));
    }

    @Override
    public AuditLog audit() {
        return AuditLog.NONE;
    }
}
