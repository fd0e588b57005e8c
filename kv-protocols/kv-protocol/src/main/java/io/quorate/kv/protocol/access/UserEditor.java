package io.quorate.kv.protocol.access;

import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Changes a copy of a table of users. Not thread-safe. */
public final class UserEditor {

    private final UserTable original;
    private final Map<String, StoredUser> users = new TreeMap<>();
    private final Map<String, Policy> policies = new TreeMap<>();
    private boolean loginRequired;

    public UserEditor(UserTable original) {
        this.original = original;
        replaceWith(original);
    }

    /** A user without rights, and without a way to log in. */
    public static StoredUser.Builder newUser(String name) {
        return StoredUser.newBuilder().setName(name).setSecrets(Passwords.newSecrets());
    }

    /** What {@link AccessControl#DEFAULT_USER} is at a node without a users file, until stored. */
    public static StoredUser.Builder newDefaultUser() {
        return newUser(AccessControl.DEFAULT_USER).setAnyPassword(true).setRole(Role.ADMIN.word());
    }

    /** The table before any change. */
    public UserTable original() {
        return original;
    }

    /** Takes over all but the revision of another table. */
    public void replaceWith(UserTable table) {
        users.clear();
        policies.clear();
        table.getUsersList().forEach(this::put);
        table.getPoliciesList().forEach(this::put);
        loginRequired = table.getLoginRequired();
    }

    public Optional<StoredUser> user(String name) {
        return Optional.ofNullable(users.get(name));
    }

    public Optional<Policy> policy(String name) {
        return Optional.ofNullable(policies.get(name));
    }

    public void put(StoredUser user) {
        users.put(user.getName(), user);
    }

    public void put(Policy policy) {
        policies.put(policy.getName(), policy);
    }

    /** Returns whether there was such a user. */
    public boolean removeUser(String name) {
        return users.remove(name) != null;
    }

    /** Also takes the policy from its users. Returns whether there was such a policy. */
    public boolean removePolicy(String name) {
        users.replaceAll((same, user) -> user.toBuilder()
                .clearPolicies()
                .addAllPolicies(user.getPoliciesList().stream()
                        .filter(policy -> !policy.equals(name))
                        .toList())
                .build());
        return policies.remove(name) != null;
    }

    public void setLoginRequired(boolean required) {
        loginRequired = required;
    }

    /**
     * The changed table, with the revision of the original.
     *
     * @throws io.quorate.kv.protocol.KvFailure with {@code INVALID_OPERATION} if it is not valid
     */
    public UserTable table() {
        UserTable table = original.toBuilder()
                .setLoginRequired(loginRequired)
                .clearUsers()
                .addAllUsers(users.values())
                .clearPolicies()
                .addAllPolicies(policies.values())
                .build();
        UserRules.check(table);
        return table;
    }
}
