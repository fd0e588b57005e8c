package io.quorate.server.group;

import java.nio.file.Path;

/**
 * What sets a group apart from the others of its node.
 *
 * @param number on the node's transport and in its log storage
 * @param folder of the group's own files
 */
public record GroupHome(int number, Path folder) {}
