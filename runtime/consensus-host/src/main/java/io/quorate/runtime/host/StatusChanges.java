package io.quorate.runtime.host;

import io.quorate.api.EngineEvent.Kind;
import io.quorate.api.NodeId;
import io.quorate.runtime.CoreStatus;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Publishes an event for each change of leader, role or epoch in the core's status, unless the core has published that
 * change itself.
 *
 * <p>Invariant: listeners receive each change once.
 */
final class StatusChanges {

    private final Map<Kind, Leadership> publishedByHost = new EnumMap<>(Kind.class);
    private final Set<Kind> publishedByCore = EnumSet.noneOf(Kind.class);
    private Leadership known;

    private record Leadership(Optional<NodeId> leader, String role, long epoch) {

        static Leadership of(CoreStatus status) {
            return new Leadership(status.leader(), status.role(), status.epoch());
        }
    }

    /** Publishes an event to the listeners. */
    interface Publisher {
        void publish(Kind kind, String detail);
    }

    /** Starts from the replica's initial role and epoch, with no known leader. */
    StatusChanges(CoreStatus status) {
        known = new Leadership(Optional.empty(), status.role(), status.epoch());
    }

    /**
     * Records that the core publishes an event of this kind.
     *
     * @return false if the event is a duplicate, because the host has already published this change
     */
    boolean isNew(Kind kind, CoreStatus now) {
        publishedByCore.add(kind);
        return !Leadership.of(now).equals(publishedByHost.get(kind));
    }

    /** Publishes all changes since the last call that the core has not published itself. */
    void publishChanges(CoreStatus now, Publisher publisher) {
        Leadership before = known;
        known = Leadership.of(now);
        if (now.epoch() != before.epoch) {
            publish(Kind.EPOCH_CHANGED, "enters epoch " + now.epoch(), publisher);
        }
        if (!now.role().equals(before.role)) {
            publish(Kind.ROLE_CHANGED, "is " + now.role() + " now", publisher);
        }
        if (!now.leader().equals(before.leader)) {
            String text = now.leader().map(node -> "node " + node + " leads").orElse("nobody leads");
            publish(Kind.LEADER_CHANGED, text, publisher);
        }
        publishedByCore.clear();
    }

    private void publish(Kind kind, String detail, Publisher publisher) {
        if (!publishedByCore.contains(kind)) {
            publishedByHost.put(kind, known);
            publisher.publish(kind, detail);
        }
    }
}
