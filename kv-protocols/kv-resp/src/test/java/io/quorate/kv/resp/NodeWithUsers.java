package io.quorate.kv.resp;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.StateExport;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.AuditEvent;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.protocol.meter.RequestMeter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** A node with stored users, an audit log and a meter. The token of a user is its name and a mark. */
class NodeWithUsers extends FakeNode implements AccessControl.Source, AccessControl, AuditLog, RequestMeter.Source {

    final List<String> audited = new ArrayList<>();
    final List<FakeExport> exports = new ArrayList<>();
    final RequestMeter meter = new RequestMeter("resp", new RequestMeter.Host() {
        @Override
        public long nanoTime() {
            return nanos;
        }
    });
    long nanos;
    int localReplyBytesMax = Integer.MAX_VALUE;

    /** Runs after rights were found, and before they are used. */
    Runnable onLookUp = () -> {};

    /** Not done while the copy of the users is not current. */
    CompletableFuture<Void> confirmation = CompletableFuture.completedFuture(null);

    private final List<Refusal> refusals = new ArrayList<>();
    private final Map<KvCaller, Rights> identified = new HashMap<>();
    private UserTable table = UserTable.getDefaultInstance();

    static String tokenOf(String user) {
        return user + "-token";
    }

    StoredUser user(String name) {
        return new UserEditor(table).user(name).orElseThrow();
    }

    void edit(Consumer<UserEditor> edit) {
        UserEditor editor = new UserEditor(table);
        edit.accept(editor);
        identified.clear();
        table = editor.table().toBuilder().setRevision(table.getRevision() + 1).build();
    }

    @Override
    public synchronized CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
        Bytes sendAsLarge = Bytes.wrap(new byte[] {4, 0, 0, 0, 0});
        return super.queryLocally(call, pool)
                .thenApply(reply -> reply.size() > localReplyBytesMax ? sendAsLarge : reply);
    }

    @Override
    public KvStream export(StateExport export, KvSink<ByteString> sink) {
        FakeExport started = new FakeExport(this, export, sink);
        exports.add(started);
        return started;
    }

    @Override
    public AccessControl accessControl() {
        return this;
    }

    @Override
    public RequestMeter requestMeter() {
        return meter;
    }

    @Override
    public synchronized Rights identify(KvCaller caller) {
        Rights found = identified.computeIfAbsent(caller, this::lookUp);
        onLookUp.run();
        return found;
    }

    private Rights lookUp(KvCaller caller) {
        UserEditor users = new UserEditor(table);
        String name = caller.token()
                .filter(token -> table.getUsersCount() > 0)
                .map(token -> token.secret().replace("-token", ""))
                .orElse(DEFAULT_USER);
        if (name.equals(DEFAULT_USER) && users.user(name).isEmpty()) {
            return Rights.ofRole(name, Role.ADMIN);
        }
        return users.user(name)
                .filter(user -> !user.getDisabled() && (caller.token().isPresent() || user.getAnyPassword()))
                .map(user -> Rights.of(
                        user,
                        user.getPoliciesList().stream()
                                .flatMap(policy -> users.policy(policy).stream())
                                .map(Policy::getGrantsList)
                                .flatMap(List::stream)
                                .toList()))
                .orElseGet(() -> Rights.ofUnknown("unknown"));
    }

    @Override
    public long generation() {
        return table.getRevision();
    }

    @Override
    public boolean admitsAnonymous() {
        return identify(KvCaller.ofPeer(null, null)).isKnown();
    }

    @Override
    public boolean hasUsersFile() {
        return false;
    }

    @Override
    public boolean isCurrent() {
        return confirmation.isDone() && !confirmation.isCompletedExceptionally();
    }

    @Override
    public CompletionStage<Void> confirm() {
        return confirmation;
    }

    @Override
    public CompletionStage<KvToken> logIn(Requester from, KvCaller caller, String name, Bytes password) {
        if (name.equals("crowded")) {
            return CompletableFuture.failedFuture(KvFailure.answer(KvErrorCode.OVERLOADED, "too many logins", false));
        }
        boolean isRight = new UserEditor(table)
                .user(name)
                .filter(user -> !user.getDisabled())
                .filter(user -> password.toUtf8().equals(tokenOf(name))
                        || user.getSecrets().getPasswordsList().contains(Passwords.stored(user.getSecrets(), password)))
                .isPresent();
        return isRight
                ? CompletableFuture.completedFuture(KvToken.shown(tokenOf(name)))
                : CompletableFuture.failedFuture(KvFailure.answer(KvErrorCode.UNAUTHENTICATED, "refused", false));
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
        return CompletableFuture.supplyAsync(
                () -> {
                    edit(edit);
                    return table;
                },
                Runnable::run);
    }

    @Override
    public AuditLog audit() {
        return this;
    }

    @Override
    public void record(Requester who, AuditEvent event) {
        audited.add("%s %s %s (%s) %s keys=%d at=%d"
                .formatted(
                        who.user(),
                        event.kind(),
                        event.action(),
                        event.target(),
                        event.outcome(),
                        event.keys().orElse(-1),
                        event.position().orElse(-1)));
    }

    @Override
    public void refuse(Requester who, Refusal.Reason reason, String action, String object) {
        refusals.add(0, new Refusal(refusals.size(), who, reason, action, object, 1, 0, 0));
    }

    @Override
    public List<Refusal> refusals() {
        return refusals;
    }

    @Override
    public void clearRefusals() {
        refusals.clear();
    }
}
