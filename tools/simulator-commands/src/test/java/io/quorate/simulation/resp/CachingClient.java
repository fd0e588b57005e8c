package io.quorate.simulation.resp;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Keeps a copy of the register until it is invalidated. In the end, the copy must be current. */
final class CachingClient extends RespClient {

    private boolean isTracking;
    private boolean isWaiting;
    private boolean hasCopy;
    private Object copy;

    CachingClient(RespWorld world, RespNode node) {
        super(world, node);
    }

    @Override
    void act() {
        if (!isWaiting && !hasCopy && random.chance(0.3)) {
            isWaiting = true;
            send(
                    isTracking
                            ? List.of(List.of("get", DecidedUnits.REGISTER))
                            : List.of(List.of("hello", "3"), List.of("client", "tracking", "on")));
        }
    }

    @Override
    void onReply(Object reply) {
        if (reply instanceof List<?> parts) {
            if (parts.get(0).equals("invalidate")) {
                hasCopy = false;
                world.note("an invalidation");
            }
            return;
        }
        isWaiting = false;
        if (!(reply instanceof Replies.Failure)) {
            hasCopy = isTracking;
            copy = reply;
            isTracking = true;
        }
    }

    @Override
    Optional<String> pendingGoal() {
        return hasCopy && !Objects.equals(copy, world.model.run(0, Command.of("get", DecidedUnits.REGISTER)))
                ? Optional.of("the cached register " + copy + " is invalidated")
                : Optional.empty();
    }
}
