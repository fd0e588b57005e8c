package com.example.transfers;

import io.quorate.api.Codec;

/** Moves money between two accounts, whose names are single words. */
record Transfer(String from, String to, long amount) {

    static final Codec<Transfer> CODEC = Codec.text(Transfer::parse);

    Transfer {
        if (!from.matches("\\w{1,64}") || !to.matches("\\w{1,64}") || amount <= 0) {
            throw new IllegalArgumentException("a transfer needs two names and a positive amount");
        }
    }

    static Transfer parse(String text) {
        String[] words = text.split(" ", 3);
        return new Transfer(words[0], words[1], Long.parseLong(words[2]));
    }

    @Override
    public String toString() {
        return from + " " + to + " " + amount;
    }
}
