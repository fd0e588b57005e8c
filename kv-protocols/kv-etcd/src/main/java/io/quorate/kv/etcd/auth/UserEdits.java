package io.quorate.kv.etcd.auth;

import io.quorate.admin.v1.Secrets;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.wire.Role;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.v3.AuthUserAddRequest;
import io.quorate.kv.etcd.v3.AuthUserChangePasswordRequest;
import io.quorate.kv.etcd.v3.AuthUserDeleteRequest;
import io.quorate.kv.etcd.v3.AuthUserGrantRoleRequest;
import io.quorate.kv.etcd.v3.AuthUserRevokeRoleRequest;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Passwords;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.List;
import java.util.stream.Stream;

/**
 * The calls of etcd's Auth service about users. Each throws an {@link EtcdException} if it is refused. One with a
 * password takes a fraction of a second.
 */
public final class UserEdits {

    private static final String ROOT = "root";

    private UserEdits() {}

    public static StoredUser existing(UserEditor users, String name) {
        return users.user(name).orElseThrow(() -> AuthErrors.precondition("user name not found"));
    }

    /** Needs a user who can turn it off again. */
    public static void enable(UserEditor users) {
        StoredUser root = users.user(ROOT)
                .filter(user -> !user.getDisabled())
                .orElseThrow(() -> AuthErrors.precondition("root user does not exist"));
        if (!Rights.of(root, List.of()).has(Role.ADMIN)) {
            throw AuthErrors.precondition("root user does not have root role");
        }
        users.setLoginRequired(true);
    }

    public static void add(UserEditor users, AuthUserAddRequest request) {
        String name = request.getName();
        if (name.isEmpty()) {
            throw AuthErrors.invalid("user name is empty");
        }
        requireNotDefault(name);
        if (users.user(name).isPresent()) {
            throw AuthErrors.precondition("user name already exists");
        }
        StoredUser.Builder user = UserEditor.newUser(name);
        users.put(
                request.getOptions().getNoPassword()
                        ? user.setByCertificate(true).build()
                        : withPassword(user, request.getPassword(), request.getHashedPassword()));
    }

    public static void changePassword(UserEditor users, AuthUserChangePasswordRequest request) {
        requireNotDefault(request.getName());
        users.put(withPassword(
                existing(users, request.getName()).toBuilder(), request.getPassword(), request.getHashedPassword()));
    }

    private static StoredUser withPassword(StoredUser.Builder user, String password, String hash) {
        if (!hash.isEmpty()) {
            throw AuthErrors.invalid("a hash of bcrypt cannot be stored; send the password itself");
        }
        Secrets secrets = user.getSecrets();
        return user.setAnyPassword(false)
                .setSecrets(secrets.toBuilder()
                        .clearPasswords()
                        .addPasswords(Passwords.stored(secrets, Bytes.utf8(password))))
                .build();
    }

    public static void delete(UserEditor users, AuthUserDeleteRequest request) {
        requireNotDefault(request.getName());
        if (request.getName().equals(ROOT) && users.original().getLoginRequired()) {
            throw AuthErrors.invalidManagement();
        }
        users.removeUser(existing(users, request.getName()).getName());
    }

    /** In etcd this is a name like any other, so no client expects it to open or close the cluster. */
    private static void requireNotDefault(String name) {
        if (name.equals(AccessControl.DEFAULT_USER)) {
            throw AuthErrors.invalid(
                    "the user 'default' stands for all callers without credentials; take another name, or use 'quorate user'");
        }
    }

    public static void grantRole(UserEditor users, AuthUserGrantRoleRequest request) {
        StoredUser user = existing(users, request.getUser());
        String role = request.getRole();
        if (role.equals(Rights.ROOT_POLICY)) {
            user = user.toBuilder().clearConfined().build();
            users.put(user);
        } else {
            RoleEdits.existing(users, role);
        }
        if (!user.getPoliciesList().contains(role)) {
            users.put(withPolicies(user, Stream.concat(user.getPoliciesList().stream(), Stream.of(role))));
        }
    }

    public static void revokeRole(UserEditor users, AuthUserRevokeRoleRequest request) {
        String role = request.getRole();
        if (request.getName().equals(ROOT)
                && role.equals(Rights.ROOT_POLICY)
                && users.original().getLoginRequired()) {
            throw AuthErrors.invalidManagement();
        }
        StoredUser user = existing(users, request.getName());
        if (!user.getPoliciesList().contains(role)) {
            throw AuthErrors.precondition("role is not granted to the user");
        }
        users.put(withPolicies(user, user.getPoliciesList().stream().filter(each -> !each.equals(role))));
    }

    private static StoredUser withPolicies(StoredUser user, Stream<String> policies) {
        return user.toBuilder()
                .clearPolicies()
                .addAllPolicies(policies.sorted().toList())
                .build();
    }
}
