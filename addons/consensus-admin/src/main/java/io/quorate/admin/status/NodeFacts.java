package io.quorate.admin.status;

import java.nio.file.Path;

/**
 * What the status of an application's replica says about the node that it runs on.
 *
 * @param transport the name of its transport
 * @param storage the name of its storage
 * @param folder the directory of that storage
 */
public record NodeFacts(String transport, String storage, Path folder) {}
