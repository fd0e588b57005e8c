package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.Storage;

/** The storage of one group on a node with many groups. It creates and frees the logs of generations on request. */
public interface HostedStorage extends Storage {

    /** Creates an empty log and snapshot store for an engine, unless they exist. */
    void assign(int log, String engine);

    /** Frees a closed log and its snapshots for good, if they exist. */
    void destroy(int log);

    /** As {@link #putNote}, but the record is durable only after the next sync, or the closing, of the node. */
    void putNoteWithoutSync(int key, Bytes note);
}
