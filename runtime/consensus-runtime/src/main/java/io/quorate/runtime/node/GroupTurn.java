package io.quorate.runtime.node;

import io.quorate.api.EngineStatus;
import io.quorate.runtime.node.WakeWindow.Stage;
import java.util.function.BooleanSupplier;

/**
 * A group's turn in the {@link WakeWindow}. It is done once the group has a leader, and the live followers have its
 * log. The group may stay awake for much longer.
 */
final class GroupTurn implements WakeWindow.Turn {
    private final HostedGroup group;
    private final PeerNodes peers;
    private final long beginNanos;
    private final BooleanSupplier isHandingOver;

    /** Begins a turn, before the group is woken. */
    GroupTurn(HostedGroup group, SharedParts node, BooleanSupplier isHandingOver) {
        this.group = group;
        this.peers = node.peers();
        this.beginNanos = node.control().nanoTime();
        this.isHandingOver = isHandingOver;
        group.forgetMessages();
    }

    @Override
    public Stage stage() {
        EngineStatus status = group.engine().status();
        boolean isAnswered = group.hasMessage() || status.peers().isEmpty();
        if (group.isClosed() || sleepsAgain()) {
            return isAnswered ? Stage.DONE : Stage.ABANDONED;
        }
        if (!isAnswered) {
            return Stage.UNANSWERED;
        }
        if (status.leader().isEmpty()) {
            return Stage.ELECTING;
        }
        return isHandingOver.getAsBoolean() || hasLaggingFollower(status) ? Stage.LED : Stage.DONE;
    }

    private boolean sleepsAgain() {
        return group.host()
                .asleep()
                .filter(state -> state.sinceNanos() - beginNanos > 0)
                .isPresent();
    }

    private boolean hasLaggingFollower(EngineStatus status) {
        return status.leading()
                && status.peers().stream()
                        .anyMatch(peer -> peer.matched() < status.decided() && peers.isAlive(peer.id()));
    }
}
