package io.quorate.kv.etcd.auth;

import com.google.protobuf.ByteString;
import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Grant.Space;
import io.quorate.admin.v1.Policy;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.v3.AuthRoleAddRequest;
import io.quorate.kv.etcd.v3.AuthRoleDeleteRequest;
import io.quorate.kv.etcd.v3.AuthRoleGrantPermissionRequest;
import io.quorate.kv.etcd.v3.AuthRoleRevokePermissionRequest;
import io.quorate.kv.etcd.v3.Permission;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.Comparator;
import java.util.List;

/**
 * The calls of etcd's Auth service about roles, which are policies. They neither show nor change the grants of other
 * protocols. Each throws an {@link EtcdException} if it is refused.
 */
public final class RoleEdits {

    private RoleEdits() {}

    static Policy existing(UserEditor users, String name) {
        return users.policy(name).orElseThrow(() -> AuthErrors.precondition("role name not found"));
    }

    public static List<Permission> permissions(UserEditor users, String name) {
        Policy role = existing(users, name);
        if (name.equals(Rights.ROOT_POLICY)) {
            return List.of(Permission.newBuilder()
                    .setPermType(Permission.Type.READWRITE)
                    .setRangeEnd(ByteString.copyFrom(new byte[1]))
                    .build());
        }
        return role.getGrantsList().stream()
                .filter(grant -> grant.getSpace() == Space.ETCD)
                .sorted(Comparator.comparing(Grants::begin))
                .map(Permissions::of)
                .toList();
    }

    public static void add(UserEditor users, AuthRoleAddRequest request) {
        if (request.getName().isEmpty()) {
            throw AuthErrors.invalid("role name is empty");
        }
        if (users.policy(request.getName()).isPresent()) {
            throw AuthErrors.precondition("role name already exists");
        }
        users.put(Policy.newBuilder().setName(request.getName()).build());
    }

    public static void delete(UserEditor users, AuthRoleDeleteRequest request) {
        if (request.getRole().equals(Rights.ROOT_POLICY) && users.original().getLoginRequired()) {
            throw AuthErrors.invalidManagement();
        }
        Policy role = existing(users, request.getRole());
        if (role.getGrantsList().stream().anyMatch(grant -> grant.getSpace() != Space.ETCD)) {
            throw AuthErrors.precondition(
                    "the role also has rights in other protocols; revoke its permissions, or use 'quorate policy'");
        }
        users.removePolicy(role.getName());
    }

    /** A permission replaces an earlier one for the same range. */
    public static void grant(UserEditor users, AuthRoleGrantPermissionRequest request) {
        if (!request.hasPerm()) {
            throw AuthErrors.invalid("permission not given");
        }
        Grant grant = Permissions.toGrant(request.getPerm()).orElseThrow(AuthErrors::invalidManagement);
        Policy role = existing(users, request.getName());
        users.put(without(role, grant).addGrants(grant).build());
    }

    public static void revoke(UserEditor users, AuthRoleRevokePermissionRequest request) {
        Policy role = existing(users, request.getRole());
        users.put(Permissions.keys(request.getKey(), request.getRangeEnd())
                .map(keys -> without(role, keys).build())
                .filter(rest -> !rest.equals(role))
                .orElseThrow(() -> AuthErrors.precondition("permission is not granted to the role")));
    }

    /** Compares grants as etcd's clients see them. */
    private static Policy.Builder without(Policy role, Grant keys) {
        Permission range = Permissions.of(keys).toBuilder().clearPermType().build();
        return role.toBuilder()
                .clearGrants()
                .addAllGrants(role.getGrantsList().stream()
                        .filter(grant -> grant.getSpace() != Space.ETCD
                                || !Permissions.of(grant).toBuilder()
                                        .clearPermType()
                                        .build()
                                        .equals(range))
                        .toList());
    }
}
