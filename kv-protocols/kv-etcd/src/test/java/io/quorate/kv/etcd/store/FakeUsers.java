package io.quorate.kv.etcd.store;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Users whose token is their name. It keeps the audit log as lines. */
final class FakeUsers implements AccessControl, AuditLog {

    final List<String> lines = new ArrayList<>();
    final List<AuditEvent> events = new ArrayList<>();
    UserTable table = UserTable.newBuilder().setLoginRequired(true).build();

    /** The node's copy is current once this is complete. */
    CompletableFuture<Void> confirmed = CompletableFuture.completedFuture(null);

    private long generation;

    static Grant grant(String prefix, boolean reads, boolean writes) {
        return Grants.ofPrefix(Space.ETCD, Bytes.utf8(prefix))
                .setRead(reads)
                .setWrite(writes)
                .build();
    }

    void put(String name, String role, Grant... grants) {
        edit(users -> users.put(UserEditor.newUser(name)
                .setRole(role)
                .addAllGrants(List.of(grants))
                .build()));
    }

    void edit(Consumer<UserEditor> edit) {
        UserEditor users = new UserEditor(table);
        edit.accept(users);
        table = users.table();
        generation++;
    }

    @Override
    public Rights identify(KvCaller caller) {
        UserEditor users = new UserEditor(table);
        return caller.token()
                .flatMap(token -> users.user(token.secret()))
                .map(user -> Rights.of(
                        user,
                        user.getPoliciesList().stream()
                                .flatMap(name -> users.policy(name).stream())
                                .flatMap(policy -> policy.getGrantsList().stream())
                                .toList()))
                .orElse(Rights.ofUnknown("unknown"));
    }

    @Override
    public long generation() {
        return generation;
    }

    @Override
    public boolean admitsAnonymous() {
        return false;
    }

    @Override
    public boolean hasUsersFile() {
        return false;
    }

    @Override
    public boolean isCurrent() {
        return confirmed.isDone() && !confirmed.isCompletedExceptionally();
    }

    @Override
    public CompletionStage<Void> confirm() {
        return confirmed;
    }

    @Override
    public CompletionStage<KvToken> logIn(Requester from, KvCaller caller, String user, Bytes password) {
        return CompletableFuture.completedFuture(KvToken.of(user));
    }

    @Override
    public UserTable users() {
        return table;
    }

    @Override
    public CompletionStage<UserTable> readUsers() {
        return CompletableFuture.completedFuture(table);
    }

    @Override
    public CompletionStage<UserTable> changeUsers(Requester who, Consumer<UserEditor> edit) {
        return CompletableFuture.runAsync(() -> edit(edit), Runnable::run).thenApply(done -> table);
    }

    @Override
    public AuditLog audit() {
        return this;
    }

    @Override
    public void record(Requester who, AuditEvent event) {
        events.add(event);
        lines.add("%s %s %s %s: %d %s"
                .formatted(
                        who.user(),
                        event.kind(),
                        event.action(),
                        event.target(),
                        event.keys().orElse(-1),
                        event.outcome()));
    }

    @Override
    public void refuse(Requester who, Refusal.Reason reason, String action, String object) {
        lines.add(String.join(" ", who.user(), reason.name(), action, object).strip());
    }

    @Override
    public List<Refusal> refusals() {
        return List.of();
    }

    @Override
    public void clearRefusals() {}
}
