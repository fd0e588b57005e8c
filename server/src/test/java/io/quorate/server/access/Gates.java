package io.quorate.server.access;

import io.quorate.admin.access.AdminAccess;
import io.quorate.admin.access.Users;
import io.quorate.admin.v1.UserTable;
import io.quorate.api.ClusterId;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.AuditLog;
import io.quorate.server.users.CallerLookup;
import io.quorate.server.users.CurrentUsers;
import io.quorate.server.users.UserIndex;
import io.quorate.support.session.ClusterCheck;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Gates without a node behind them, whose users are always current. */
final class Gates {

    private static final CurrentUsers CURRENT = new CurrentUsers() {
        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public CompletionStage<Void> confirmOnce() {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> tryToConfirm() {
            throw new AssertionError();
        }
    };

    private Gates() {}

    static Gate of(Optional<Supplier<Users>> file, AdminAccess access, Supplier<Instant> clock) {
        return of(new CallerLookup(file, () -> UserIndex.EMPTY, clock), access, () -> {});
    }

    /** Runs {@code onUserCall} for each call about users that gets through. */
    static Gate of(CallerLookup callers, AdminAccess access, Runnable onUserCall) {
        return of(callers, CURRENT, access, onUserCall);
    }

    static Gate of(CallerLookup callers, CurrentUsers current, AdminAccess access, Runnable onUserCall) {
        AccessControl users = (AccessControl) Proxy.newProxyInstance(
                Gates.class.getClassLoader(), new Class<?>[] {AccessControl.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("users")) {
                        return UserTable.newBuilder().setRevision(1).build();
                    }
                    onUserCall.run();
                    return CompletableFuture.completedFuture(
                            method.getName().equals("logIn") ? KvToken.of("token") : UserTable.getDefaultInstance());
                });
        return new Gate(
                new Gate.UserSources(
                        callers, current, users, (caller, now) -> callers.finding(callers.identify(caller))),
                access,
                new CallAudit(AuditLog.NONE, (query, version) -> new CompletableFuture<>()),
                history -> true,
                new ClusterCheck(new ClusterId("test"), () -> List.of("own"), "", () -> 0, () -> 0));
    }
}
