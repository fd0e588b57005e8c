package io.quorate.server.users;

import io.quorate.admin.access.UserLookup;
import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.protocol.access.UserRules;
import io.quorate.server.audit.NodeAudit;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.DaemonThreads;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;
import java.net.InetAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The users of this node, as its front ends and pages see them. */
@Singleton
public final class NodeAccess implements AccessControl, NodeService {

    /** The expiry of a token is noticed within 2^27 ns, or 0.13 s. */
    private static final int GENERATION_NANOS_BITS = 27;

    private final StoredUsers stored;
    private final Callers callers;
    private final AuditLog audit;
    private final Logins logins;
    private final UserUpdates updates;
    private final ExecutorService hashing =
            Executors.newSingleThreadExecutor(DaemonThreads.named("passwords"));
    private final ExecutorService updating =
            Executors.newSingleThreadExecutor(DaemonThreads.named("user-changes"));

    NodeAccess(
            NodeCredentials credentials, StoredUsers stored, NodeAudit audit, Scheduler scheduler) {
        this.stored = stored;
        this.callers = new Callers(credentials.users(), stored::index, Instant::now);
        this.audit = audit;
        this.logins = new Logins(stored::index, scheduler, this::hash);
        this.updates = new UserUpdates(stored, callers, audit);
    }

    private CompletionStage<KvToken> hash(
            Secrets secrets, Bytes sha256, BooleanSupplier isTooLate) {
        return on(
                hashing,
                () -> {
                    if (isTooLate.getAsBoolean()) {
                        throw new CancellationException();
                    }
                    return Passwords.loginToken(secrets, sha256);
                });
    }

    private static <T> CompletionStage<T> on(Executor thread, Supplier<T> task) {
        try {
            return CompletableFuture.supplyAsync(task, thread);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    KvFailure.answer(KvErrorCode.CLOSED, "this node is stopping", false));
        }
    }

    public Callers callers() {
        return callers;
    }

    /** Finds the users of the pages. */
    public UserLookup forPages() {
        return (caller, now) -> {
            Rights rights = callers.identify(caller);
            if (!rights.isKnown() && caller.token().isPresent()) {
                String address = caller.address().map(InetAddress::getHostAddress).orElse("");
                audit.refuse(
                        new Requester("", address, "http", ""), Refusal.Reason.LOGIN, "page", "");
            }
            return callers.finding(rights);
        };
    }

    @Override
    public Rights identify(KvCaller caller) {
        return callers.identify(caller);
    }

    @Override
    public long generation() {
        return stored.revision()
                + callers.fileLoads()
                + (System.nanoTime() >> GENERATION_NANOS_BITS);
    }

    @Override
    public boolean admitsAnonymous() {
        return callers.admitsAnonymous();
    }

    @Override
    public boolean hasUsersFile() {
        return callers.hasFile();
    }

    @Override
    public boolean isCurrent() {
        return stored.isCurrent();
    }

    @Override
    public CompletionStage<Void> confirm() {
        return stored.confirmWithRetries();
    }

    @Override
    public CompletionStage<KvToken> logIn(
            Requester from, KvCaller caller, String user, Bytes password) {
        // A login may wait, so it must not hold a name of any length.
        String name = user.length() <= UserRules.NAME_BYTES_MAX ? user : "";
        return isCurrent()
                ? check(from, caller, name, password)
                : stored.tryToConfirm().thenCompose(tried -> check(from, caller, name, password));
    }

    private CompletionStage<KvToken> check(
            Requester from, KvCaller caller, String user, Bytes password) {
        if (callers.ignoresTokens()) {
            // The password would stop working as a token once the first user is stored.
            return CompletableFuture.completedFuture(
                    KvToken.shown(UserIndex.ANY_PASSWORD + DEFAULT_USER));
        }
        for (String text : List.of(password.toUtf8(), UserIndex.ANY_PASSWORD + user)) {
            KvToken token = KvToken.shown(text);
            if (identify(caller.withToken(Optional.of(token))).isKnown()) {
                return CompletableFuture.completedFuture(token);
            }
        }
        return logins.check(caller.address(), user, password)
                .whenComplete(
                        (token, failure) -> {
                            if (failure != null) {
                                recordRefusal(from, user);
                            }
                        });
    }

    /** A name that no user has is left out, since it may be a password in the wrong field. */
    private void recordRefusal(Requester from, String user) {
        boolean exists =
                user.equals(DEFAULT_USER)
                        || callers.isInFile(user)
                        || users().getUsersList().stream()
                                .anyMatch(each -> each.getName().equals(user));
        audit.refuse(
                new Requester(exists ? user : "", from.address(), from.protocol(), from.client()),
                Refusal.Reason.LOGIN,
                "login",
                "");
    }

    @Override
    public UserTable users() {
        return stored.index().table();
    }

    @Override
    public CompletionStage<UserTable> readUsers() {
        return stored.read();
    }

    @Override
    public CompletionStage<UserTable> changeUsers(Requester who, Consumer<UserEditor> edit) {
        return on(updating, () -> updates.apply(who, edit));
    }

    @Override
    public AuditLog audit() {
        return audit;
    }

    @Override
    public void stop() {
        hashing.shutdownNow();
        updating.shutdownNow();
        DaemonThreads.awaitTermination(updating);
    }
}
