package io.quorate.simulation.groups;

import io.quorate.api.Bytes;
import io.quorate.api.FeedEvent;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.testkit.submit.FeedReaders;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Compares the positions and the feeds of one life of a group with its {@link Ledger}. */
final class LedgerPositions implements FeedReaders.Check<Integer> {
    private final Ledger ledger;
    private final Consumer<String> violations;
    private final FeedReaders<Integer> readers;

    /** The number of commands up to each index that a feed or a read has named. */
    private final NavigableMap<Long, Integer> counts = new TreeMap<>();

    private Positioned<Integer> latest = new Positioned<>(0, Position.START);

    LedgerPositions(Ledger ledger, Consumer<String> violations, Consumer<String> happened) {
        this.ledger = ledger;
        this.violations = violations;
        this.readers = new FeedReaders<>(this, 0, happened);
    }

    FeedReaders<Integer> readers() {
        return readers;
    }

    /** The number and the position of the latest command that a client knows. */
    Positioned<Integer> latest() {
        return latest;
    }

    void onWritten(int number, Position position) {
        if (number > latest.value()) {
            latest = new Positioned<>(number, position);
        }
    }

    @Override
    public Integer onEvent(Integer reached, FeedEvent<Bytes, Bytes> event) {
        if (!(event instanceof FeedEvent.Command<Bytes, Bytes> applied)) {
            return onState(new Positioned<>(reached, event.place().position()));
        }
        if (!ledger.command(reached + 1).equals(Optional.of(applied.command()))) {
            violations.accept("a feed has another command than number " + (reached + 1));
        }
        return onState(new Positioned<>(reached + 1, event.place().position()));
    }

    @Override
    public Integer onState(Positioned<Integer> state) {
        long index = state.position().index();
        int count = state.value();
        Map.Entry<Long, Integer> before = counts.floorEntry(index);
        Map.Entry<Long, Integer> after = counts.ceilingEntry(index);
        if ((before != null && before.getValue() > count) || (after != null && after.getValue() < count)) {
            violations.accept("readers differ in the commands up to " + state.position());
        }
        counts.put(index, count);
        return count;
    }
}
