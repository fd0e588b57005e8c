package com.example.stock;

import com.example.stock.StockCommand.Deliver;
import com.example.stock.StockCommand.Discontinue;
import com.example.stock.StockCommand.Level;
import com.example.stock.StockCommand.Take;
import io.quorate.api.NamedQuery;
import io.quorate.api.TypedStateMachine;
import io.quorate.codec.records.RecordCodec;
import io.quorate.codec.records.Since;
import io.quorate.codec.records.SnapshotCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How many of each article a warehouse has. Version 2 also knows their shelves. */
final class Stock extends TypedStateMachine<StockCommand<?>, Object> {

    static final NamedQuery<Long, List<Level>> BELOW =
            NamedQuery.of("below", RecordCodec.of(Long.class), RecordCodec.listOf(Level.class));

    record State(Map<String, Long> counts, @Since(2) SortedMap<String, String> shelves) {}

    private static final SnapshotCodec<State> SNAPSHOTS = SnapshotCodec.of(State.class);

    private State state = new State(new TreeMap<>(), new TreeMap<>());

    Stock() {
        super(StockCommand.CODEC, StockCommand.CODEC.results());
        declareQuery(BELOW, this::below);
    }

    @Override
    public int stateMachineVersion() {
        return 2;
    }

    @Override
    protected Object execute(StockCommand<?> command) {
        return switch (command) {
            case Take take -> take(take.article(), take.count());
            case Deliver delivery -> deliver(delivery);
            case Discontinue(String article) -> {
                state.counts().remove(article);
                state.shelves().remove(article);
                yield null;
            }
        };
    }

    private boolean take(String article, int count) {
        long left = state.counts().getOrDefault(article, 0L) - count;
        if (left >= 0) {
            state.counts().put(article, left);
        }
        return left >= 0;
    }

    private Level deliver(Deliver delivery) {
        String article = delivery.article();
        if (delivery.shelf() != null) {
            state.shelves().put(article, delivery.shelf());
        }
        return new Level(article, state.counts().merge(article, (long) delivery.count(), Long::sum));
    }

    private List<Level> below(long count) {
        return state.counts().entrySet().stream()
                .filter(entry -> entry.getValue() < count)
                .map(entry -> new Level(entry.getKey(), entry.getValue()))
                .toList();
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        SNAPSHOTS.save(state, out);
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        state = SNAPSHOTS.load(in);
    }
}
