package io.quorate.server.namespace;

import io.quorate.runtime.node.NestedNode;
import java.io.IOException;

/** The files of the log that a node's further namespaces share. The methods block. */
interface LogFiles {
    boolean exists();

    /** Starts a node on the log, which is created if it does not exist. */
    NestedNode open(NestedNode.LogCheck check);

    /** Puts the log and the folders of all its replicas out of use. */
    void setAside() throws IOException;
}
