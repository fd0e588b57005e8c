package io.quorate.admin.access;

import io.quorate.admin.wire.Role;

/**
 * A user of a node.
 *
 * @param name its name, in messages and logs
 * @param role decides which calls it may make
 */
public record User(String name, Role role) {}
