package com.example.seats;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** Seats that are held for a while, and then bought or free again. A hold can be extended once. */
final class Seats extends TypedStateMachine<Request, Boolean> {

    private final Set<String> taken = new TreeSet<>();
    private final Set<String> extended = new TreeSet<>();

    Seats() {
        super(Request.CODEC, Codec.text(Boolean::valueOf));
    }

    boolean isFree(String seat) {
        return !taken.contains(seat);
    }

    @Override
    public int stateMachineVersion() {
        return 2;
    }

    @Override
    protected int versionRequiredBy(Request request) {
        return request.kind() == Request.Kind.EXTEND ? 2 : 0;
    }

    @Override
    protected boolean timersRequiredBy(Request request) {
        return request.kind() != Request.Kind.BUY;
    }

    @Override
    protected Boolean execute(Request request) {
        Duration time = Duration.ofSeconds(request.seconds());
        return switch (request.kind()) {
            case HOLD -> hold(request.seat(), time);
            case BUY -> buy(request.seat());
            case EXTEND -> extend(request.seat(), time);
        };
    }

    private boolean hold(String seat, Duration time) {
        if (!taken.add(seat)) {
            return false;
        }
        groupContext().setTimer(seat, time);
        return true;
    }

    private boolean buy(String seat) {
        return groupContext().cancelTimer(seat);
    }

    @Override
    protected void onGroupTimer(String seat) {
        taken.remove(seat);
        extended.remove(seat);
    }

    private boolean extend(String seat, Duration time) {
        return groupContext().timer(seat).isPresent()
                && extended.add(seat)
                && groupContext().setTimer(seat, time);
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        write(taken, out);
        if (groupContext().versionInUse() >= 2) {
            write(extended, out);
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        taken.clear();
        extended.clear();
        read(taken, in);
        if (groupContext().versionInUse() >= 2) {
            read(extended, in);
        }
    }

    private static void write(Set<String> seats, DataOutputStream out) throws IOException {
        out.writeInt(seats.size());
        for (String seat : seats) {
            out.writeUTF(seat);
        }
    }

    private static void read(Set<String> seats, DataInputStream in) throws IOException {
        for (int left = in.readInt(); left > 0; left--) {
            seats.add(in.readUTF());
        }
    }
}
