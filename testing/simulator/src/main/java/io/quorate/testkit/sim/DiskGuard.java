package io.quorate.testkit.sim;

import java.io.IOException;

/** A hook that runs before every call to a {@link SimDisk}. */
@FunctionalInterface
public interface DiskGuard {

    /** The kinds of call. */
    enum Call {
        OPEN,
        LIST,
        READ,
        WRITE,
        RESIZE,
        SYNC,
        RENAME,
        REMOVE,
        SYNC_NAMES
    }

    /** Lets every call pass. */
    DiskGuard NONE = (call, name) -> {};

    /** Called before the call has any effect. An exception prevents the effect: this is how simulated nodes die. */
    void enter(Call call, String name) throws IOException;
}
