package com.example.shop;

import io.quorate.api.Command;
import io.quorate.api.TypedStateMachine;
import io.quorate.codec.records.RecordCodec;
import io.quorate.codec.records.SnapshotCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** Version 1 of the {@link Shop}, which has no gifts and no refunds, and calls a customer a buyer. */
final class ShopV1 extends TypedStateMachine<ShopV1.ShopCommand<?>, Object> {

    sealed interface ShopCommand<R> extends Command<R> {}

    record Hold(String seat, String customer) implements ShopCommand<Instant> {}

    record Buy(String seat, String customer) implements ShopCommand<Ticket> {}

    record Ticket(String seat, String buyer) {}

    record State(Map<String, String> holds, Map<String, Ticket> tickets) {}

    private static final RecordCodec<ShopCommand<?>> COMMANDS = RecordCodec.of(ShopCommand.class);
    private static final SnapshotCodec<State> SNAPSHOTS = SnapshotCodec.of(State.class);

    private State state = new State(new TreeMap<>(), new TreeMap<>());

    ShopV1() {
        super(COMMANDS, COMMANDS.results());
    }

    @Override
    public int stateMachineVersion() {
        return 1;
    }

    @Override
    protected Object execute(ShopCommand<?> command) {
        return switch (command) {
            case Hold(String seat, String customer) -> hold(seat, customer);
            case Buy(String seat, String customer) -> buy(seat, customer);
        };
    }

    private Instant hold(String seat, String customer) {
        if (state.holds().containsKey(seat) || state.tickets().containsKey(seat)) {
            throw new IllegalStateException(seat + " is taken");
        }
        Instant expiry = groupContext().now().plus(Duration.ofMinutes(15));
        groupContext().setTimer(seat, expiry);
        state.holds().put(seat, customer);
        return expiry;
    }

    private Ticket buy(String seat, String customer) {
        if (!state.holds().remove(seat, customer)) {
            throw new IllegalStateException(customer + " does not hold " + seat);
        }
        groupContext().cancelTimer(seat);
        Ticket ticket = new Ticket(seat, customer);
        state.tickets().put(seat, ticket);
        return ticket;
    }

    @Override
    protected void onGroupTimer(String seat) {
        state.holds().remove(seat);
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
