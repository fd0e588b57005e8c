package io.quorate.kv.etcd.service;

import com.google.protobuf.Message;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.auth.RoleEdits;
import io.quorate.kv.etcd.auth.UserEdits;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdException.Code;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.v3.AuthDisableRequest;
import io.quorate.kv.etcd.v3.AuthDisableResponse;
import io.quorate.kv.etcd.v3.AuthEnableRequest;
import io.quorate.kv.etcd.v3.AuthEnableResponse;
import io.quorate.kv.etcd.v3.AuthRoleAddRequest;
import io.quorate.kv.etcd.v3.AuthRoleAddResponse;
import io.quorate.kv.etcd.v3.AuthRoleDeleteRequest;
import io.quorate.kv.etcd.v3.AuthRoleDeleteResponse;
import io.quorate.kv.etcd.v3.AuthRoleGetRequest;
import io.quorate.kv.etcd.v3.AuthRoleGetResponse;
import io.quorate.kv.etcd.v3.AuthRoleGrantPermissionRequest;
import io.quorate.kv.etcd.v3.AuthRoleGrantPermissionResponse;
import io.quorate.kv.etcd.v3.AuthRoleListRequest;
import io.quorate.kv.etcd.v3.AuthRoleListResponse;
import io.quorate.kv.etcd.v3.AuthRoleRevokePermissionRequest;
import io.quorate.kv.etcd.v3.AuthRoleRevokePermissionResponse;
import io.quorate.kv.etcd.v3.AuthStatusRequest;
import io.quorate.kv.etcd.v3.AuthStatusResponse;
import io.quorate.kv.etcd.v3.AuthUserAddRequest;
import io.quorate.kv.etcd.v3.AuthUserAddResponse;
import io.quorate.kv.etcd.v3.AuthUserChangePasswordRequest;
import io.quorate.kv.etcd.v3.AuthUserChangePasswordResponse;
import io.quorate.kv.etcd.v3.AuthUserDeleteRequest;
import io.quorate.kv.etcd.v3.AuthUserDeleteResponse;
import io.quorate.kv.etcd.v3.AuthUserGetRequest;
import io.quorate.kv.etcd.v3.AuthUserGetResponse;
import io.quorate.kv.etcd.v3.AuthUserGrantRoleRequest;
import io.quorate.kv.etcd.v3.AuthUserGrantRoleResponse;
import io.quorate.kv.etcd.v3.AuthUserListRequest;
import io.quorate.kv.etcd.v3.AuthUserListResponse;
import io.quorate.kv.etcd.v3.AuthUserRevokeRoleRequest;
import io.quorate.kv.etcd.v3.AuthUserRevokeRoleResponse;
import io.quorate.kv.etcd.v3.AuthenticateRequest;
import io.quorate.kv.etcd.v3.AuthenticateResponse;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.NamespacePrefix;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import io.quorate.kv.v1.ErrorDetail;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The methods of etcd's Auth service, on the users that all protocols share. */
final class AuthMethods {

    private final EtcdStore store;
    private final Access access;
    private final AccessControl control;

    AuthMethods(EtcdStore store, Access access) {
        this.store = store;
        this.access = access;
        this.control = access.control();
    }

    void addTo(ApiMethods table) {
        table.add("Auth/Authenticate", AuthenticateRequest.getDefaultInstance(), "auth/authenticate")
                .answersAnyone(Route.LOGIN, this::authenticate);
        table.add("Auth/AuthStatus", AuthStatusRequest.getDefaultInstance(), "auth/status")
                .answersAnyone(Route.LOGIN, (request, guard) -> CompletableFuture.completedFuture(status()));
        changes(
                table.add("Auth/AuthEnable", AuthEnableRequest.getDefaultInstance(), "auth/enable"),
                (users, request) -> enable(users),
                AuthEnableResponse.getDefaultInstance());
        changes(
                table.add("Auth/AuthDisable", AuthDisableRequest.getDefaultInstance(), "auth/disable"),
                (users, request) -> disable(users),
                AuthDisableResponse.getDefaultInstance());
        addUsers(table);
        addRoles(table);
    }

    private void addUsers(ApiMethods table) {
        changes(
                table.add("Auth/UserAdd", AuthUserAddRequest.getDefaultInstance(), "auth/user/add"),
                UserEdits::add,
                AuthUserAddResponse.getDefaultInstance());
        changes(
                table.add("Auth/UserDelete", AuthUserDeleteRequest.getDefaultInstance(), "auth/user/delete"),
                UserEdits::delete,
                AuthUserDeleteResponse.getDefaultInstance());
        changes(
                table.add(
                        "Auth/UserChangePassword",
                        AuthUserChangePasswordRequest.getDefaultInstance(),
                        "auth/user/changepw"),
                UserEdits::changePassword,
                AuthUserChangePasswordResponse.getDefaultInstance());
        changes(
                table.add("Auth/UserGrantRole", AuthUserGrantRoleRequest.getDefaultInstance(), "auth/user/grant"),
                UserEdits::grantRole,
                AuthUserGrantRoleResponse.getDefaultInstance());
        changes(
                table.add("Auth/UserRevokeRole", AuthUserRevokeRoleRequest.getDefaultInstance(), "auth/user/revoke"),
                UserEdits::revokeRole,
                AuthUserRevokeRoleResponse.getDefaultInstance());
        reads(
                table.add("Auth/UserGet", AuthUserGetRequest.getDefaultInstance(), "auth/user/get"),
                (rights, request) -> Lack.ofMethodUnless(rights.user().equals(request.getName())),
                (users, request) -> AuthUserGetResponse.newBuilder()
                        .addAllRoles(UserEdits.existing(new UserEditor(users), request.getName())
                                .getPoliciesList()));
        reads(
                table.add("Auth/UserList", AuthUserListRequest.getDefaultInstance(), "auth/user/list"),
                Rule.role(Role.ADMIN),
                (users, request) -> AuthUserListResponse.newBuilder()
                        .addAllUsers(users.getUsersList().stream()
                                .map(StoredUser::getName)
                                .toList()));
    }

    private void addRoles(ApiMethods table) {
        changes(
                table.add("Auth/RoleAdd", AuthRoleAddRequest.getDefaultInstance(), "auth/role/add"),
                RoleEdits::add,
                AuthRoleAddResponse.getDefaultInstance());
        changes(
                table.add("Auth/RoleDelete", AuthRoleDeleteRequest.getDefaultInstance(), "auth/role/delete"),
                RoleEdits::delete,
                AuthRoleDeleteResponse.getDefaultInstance());
        changes(
                table.add(
                        "Auth/RoleGrantPermission",
                        AuthRoleGrantPermissionRequest.getDefaultInstance(),
                        "auth/role/grant"),
                RoleEdits::grant,
                AuthRoleGrantPermissionResponse.getDefaultInstance());
        changes(
                table.add(
                        "Auth/RoleRevokePermission",
                        AuthRoleRevokePermissionRequest.getDefaultInstance(),
                        "auth/role/revoke"),
                RoleEdits::revoke,
                AuthRoleRevokePermissionResponse.getDefaultInstance());
        reads(
                table.add("Auth/RoleGet", AuthRoleGetRequest.getDefaultInstance(), "auth/role/get"),
                (rights, request) -> Lack.ofMethodUnless(hasRole(rights, request.getRole())),
                (users, request) -> AuthRoleGetResponse.newBuilder()
                        .addAllPerm(RoleEdits.permissions(new UserEditor(users), request.getRole())));
        reads(
                table.add("Auth/RoleList", AuthRoleListRequest.getDefaultInstance(), "auth/role/list"),
                Rule.role(Role.ADMIN),
                (users, request) -> AuthRoleListResponse.newBuilder()
                        .addAllRoles(users.getPoliciesList().stream()
                                .map(Policy::getName)
                                .toList()));
    }

    private boolean hasRole(Rights rights, String role) {
        return rights.isStored()
                && control.users().getUsersList().stream()
                        .anyMatch(user -> user.getName().equals(rights.user())
                                && user.getPoliciesList().contains(role));
    }

    /** The rule is for users without the role admin. */
    private <Q extends Message> void reads(
            ApiMethods.Row<Q> row, Rule<Q> rule, BiFunction<UserTable, Q, Message.Builder> read) {
        row.serves(
                Rule.roleOr(Role.ADMIN, rule),
                Route.USERS,
                (request, guard) -> control.readUsers()
                        .toCompletableFuture()
                        .thenApply(users -> withHeader(read.apply(users, request))));
    }

    private <Q extends Message> void changes(ApiMethods.Row<Q> row, BiConsumer<UserEditor, Q> edit, Message reply) {
        row.serves(
                Rule.role(Role.ADMIN),
                Route.USERS,
                (request, guard) -> control.changeUsers(guard.requester(), users -> edit.accept(users, request))
                        .toCompletableFuture()
                        .handle((changed, failure) -> {
                            if (failure != null) {
                                throw error(
                                        failure,
                                        KvErrorCode.INVALID_OPERATION,
                                        why -> EtcdException.ofServer(Code.INVALID_ARGUMENT, why.getMessage()));
                            }
                            return withHeader(reply.toBuilder());
                        }));
    }

    /** A node's failure with the given code is the client's mistake. */
    private static EtcdException error(Throwable failure, String code, Function<ErrorDetail, EtcdException> mistake) {
        Throwable cause = FutureFailure.of(failure);
        if (cause instanceof KvFailure denied && denied.detail().getCode().equals(KvErrorCode.PERMISSION_DENIED)) {
            return EtcdException.permissionDenied();
        }
        return cause instanceof KvFailure refused && refused.detail().getCode().equals(code)
                ? mistake.apply(refused.detail())
                : EtcdException.of(failure);
    }

    private Message withHeader(Message.Builder reply) {
        return reply.setField(reply.getDescriptorForType().findFieldByName("header"), store.header())
                .build();
    }

    private void enable(UserEditor users) {
        if (!control.hasUsersFile()) {
            UserEdits.enable(users);
        }
    }

    private void disable(UserEditor users) {
        if (control.hasUsersFile()) {
            throw EtcdException.ofServer(
                    Code.FAILED_PRECONDITION,
                    "a users file requires a login; restart 'quorate serve' without the setting server.users");
        }
        if (users.user(AccessControl.DEFAULT_USER)
                .filter(user -> user.getDisabled() || !user.getAnyPassword())
                .isPresent()) {
            throw EtcdException.ofServer(
                    Code.FAILED_PRECONDITION, "the user 'default' requires a login; change it with 'quorate user'");
        }
        users.setLoginRequired(false);
    }

    private CompletableFuture<Message> authenticate(AuthenticateRequest request, CallGuard guard) {
        // Told that it needs no login, a client would go on without a token, in another namespace.
        if (!access.isEnabled() && !namesNamespace(request) && !control.mayBeOfAnotherNamespace(request.getName())) {
            return CompletableFuture.failedFuture(
                    EtcdException.ofServer(Code.FAILED_PRECONDITION, "authentication is not enabled"));
        }
        return control.logIn(guard.requester(), guard.caller(), request.getName(), Bytes.utf8(request.getPassword()))
                .toCompletableFuture()
                .handle((token, failure) -> {
                    if (failure != null) {
                        throw loginError(KvFailure.of(failure).detail());
                    }
                    return withHeader(AuthenticateResponse.newBuilder().setToken(token.secret()));
                });
    }

    /** Clients repeat a login only after UNAVAILABLE. */
    private static EtcdException loginError(ErrorDetail why) {
        return why.getCode().equals(KvErrorCode.UNAUTHENTICATED)
                ? EtcdException.wrongPassword()
                : EtcdException.ofServer(Code.UNAVAILABLE, why.getMessage());
    }

    private static boolean namesNamespace(AuthenticateRequest login) {
        return NamespacePrefix.of(login.getName()).isPresent()
                || NamespacePrefix.of(login.getPassword()).isPresent();
    }

    private Message status() {
        return withHeader(AuthStatusResponse.newBuilder()
                .setEnabled(access.isEnabled())
                .setAuthRevision(Math.max(1, control.users().getRevision())));
    }
}
