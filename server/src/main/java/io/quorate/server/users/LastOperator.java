package io.quorate.server.users;

import io.quorate.admin.access.Users;
import io.quorate.admin.access.UsersFile;
import io.quorate.admin.v1.StoredUser;
import io.quorate.admin.v1.UserTable;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Operators;
import io.quorate.server.credentials.NodeCredentials;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps a change of the users of {@code default} from locking everybody out of the cluster.
 *
 * @param file the users file of this node
 * @param takesCertificates whether this node verifies the certificates of clients
 */
record LastOperator(Optional<Users> file, boolean takesCertificates, Instant now) {

    private static final Instant END_OF_TIME = Instant.ofEpochMilli(Long.MAX_VALUE);

    static LastOperator at(NodeCredentials node) {
        return new LastOperator(
                node.users().map(UsersFile::get),
                node.tls().flatMap(KvTls::trust).isPresent(),
                Instant.now());
    }

    /**
     * A table that had no admin may change, since its confined admins still manage their users. One whose admins had
     * only expiring tokens may renew them.
     *
     * @throws KvFailure if the change takes away the last admin among the operators, now or when a token expires
     */
    void requireKept(UserTable before, UserTable after) {
        if (hasAdmin(before, now) && !hasAdmin(after, now)) {
            throw KvFailure.answer(
                    KvErrorCode.INVALID_OPERATION,
                    "this change would leave no operator who can log in and administer the cluster; first add one, as by 'quorate user add NAME --role admin' or 'ACL SETUSER NAME on >PASSWORD ~* &* +@all'",
                    false);
        }
        if (hasAdmin(before, END_OF_TIME) && !hasAdmin(after, END_OF_TIME)) {
            throw KvFailure.answer(
                    KvErrorCode.INVALID_OPERATION,
                    "this change would leave no operator who can administer the cluster once the admins' tokens have expired; first give an admin a password, or a token without --days",
                    false);
        }
    }

    private boolean hasAdmin(UserTable table, Instant time) {
        return file.filter(users -> users.hasAdmin(time)).isPresent()
                || Operators.admins(table).stream().anyMatch(user -> canLogIn(user, table, time));
    }

    private boolean canLogIn(StoredUser user, UserTable table, Instant time) {
        boolean isRefused =
                user.getName().equals(AccessControl.DEFAULT_USER) && (file.isPresent() || table.getLoginRequired());
        return (user.getAnyPassword() && !isRefused)
                || (user.getByCertificate() && takesCertificates)
                || user.getSecrets().getPasswordsCount() > 0
                || user.getSecrets().getTokensList().stream()
                        .anyMatch(token -> token.getUntilMillis() == 0 || time.toEpochMilli() < token.getUntilMillis());
    }
}
