package io.quorate.server.users;

import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.admin.wire.Role;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Operators;
import io.quorate.kv.protocol.access.UserEditor;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps a caller of {@code default} who has not proved to be an operator from becoming one by a change of users. */
final class Confinement {

    private Confinement() {}

    /**
     * Whether a change is confined. That of a user who was removed while it waited is too. Where callers without
     * credentials are operators, there is nothing to gain.
     */
    static boolean holdsFor(String user, UserTable before, CallerLookup callers) {
        if (callers.namespace().isPresent()) {
            return false;
        }
        UserIndex users = new UserIndex(before);
        boolean isOpen = !callers.hasFile()
                && users.anonymous()
                        .filter(rights -> rights.isOperator() && rights.has(Role.ADMIN))
                        .isPresent();
        return !isOpen && !users.user(user).map(Operators::includes).orElseGet(() -> callers.isInFile(user));
    }

    /**
     * Returns the changed table, in which those who would become operators are confined.
     *
     * @throws KvFailure if it changes an operator, or what callers without credentials may do
     */
    static UserTable apply(UserTable before, UserTable after) {
        UserEditor old = new UserEditor(before);
        UserEditor next = new UserEditor(after);
        for (StoredUser user : before.getUsersList()) {
            if (Operators.includes(user) && !next.user(user.getName()).equals(Optional.of(user))) {
                throw denied("change the operator " + user.getName());
            }
        }
        for (StoredUser user : after.getUsersList()) {
            if (Operators.includes(user)
                    && old.user(user.getName()).filter(Operators::includes).isEmpty()) {
                next.put(user.toBuilder().setConfined(true).build());
            }
        }
        boolean keepsDefault = old.user(AccessControl.DEFAULT_USER).equals(next.user(AccessControl.DEFAULT_USER));
        if (isOpen(after) && !(isOpen(before) && keepsDefault)) {
            throw denied("give rights to callers without a login");
        }
        return next.table();
    }

    /**
     * An operator may enter every namespace. So while one of them requires a login, those who get into {@code default}
     * without a secret must not add an operator, or give one a new secret.
     *
     * @throws KvFailure if the change does, and its author has not proved to be an operator
     */
    static void protectNamespaces(String user, UserTable before, UserTable after, CallerLookup callers) {
        boolean isProved = callers.isInFile(user)
                || new UserIndex(before)
                        .user(user)
                        .filter(own -> Operators.includes(own) && !own.getAnyPassword())
                        .isPresent();
        if (!isProved
                && callers.prefixes().areRequired().getAsBoolean()
                && !operatorsIn(before).equals(operatorsIn(after))) {
            throw KvFailure.answer(
                    KvErrorCode.PERMISSION_DENIED,
                    "a namespace requires a login, and operators may enter it, so only an operator who has logged in may add or change one; if there is none, let that namespace's admin run 'quorate user require-login off' first, or name an admin in server.users",
                    false);
        }
    }

    private static Set<StoredUser> operatorsIn(UserTable table) {
        return table.getUsersList().stream().filter(Operators::includes).collect(Collectors.toSet());
    }

    private static boolean isOpen(UserTable table) {
        return new UserIndex(table).anonymous().isPresent();
    }

    private static KvFailure denied(String what) {
        return KvFailure.answer(
                KvErrorCode.PERMISSION_DENIED,
                "only an operator may " + what + "; 'quorate user list' names them",
                false);
    }
}
