package io.quorate.cli.namespace;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.server.route.PortState;

/** The own ports of a namespace, as the nodes report them. */
final class ReportedPorts {

    private static final int POLLS_MAX = 50;
    private static final long POLL_MILLIS = 100;

    private ReportedPorts() {}

    static PortState state(NamespaceNode node, Namespace namespace, String protocol) {
        return PortState.of(node.getOwnPorts(), namespace, protocol, node.getPortOffset());
    }

    /** Gives the running nodes a few seconds to try the ports, and returns the last overview. */
    static NamespaceOverview await(NamespaceClient client, NamespaceOverview first, String name)
            throws InterruptedException {
        NamespaceOverview overview = first;
        for (int i = 0; i < POLLS_MAX && isPending(overview, name); i++) {
            Thread.sleep(POLL_MILLIS);
            overview = client.overview();
        }
        return overview;
    }

    private static boolean isPending(NamespaceOverview overview, String name) {
        Namespace namespace = NamespaceClient.find(overview, name).getEntry();
        return overview.getNodesList().stream().anyMatch(node -> node.getUp() && isPending(node, namespace));
    }

    private static boolean isPending(NamespaceNode node, Namespace namespace) {
        return namespace.getPortsMap().keySet().stream()
                .filter(node::containsAddresses)
                .anyMatch(protocol -> state(node, namespace, protocol) == PortState.UNREPORTED);
    }
}
