package com.example.seats;

import io.quorate.api.Codec;

/**
 * A command of {@link Seats}.
 *
 * @param seconds how long a hold lasts from now on
 */
record Request(Kind kind, String seat, int seconds) {

    enum Kind {
        HOLD,
        BUY,
        /** Since version 2. */
        EXTEND
    }

    static final Codec<Request> CODEC = Codec.text(Request::parse);

    Request {
        if (seat.length() > 100) {
            throw new IllegalArgumentException("the name of a seat has at most 100 characters");
        }
    }

    private static Request parse(String text) {
        String[] words = text.split(" ", 3);
        return new Request(Kind.valueOf(words[0]), words[2], Integer.parseInt(words[1]));
    }

    @Override
    public String toString() {
        return kind + " " + seconds + " " + seat;
    }
}
