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
import io.quorate.kv.migration.SourceUsers;
import io.quorate.kv.protocol.access.Grants;
import io.quorate.kv.protocol.access.Rights;
import java.util.ArrayList;
import java.util.List;

/** Reads the users and roles of the source. etcd gives out neither passwords nor their hashes. */
final class SourceRights {

    private final SourceClient source;

    /** Whether the source was reached with a client certificate, as its users then may be. */
    private final boolean byCertificate;

    private final List<String> left = new ArrayList<>();

    SourceRights(SourceClient source, boolean byCertificate) {
        this.source = source;
        this.byCertificate = byCertificate;
    }

    SourceUsers read() throws InterruptedException {
        List<Policy> policies = new ArrayList<>();
        List<SourceUsers.User> users = new ArrayList<>();
        try {
            for (String role :
                    source.call(
                                    "Auth/RoleList",
                                    AuthRoleListRequest.getDefaultInstance(),
                                    AuthRoleListResponse.getDefaultInstance(),
                                    AuthRoleListResponse.class)
                            .getRolesList()) {
                policies.add(policy(role));
            }
            for (String user :
                    source.call(
                                    "Auth/UserList",
                                    AuthUserListRequest.getDefaultInstance(),
                                    AuthUserListResponse.getDefaultInstance(),
                                    AuthUserListResponse.class)
                            .getUsersList()) {
                users.add(user(user));
            }
        } catch (SourceException e) {
            String problem =
                    "all users and roles: "
                            + e.getMessage()
                            + "; only a user with the role root may read them";
            return new SourceUsers(List.of(), List.of(), List.of(problem), List.of());
        }
        return new SourceUsers(users, policies, left, users.isEmpty() ? List.of() : advice());
    }

    private Policy policy(String role) throws InterruptedException {
        Policy.Builder policy = Policy.newBuilder().setName(role);
        if (role.equals(Rights.ROOT_POLICY)) {
            return policy.build();
        }
        for (Permission permission :
                source.call(
                                "Auth/RoleGet",
                                AuthRoleGetRequest.newBuilder().setRole(role).build(),
                                AuthRoleGetResponse.getDefaultInstance(),
                                AuthRoleGetResponse.class)
                        .getPermList()) {
            Permissions.toGrant(permission)
                    .ifPresentOrElse(
                            policy::addGrants,
                            () ->
                                    left.add(
                                            "a permission of the role %s: its range from %s is invalid"
                                                    .formatted(
                                                            Grants.quote(Bytes.utf8(role)),
                                                            Grants.quote(
                                                                    Bytes.wrap(
                                                                            permission
                                                                                    .getKey()
                                                                                    .toByteArray())))));
        }
        return policy.build();
    }

    private SourceUsers.User user(String name) throws InterruptedException {
        List<String> roles =
                source.call(
                                "Auth/UserGet",
                                AuthUserGetRequest.newBuilder().setName(name).build(),
                                AuthUserGetResponse.getDefaultInstance(),
                                AuthUserGetResponse.class)
                        .getRolesList();
        return new SourceUsers.User(
                StoredUser.newBuilder()
                        .setName(name)
                        .addAllPolicies(roles)
                        .setByCertificate(byCertificate)
                        .build(),
                List.of());
    }

    private List<String> advice() {
        return List.of(
                "etcd gives out no passwords: "
                        + (byCertificate
                                ? "these users are known by the common name of their certificates; give those without one"
                                : "give each of these users")
                        + " a new password with 'etcdctl user passwd NAME'",
                "then turn authentication on with 'etcdctl auth enable'",
                "a user who compacts, such as an API server, needs the right to write the key compact_rev_key, as a permission of its own");
    }
}
