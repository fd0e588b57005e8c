package io.quorate.testkit.search;

import io.quorate.testkit.search.Action.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * A fixed schedule that leads to the state where a search begins. Its steps do not count against the search's bounds.
 */
public final class Prologue {

    /**
     * The offset of the numbers of the prologue's commands, so that they differ from the commands that the search
     * proposes.
     */
    static final int COMMAND_OFFSET = 100;

    /** The empty prologue: the search begins with a new cluster. */
    public static final Prologue NONE = new Prologue(List.of());

    /**
     * One event of the prologue.
     *
     * @param from the sender, for a delivery
     * @param message the simple name of the message's class, for a delivery
     */
    record Line(Kind kind, int node, int from, String message) {}

    private final List<Line> lines;

    private Prologue(List<Line> lines) {
        this.lines = lines;
    }

    private Prologue with(Line line) {
        List<Line> more = new ArrayList<>(lines);
        more.add(line);
        return new Prologue(List.copyOf(more));
    }

    List<Line> lines() {
        return lines;
    }

    /** A node has an election timeout. */
    public Prologue election(int node) {
        return with(new Line(Kind.ELECTION, node, 0, ""));
    }

    /** A client sends a command to a leader. */
    public Prologue proposal(int node) {
        return with(new Line(Kind.PROPOSAL, node, 0, ""));
    }

    /** A client begins a linearizable read. */
    public Prologue read(int node) {
        return with(new Line(Kind.READ, node, 0, ""));
    }

    public Prologue pulse(int node) {
        return with(new Line(Kind.PULSE, node, 0, ""));
    }

    public Prologue crash(int node) {
        return with(new Line(Kind.CRASH, node, 0, ""));
    }

    /** The newest message of this kind in transit between two nodes arrives. */
    public Prologue delivery(int from, int to, Class<?> message) {
        return with(new Line(Kind.DELIVERY, to, from, message.getSimpleName()));
    }
}
