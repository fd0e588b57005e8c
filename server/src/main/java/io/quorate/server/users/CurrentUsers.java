package io.quorate.server.users;

import io.quorate.kv.protocol.access.AccessControl;
import java.util.concurrent.CompletionStage;

/** Says whether a node's copy of the stored users is that of the cluster, and makes it so. */
public interface CurrentUsers {

    /** See {@link AccessControl#isCurrent}. */
    boolean isCurrent();

    /** Reads the users linearizably. It fails as such a read of a client would. */
    CompletionStage<Void> confirmOnce();

    /** As {@link #confirmOnce}, for a call that must work without a quorum. It never fails. */
    CompletionStage<Void> tryToConfirm();
}
