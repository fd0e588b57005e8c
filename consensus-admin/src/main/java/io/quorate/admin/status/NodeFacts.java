package io.quorate.admin.status;

import io.quorate.api.Concern;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * What the status of an application's replica says about the node that it runs on.
 *
 * @param transport the name of its transport
 * @param storage the name of its storage
 * @param folder the directory of that storage
 * @param concerns those of the node that its replicas do not know of; it must not block
 */
public record NodeFacts(
        String transport, String storage, Path folder, Supplier<List<Concern>> concerns) {}
