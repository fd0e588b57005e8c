package io.quorate.testkit.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Describes a schedule (the sequence of steps by which the search reached a state) as text, with one line for each
 * step.
 */
final class ScheduleText<M> {

    private final Packets<M> packets;

    ScheduleText(Packets<M> packets) {
        this.packets = packets;
    }

    List<String> of(List<Paths.Step> steps) {
        List<String> lines = new ArrayList<>();
        for (Paths.Step step : steps) {
            lines.add(String.format(Locale.ROOT, "%3d  node %d %s", lines.size() + 1, step.node() + 1, text(step)));
        }
        return lines;
    }

    private String text(Paths.Step step) {
        Action action = step.action();
        String slow = action.slow() ? ", and its disk is slow" : "";
        return switch (action.kind()) {
            case DELIVERY ->
                "receives from node "
                        + packets.get(action.number()).from()
                        + " "
                        + packets.message(action.number())
                        + (step.again() ? ", which will come again" : "")
                        + slow;
            case ELECTION -> "has an election timeout" + slow;
            case PULSE -> "sees a little time pass" + slow;
            case PROPOSAL -> "is handed command c" + action.number() + slow;
            case READ -> "begins read " + action.number() + slow;
            case SYNC -> "has synced " + (action.slow() ? action.number() + " writes" : "all it wrote");
            case CRASH -> "crashes, loses what was not synced, and comes back" + slow;
        };
    }
}
