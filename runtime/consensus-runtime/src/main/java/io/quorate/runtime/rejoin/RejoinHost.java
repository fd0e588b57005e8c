package io.quorate.runtime.rejoin;

import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.api.Transport;
import io.quorate.runtime.generation.Engines;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** The folder and the address of a replica that may {@link Rejoin}. All methods may block. */
public interface RejoinHost {

    ClusterId cluster();

    NodeId self();

    /** The replica, and the peers to ask. They name the leader, which need not be among them. */
    List<Member> members();

    Engines engines();

    /**
     * Creates a transport at the replica's address, without starting it. Its handshake must name the group's first
     * engine, which {@link io.quorate.runtime.history.FirstEngine} finds if the folder does not tell.
     */
    Transport connect(UUID boot);

    /**
     * Makes room for a new storage. Called only while the replica is a learner and has a join point, once for each such
     * point.
     *
     * @param hasData false if the storage is new, or that of an unfinished rejoin
     */
    void clear(boolean hasData) throws IOException;

    /**
     * As {@link #clear}, for data that name no history. They may be the last copy of another one, so a host whose
     * {@code clear} deletes data must keep these.
     */
    default void clearUnidentified() throws IOException {
        clear(true);
    }

    /** Opens the storage, and creates it for this engine if there is none. */
    Storage openStorage(String firstEngine);
}
