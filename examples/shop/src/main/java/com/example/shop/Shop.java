package com.example.shop;

import com.example.shop.ShopCommand.Buy;
import com.example.shop.ShopCommand.Hold;
import com.example.shop.ShopCommand.Refund;
import io.quorate.api.Codec;
import io.quorate.api.NamedQuery;
import io.quorate.api.TypedStateMachine;
import io.quorate.codec.records.RecordCodec;
import io.quorate.codec.records.SnapshotCodec;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Seats that are held for 15 minutes, and then sold or free again. */
final class Shop extends TypedStateMachine<ShopCommand<?>, Object> {

    static final NamedQuery<String, Boolean> IS_FREE =
            NamedQuery.of("is-free", Codec.STRING, RecordCodec.of(Boolean.class));
    static final NamedQuery<String, List<Ticket>> TICKETS =
            NamedQuery.of("tickets", Codec.STRING, RecordCodec.listOf(Ticket.class));

    /** The customer of each seat that is held, and the ticket of each seat that is sold. */
    record State(Map<String, String> holds, Map<String, Ticket> tickets) {}

    private static final SnapshotCodec<State> SNAPSHOTS = SnapshotCodec.of(State.class);

    private State state = new State(new TreeMap<>(), new TreeMap<>());

    Shop() {
        super(ShopCommand.CODEC, ShopCommand.CODEC.results());
        declareQuery(IS_FREE, this::isFree);
        declareQuery(TICKETS, this::ticketsOf);
    }

    @Override
    public int stateMachineVersion() {
        return 2;
    }

    @Override
    protected Object execute(ShopCommand<?> command) {
        return switch (command) {
            case Hold(String seat, String customer) -> hold(seat, customer);
            case Buy(String seat, String customer, String guest) -> buy(seat, customer, guest);
            case Refund(String seat) -> state.tickets().remove(seat) != null;
        };
    }

    private Instant hold(String seat, String customer) {
        if (!isFree(seat)) {
            throw new IllegalStateException(seat + " is taken");
        }
        Instant expiry = groupContext().now().plus(Duration.ofMinutes(15));
        groupContext().setTimer(seat, expiry);
        state.holds().put(seat, customer);
        return expiry;
    }

    private Ticket buy(String seat, String customer, String guest) {
        if (!state.holds().remove(seat, customer)) {
            throw new IllegalStateException(customer + " does not hold " + seat);
        }
        groupContext().cancelTimer(seat);
        Ticket ticket = new Ticket(seat, customer, guest);
        state.tickets().put(seat, ticket);
        return ticket;
    }

    @Override
    protected void onGroupTimer(String seat) {
        state.holds().remove(seat);
    }

    boolean isFree(String seat) {
        return !state.holds().containsKey(seat) && !state.tickets().containsKey(seat);
    }

    private List<Ticket> ticketsOf(String customer) {
        return state.tickets().values().stream()
                .filter(ticket -> customer.equals(ticket.customer()))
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
