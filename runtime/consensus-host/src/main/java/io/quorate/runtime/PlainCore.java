package io.quorate.runtime;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.MembershipChange;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import java.util.List;

/**
 * A core that supports neither snapshot transfer, nor membership changes, nor leadership transfer. Its engine must not
 * declare the corresponding {@link io.quorate.api.Capability capabilities}.
 *
 * <p>The host may still take snapshots of the state machine. The core ignores them: it keeps its entire log, and
 * replays it at a restart.
 *
 * @param <M> the core's messages
 */
public interface PlainCore<M> extends ProtocolCore<M> {

    @Override
    default void restore(SnapshotInfo snapshot) {}

    /** The members never change, so no older membership can mislead an election. */
    @Override
    default void joinedAt(long position) {}

    @Override
    default Bytes snapshotHeader(long position) {
        return Bytes.EMPTY;
    }

    @Override
    default void onLoaded(long firstLsn, List<Bytes> records, Effects<M> effects) {}

    @Override
    default void onSnapshotTaken(SnapshotInfo snapshot, Effects<M> effects) {}

    @Override
    default void onSnapshotOffered(NodeId from, M message, SnapshotInfo snapshot, Effects<M> effects) {}

    @Override
    default void onSnapshotInstalled(NodeId from, SnapshotInfo snapshot, Effects<M> effects) {}

    @Override
    default void onSnapshotSent(NodeId to, SnapshotInfo snapshot, boolean complete, Effects<M> effects) {}

    @Override
    default void onMembershipRequested(long id, MembershipChange change, Effects<M> effects) {
        effects.refuse(id, new ConsensusError.Invalid("the members of this group stay the same"));
    }

    @Override
    default void onTransferRequested(long id, NodeId target, Effects<M> effects) {
        effects.refuse(id, new ConsensusError.Invalid("this group does not transfer leadership"));
    }
}
