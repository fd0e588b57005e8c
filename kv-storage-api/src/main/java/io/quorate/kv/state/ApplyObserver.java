package io.quorate.kv.state;

import io.quorate.kv.KvCommand;
import io.quorate.kv.KvOutcome;

/**
 * Follows the applying thread of a {@link VersionedStore}, which reads no clock itself. The methods must return
 * quickly, and must not throw. Internal.
 *
 * @hidden
 */
public interface ApplyObserver {

    ApplyObserver NONE = new ApplyObserver() {};

    /** The first of some commands whose changes are stored together is about to run. */
    default void onBegin() {}

    default void onApplied(long position, KvCommand command, KvOutcome outcome) {}

    /** The changes since {@link #onBegin} are in the store. */
    default void onStored() {}
}
