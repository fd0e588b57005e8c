package io.quorate.kv.etcd.migrate;

import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.StoredUser;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.auth.Permissions;
import io.quorate.kv.etcd.v3.AuthRoleGetRequest;
import io.quorate.kv.etcd.v3.AuthRoleGetResponse;
import io.quorate.kv.etcd.v3.AuthRoleListRequest;
import io.quorate.kv.etcd.v3.AuthRoleListResponse;
import io.quorate.kv.etcd.v3.AuthUserGetRequest;
import io.quorate.kv.etcd.v3.AuthUserGetResponse;
import io.quorate.kv.etcd.v3.AuthUserListRequest;
import io.quorate.kv.etcd.v3.AuthUserListResponse;
import io.quorate.kv.etcd.v3.Permission;
import io.quorate.kv.etcd.v3.RoleRecord;
import io.quorate.kv.etcd.v3.UserAddOptions;
import io.quorate.kv.etcd.v3.UserRecord;
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Rights;
import java.util.ArrayList;
import java.util.List;

/** Translates the users and roles of the source. Its hashes of passwords are of no use here. */
final class SourceRights {

    private SourceRights() {}

    /** From the records of a file. A user without a password is known by its certificate. */
    static SourceUsers of(List<UserRecord> users, List<RoleRecord> roles) {
        return translate(
                users,
                roles,
                "etcd's passwords are not copied: users without one are known by the common name of their certificates; give the others");
    }

    /**
     * From a running etcd, which does not tell who has a password.
     *
     * @param byCertificate whether it was reached with a client certificate, as its users then may be
     */
    static SourceUsers read(SourceClient source, boolean byCertificate) throws InterruptedException {
        try {
            List<RoleRecord> roles = readRoles(source);
            return translate(
                    readUsers(source, byCertificate),
                    roles,
                    "etcd gives out no passwords: "
                            + (byCertificate
                                    ? "these users are known by the common name of their certificates; give those without one"
                                    : "give each of these users"));
        } catch (SourceException e) {
            String problem =
                    "all users and roles: " + e.getMessage() + "; only a user with the role root may read them";
            return new SourceUsers(List.of(), List.of(), List.of(problem), List.of(), true);
        }
    }

    private static List<RoleRecord> readRoles(SourceClient source) throws InterruptedException {
        List<RoleRecord> roles = new ArrayList<>();
        for (String name : source.call(
                        "Auth/RoleList",
                        AuthRoleListRequest.getDefaultInstance(),
                        AuthRoleListResponse.getDefaultInstance(),
                        AuthRoleListResponse.class)
                .getRolesList()) {
            AuthRoleGetResponse role = source.call(
                    "Auth/RoleGet",
                    AuthRoleGetRequest.newBuilder().setRole(name).build(),
                    AuthRoleGetResponse.getDefaultInstance(),
                    AuthRoleGetResponse.class);
            roles.add(RoleRecord.newBuilder()
                    .setName(name)
                    .addAllPermissions(role.getPermList())
                    .build());
        }
        return roles;
    }

    private static List<UserRecord> readUsers(SourceClient source, boolean byCertificate) throws InterruptedException {
        List<UserRecord> users = new ArrayList<>();
        for (String name : source.call(
                        "Auth/UserList",
                        AuthUserListRequest.getDefaultInstance(),
                        AuthUserListResponse.getDefaultInstance(),
                        AuthUserListResponse.class)
                .getUsersList()) {
            AuthUserGetResponse user = source.call(
                    "Auth/UserGet",
                    AuthUserGetRequest.newBuilder().setName(name).build(),
                    AuthUserGetResponse.getDefaultInstance(),
                    AuthUserGetResponse.class);
            users.add(UserRecord.newBuilder()
                    .setName(name)
                    .addAllRoles(user.getRolesList())
                    .setOptions(UserAddOptions.newBuilder().setNoPassword(byCertificate))
                    .build());
        }
        return users;
    }

    private static SourceUsers translate(List<UserRecord> users, List<RoleRecord> roles, String whoNeedsPasswords) {
        List<String> left = new ArrayList<>();
        List<Policy> policies = roles.stream().map(role -> policy(role, left)).toList();
        return new SourceUsers(
                users.stream().map(SourceRights::user).toList(),
                policies,
                left,
                users.isEmpty() ? List.of() : advice(whoNeedsPasswords));
    }

    private static Policy policy(RoleRecord role, List<String> left) {
        Policy.Builder policy = Policy.newBuilder().setName(role.getName());
        if (role.getName().equals(Rights.ROOT_POLICY)) {
            return policy.build();
        }
        for (Permission permission : role.getPermissionsList()) {
            Permissions.toGrant(permission)
                    .ifPresentOrElse(policy::addGrants, () -> left.add(invalid(role, permission)));
        }
        return policy.build();
    }

    private static String invalid(RoleRecord role, Permission permission) {
        return "a permission of the role %s: its range from %s is invalid"
                .formatted(
                        Grants.quote(Bytes.utf8(role.getName())),
                        Grants.quote(Bytes.wrap(permission.getKey().toByteArray())));
    }

    private static SourceUsers.User user(UserRecord user) {
        return new SourceUsers.User(
                StoredUser.newBuilder()
                        .setName(user.getName())
                        .addAllPolicies(user.getRolesList())
                        .setByCertificate(user.getOptions().getNoPassword())
                        .build(),
                List.of());
    }

    private static List<String> advice(String whoNeedsPasswords) {
        return List.of(
                whoNeedsPasswords + " a new password with 'etcdctl user passwd NAME'",
                "then turn authentication on with 'etcdctl auth enable'",
                "a user who compacts, such as an API server, needs the right to write the key compact_rev_key, as a permission of its own");
    }
}
