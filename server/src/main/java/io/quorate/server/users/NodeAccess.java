package io.quorate.server.users;

import io.quorate.admin.access.UserLookup;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.kv.protocol.access.Refusal;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.protocol.access.UserRules;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.server.audit.NodeAudit;
import io.quorate.server.credentials.NodeCredentials;
import io.quorate.server.lifecycle.NodeService;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The users of one namespace at this node, as its front ends and pages see them. */
public final class NodeAccess implements AccessControl, NodeService {

    /** The expiry of a token is noticed within 2^27 ns, or 0.13 s. */
    private static final int GENERATION_NANOS_BITS = 27;

    private final StoredUsers stored;
    private final CallerLookup callers;
    private final AuditLog audit;
    private final Logins logins;
    private final UserUpdates updates;
    private final Optional<LoginNotice> notice;

    public NodeAccess(
            NodeCredentials credentials, StoredUsers stored, NodeAudit audit, UserScope scope, UserThreads threads) {
        this.stored = stored;
        this.callers = scope.callers(credentials.users(), stored);
        this.audit = audit;
        this.logins = threads.logins();
        this.updates = new UserUpdates(stored, callers, () -> LastOperator.at(credentials), audit, threads);
        this.notice = scope instanceof UserScope.Further further
                ? Optional.of(new LoginNotice(further.entry(), stored, further.scheduler()))
                : Optional.empty();
    }

    public CallerLookup callers() {
        return callers;
    }

    /** Finds the users of the pages. */
    public UserLookup forPages() {
        return (caller, now) -> {
            Rights rights = callers.identify(caller);
            if (!rights.isKnown() && caller.token().isPresent()) {
                String address =
                        caller.address().map(InetAddress::getHostAddress).orElse("");
                audit.refuse(new Requester("", address, "http", ""), Refusal.Reason.LOGIN, "page", "");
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
                + stored.revisionOfDefault()
                + callers.fileLoads()
                + (System.nanoTime() >> GENERATION_NANOS_BITS);
    }

    @Override
    public boolean admitsAnonymous() {
        return callers.admitsAnonymous();
    }

    @Override
    public boolean mayBeOfAnotherNamespace(String user) {
        return callers.prefixes().areRequired().getAsBoolean()
                && !stored.index().has(user);
    }

    @Override
    public boolean hasUsersFile() {
        return callers.hasFile();
    }

    @Override
    public boolean showsStatusTo(KvCaller caller) {
        return callers.showsStatusTo(caller);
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
    public CompletionStage<KvToken> logIn(Requester from, KvCaller caller, String user, Bytes password) {
        // A login may wait, so it must not hold a name of any length.
        String bare = callers.storedName(user);
        String name = bare.length() <= UserRules.NAME_BYTES_MAX && !callers.namesAnother(caller) ? bare : "";
        boolean hasOnlyPassword = user.equals(DEFAULT_USER);
        CompletionStage<Void> confirmed = isCurrent() ? CompletableFuture.completedFuture(null) : stored.tryToConfirm();
        return confirmed
                .thenCompose(tried -> {
                    boolean wasCurrent = isCurrent();
                    return check(caller, name, password, hasOnlyPassword).exceptionally(failure -> {
                        throw refusal(from, name, failure, wasCurrent);
                    });
                })
                .thenApply(callers.prefixes()::addTo);
    }

    /** Only users that are current can prove a password wrong. */
    private KvFailure refusal(Requester from, String user, Throwable failure, boolean wasCurrent) {
        if (!isWrong(failure)) {
            return KvFailure.of(failure);
        }
        recordRefusal(from, user);
        return wasCurrent
                ? KvFailure.of(failure)
                : KvFailure.answer(
                        KvErrorCode.UNAVAILABLE,
                        "this node does not know the password, but needs a quorum to fetch the current users; try again",
                        false);
    }

    private static boolean isWrong(Throwable failure) {
        return KvFailure.of(failure).detail().getCode().equals(KvErrorCode.UNAUTHENTICATED);
    }

    /** A password that is sent alone may carry the prefix, or begin with the same letters. */
    private CompletionStage<KvToken> check(KvCaller caller, String user, Bytes password, boolean isAlone) {
        String text = password.toUtf8();
        Optional<KvToken> token = callers.namesAnother(caller) ? Optional.empty() : callers.logInAtOnce(user, text);
        if (token.isPresent()) {
            return CompletableFuture.completedFuture(token.get());
        }
        String namespace = callers.namespace().orElse(NamespaceRouter.DEFAULT);
        Logins.Account account = new Logins.Account(namespace, stored::index, user);
        if (!isAlone || callers.prefixes().strip(text).isEmpty()) {
            return logins.check(caller.address(), account, password);
        }
        return logins.check(caller.address(), account, password.slice(namespace.length() + 1, password.size()))
                .exceptionallyCompose(failure -> isWrong(failure)
                        ? logins.check(caller.address(), account, password)
                        : CompletableFuture.failedFuture(failure));
    }

    /** A name that no user has is left out, since it may be a password in the wrong field. */
    private void recordRefusal(Requester from, String user) {
        boolean exists = user.equals(DEFAULT_USER)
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
        CompletionStage<UserTable> changed = updates.apply(who, edit);
        return notice.isEmpty()
                ? changed
                : changed.thenCompose(table -> notice.get().spread().thenApply(done -> table));
    }

    @Override
    public AuditLog audit() {
        return audit;
    }

    @Override
    public void start() {
        notice.ifPresent(LoginNotice::start);
    }

    @Override
    public void stop() {
        notice.ifPresent(LoginNotice::stop);
        updates.stop();
    }
}
