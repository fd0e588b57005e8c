package io.quorate.kv.protocol.access;

import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import java.util.ArrayList;
import java.util.List;

/** Finds the {@linkplain Rights#isOperator operators} among the stored users of {@code default}. */
public final class Operators {

    private Operators() {}

    /** Whether a user is one while it is enabled. */
    public static boolean includes(StoredUser user) {
        return Rights.of(user, List.of()).isOperator();
    }

    /** Whether only this user can make others operators, not counting a users file. */
    public static boolean isLastAdmin(UserTable table, String name) {
        return admins(table).stream().map(StoredUser::getName).toList().equals(List.of(name));
    }

    /** The enabled operators with the role {@code admin}. The user {@code default} counts before it is stored too. */
    public static List<StoredUser> admins(UserTable table) {
        List<StoredUser> users = new ArrayList<>(table.getUsersList());
        if (!table.getLoginRequired()
                && new UserEditor(table).user(AccessControl.DEFAULT_USER).isEmpty()) {
            users.add(UserEditor.newDefaultUser().build());
        }
        return users.stream()
                .filter(user -> !user.getDisabled())
                .filter(user -> includes(user) && Rights.of(user, List.of()).has(Role.ADMIN))
                .toList();
    }
}
