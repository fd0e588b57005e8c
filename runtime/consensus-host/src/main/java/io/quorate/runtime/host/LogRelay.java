package io.quorate.runtime.host;

import io.quorate.api.ConsensusError;
import io.quorate.api.LogListener;
import io.quorate.runtime.Invariant;
import org.jspecify.annotations.Nullable;

/**
 * Forwards a log's callbacks to its {@link CoreLoop}. The indirection is needed because the log is opened, with its
 * listener, before the loop can be created.
 */
final class LogRelay implements LogListener {

    private volatile @Nullable CoreLoop<?> loop;
    private volatile @Nullable ConsensusError failure;

    /** Sets the loop that gets the log's callbacks, and passes it any earlier failure of the log. */
    void connect(CoreLoop<?> created) {
        loop = created;
        ConsensusError before = failure;
        if (before != null) {
            created.fail(before);
        }
    }

    @Override
    public void durable(long lsn) {
        CoreLoop<?> target = loop;
        if (target == null) {
            throw Invariant.violation("record " + lsn + " is reported as durable before any was appended");
        }
        target.logDurable(lsn);
    }

    @Override
    public void failed(ConsensusError error) {
        failure = error;
        CoreLoop<?> target = loop;
        if (target != null) {
            target.fail(error);
        }
    }
}
