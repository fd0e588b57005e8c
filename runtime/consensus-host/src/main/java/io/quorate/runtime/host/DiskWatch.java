package io.quorate.runtime.host;

import io.quorate.api.EngineEvent;
import io.quorate.runtime.Effects;
import io.quorate.runtime.host.link.PeerGate;
import io.quorate.runtime.host.loop.HostedLog;
import io.quorate.runtime.support.SyncWatch;

/**
 * Reports a log whose records wait while no sync ends. What follows for leadership is up to the core. Time is counted
 * in ticks, which a paused process misses. Used on the loop lane.
 */
final class DiskWatch {

    private final HostedLog<?> log;
    private final PeerGate handshake;
    private final Effects<?> effects;
    private final SyncWatch syncs = new SyncWatch();

    DiskWatch(HostedLog<?> log, PeerGate handshake, Effects<?> effects) {
        this.handshake = handshake;
        this.log = log;
        this.effects = effects;
    }

    /** Checks the log, after the replica has run for this long since the last check. */
    void onElapsed(long nanos, long decided) {
        boolean wasStalled = syncs.isStalled();
        // A new engine writes nothing to its log until its handshake is stored.
        boolean isWaiting = log.durableLsn() < log.lastLsn() || handshake.isSaving();
        syncs.look(nanos, log.durableLsn(), isWaiting);
        if (syncs.isStalled() && !wasStalled) {
            effects.event(
                    EngineEvent.Kind.DISK_STALLED,
                    decided,
                    "no sync of the log has ended for " + SyncWatch.TIMEOUT.toSeconds() + " s");
        } else if (wasStalled && !syncs.isStalled()) {
            effects.event(EngineEvent.Kind.DISK_RESUMED, decided, "the log is synced again");
        }
    }
}
