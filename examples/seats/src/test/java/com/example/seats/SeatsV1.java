package com.example.seats;

import io.quorate.api.Codec;
import io.quorate.api.TypedStateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/** Version 1 of {@link Seats}, in which a hold cannot be extended. */
final class SeatsV1 extends TypedStateMachine<SeatsV1.Request, Boolean> {

    enum Kind {
        HOLD,
        BUY
    }

    record Request(Kind kind, String seat, int seconds) {

        static Request parse(String text) {
            String[] words = text.split(" ", 3);
            return new Request(Kind.valueOf(words[0]), words[2], Integer.parseInt(words[1]));
        }

        @Override
        public String toString() {
            return kind + " " + seconds + " " + seat;
        }
    }

    private final Set<String> taken = new TreeSet<>();

    SeatsV1() {
        super(Codec.text(Request::parse), Codec.text(Boolean::valueOf));
    }

    @Override
    public int stateMachineVersion() {
        return 1;
    }

    @Override
    protected Boolean execute(Request request) {
        Duration time = Duration.ofSeconds(request.seconds());
        return switch (request.kind()) {
            case HOLD -> taken.add(request.seat()) && groupContext().setTimer(request.seat(), time);
            case BUY -> groupContext().cancelTimer(request.seat());
        };
    }

    @Override
    protected void onGroupTimer(String seat) {
        taken.remove(seat);
    }

    @Override
    protected void save(DataOutputStream out) throws IOException {
        out.writeInt(taken.size());
        for (String seat : taken) {
            out.writeUTF(seat);
        }
    }

    @Override
    protected void load(DataInputStream in) throws IOException {
        taken.clear();
        for (int left = in.readInt(); left > 0; left--) {
            taken.add(in.readUTF());
        }
    }
}
