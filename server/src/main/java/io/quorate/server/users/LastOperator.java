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

    static LastOperator at(NodeCredentials node) {
        return new LastOperator(
                node.users().map(UsersFile::get),
                node.tls().flatMap(KvTls::trust).isPresent(),
                Instant.now());
    }

    /**
     * A table that had no admin may change, since its confined admins still manage their users.
     *
     * @throws KvFailure if the change takes away the last admin among the operators
     */
    void requireKept(UserTable before, UserTable after) {
        if (hasAdmin(before) && !hasAdmin(after)) {
            throw KvFailure.answer(
                    KvErrorCode.INVALID_OPERATION,
                    "this change would leave no operator who can log in and administer the cluster; first add one, as by 'quorate user add NAME --role admin' or 'ACL SETUSER NAME on >PASSWORD ~* &* +@all'",
                    false);
        }
    }

    private boolean hasAdmin(UserTable table) {
        return file.filter(users -> users.hasAdmin(now)).isPresent()
                || Operators.admins(table).stream().anyMatch(user -> canLogIn(user, table));
    }

    private boolean canLogIn(StoredUser user, UserTable table) {
        boolean isRefused =
                user.getName().equals(AccessControl.DEFAULT_USER)
                        && (file.isPresent() || table.getLoginRequired());
        return (user.getAnyPassword() && !isRefused)
                || (user.getByCertificate() && takesCertificates)
                || user.getSecrets().getPasswordsCount() > 0
                || user.getSecrets().getTokensList().stream()
                        .anyMatch(
                                token ->
                                        token.getUntilMillis() == 0
                                                || now.toEpochMilli() < token.getUntilMillis());
    }
}
