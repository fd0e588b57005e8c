package io.quorate.cli.local;

import io.quorate.admin.access.TokenText;
import io.quorate.admin.access.UsersText;
import io.quorate.admin.wire.Role;
import io.quorate.api.internal.DurableFiles;
import io.quorate.cli.tls.SecretFiles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Creates the first users of a new cluster: an admin, a writer and a reader with a token each, and one entry that
 * identifies all nodes by their certificates.
 */
final class NewUsers {

    private NewUsers() {}

    /** Writes the users file and the tokens, replacing existing ones. */
    static void writeTo(ClusterFolder folder, String cluster) throws IOException {
        Folders.recreate(folder.tokens());
        StringBuilder text = new StringBuilder(header(folder, cluster));
        for (Role role : List.of(Role.ADMIN, Role.WRITE, Role.READ)) {
            String token = TokenText.make(role.word());
            SecretFiles.write(folder.token(role), token + "\n");
            text.append(UsersText.line(token, role, Optional.empty())).append('\n');
        }
        DurableFiles.write(folder.users(), text.toString());
    }

    private static String header(ClusterFolder folder, String cluster) {
        return """
        # The users of this cluster: NAME ROLE, and the user's token or certificate.
        # Roles: read; write, which reads too; node; admin, which may do everything.
        # To add a user:  quorate token new NAME --role ROLE --users %s
        # Running nodes notice changes.
        nodes node uri quorate://%s/node/*
        """.formatted(folder.relativePath(folder.users()), cluster);
    }
}
