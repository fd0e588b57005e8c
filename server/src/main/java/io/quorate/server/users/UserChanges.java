package io.quorate.server.users;

import io.quorate.admin.v1.Grant;
import io.quorate.admin.v1.Policy;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.kv.protocol.access.Grants;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Describes how two tables of users differ, for the audit log. It names no secret. */
final class UserChanges {

    /** One difference. */
    record Change(String action, String target) {}

    private UserChanges() {}

    static List<Change> between(UserTable before, UserTable after) {
        List<Change> changes = new ArrayList<>();
        Map<String, Policy> policies = byName(before.getPoliciesList(), Policy::getName);
        for (Policy policy : after.getPoliciesList()) {
            Policy old = policies.remove(policy.getName());
            if (!policy.equals(old)) {
                changes.add(new Change(
                        old == null ? "add policy" : "change policy",
                        text(policy.getName(), describe(policy.getGrantsList()))));
            }
        }
        policies.keySet().forEach(name -> changes.add(new Change("remove policy", name)));
        Map<String, StoredUser> users = byName(before.getUsersList(), StoredUser::getName);
        for (StoredUser user : after.getUsersList()) {
            StoredUser old = users.remove(user.getName());
            if (!user.equals(old)) {
                changes.add(new Change(action(old, user), text(user.getName(), describe(user))));
            }
        }
        users.keySet().forEach(name -> changes.add(new Change("remove user", name)));
        if (before.getLoginRequired() != after.getLoginRequired()) {
            changes.add(new Change(after.getLoginRequired() ? "require login" : "waive login", ""));
        }
        return changes;
    }

    private static <T> Map<String, T> byName(List<T> all, Function<T, String> name) {
        Map<String, T> named = new TreeMap<>();
        all.forEach(each -> named.put(name.apply(each), each));
        return named;
    }

    private static String action(@Nullable StoredUser old, StoredUser user) {
        if (old == null) {
            return "add user";
        }
        return old.getSecrets().equals(user.getSecrets()) ? "change user" : "change user and its secrets";
    }

    private static String text(String name, List<String> rights) {
        return rights.isEmpty() ? name : name + " (" + String.join("; ", rights) + ")";
    }

    private static List<String> describe(List<Grant> grants) {
        return grants.stream().map(Grants::describe).toList();
    }

    private static List<String> describe(StoredUser user) {
        List<String> parts = new ArrayList<>(Grants.describeRights(user));
        if (user.getAnyPassword()) {
            parts.add(0, "any password");
        }
        if (user.getDisabled()) {
            parts.add(0, "disabled");
        }
        return parts;
    }
}
