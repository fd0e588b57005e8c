package io.quorate.cli.cluster;

import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.Endpoints;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import java.util.List;

/** Finds the namespaces of a cluster, for the hints of commands that change its members. */
final class KnownNamespaces {
    /** A hint must leave the command its time. */
    private static final int CALLS_PER_TIMEOUT = 4;

    private KnownNamespaces() {}

    /** None if the nodes cannot say, as those of an application. */
    static List<NamespaceStatus> of(Endpoints endpoints) {
        try (KvAdmin admin = KvAdmin.create(endpoints.configForPart(CALLS_PER_TIMEOUT))) {
            return admin.namespaces()
                    .list(ListNamespacesRequest.newBuilder()
                            .setMayBeOutdated(true)
                            .build())
                    .getNamespacesList();
        } catch (KvClientException e) {
            return List.of();
        }
    }
}
