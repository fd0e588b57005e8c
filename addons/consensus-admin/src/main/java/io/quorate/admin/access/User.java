package io.quorate.admin.access;

import io.quorate.admin.wire.Role;
import java.util.Optional;

/**
 * A user of a node.
 *
 * @param name its name, in messages and logs
 * @param role decides which calls it may make
 * @param namespace the only namespace of a key-value cluster in which it has its role
 */
public record User(String name, Role role, Optional<String> namespace) {

    /** Creates a user whose line names no namespace. */
    public User(String name, Role role) {
        this(name, role, Optional.empty());
    }
}
