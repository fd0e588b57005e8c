package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Samples;
import java.util.Optional;

/** The messages of a replica that joins again. */
public final class RejoinParsers {

    private RejoinParsers() {}

    public static Parser messages() {
        return Parser.ofRewriter(
                input -> rewrite(Parts.kind(input), Parts.body(input)),
                Parts.prefixed(0, new RejoinMessages.Standing(true, Optional.of(Samples.MEMBERS.get(0))).encode()),
                Parts.prefixed(1, new RejoinMessages.Chunk(7, 0).encode()),
                Parts.prefixed(2, new RejoinMessages.State("history", 7).encode()));
    }

    private static Bytes rewrite(int kind, Bytes body) {
        return switch (kind) {
            case 0 -> Parts.prefixed(0, RejoinMessages.Standing.decode(body).encode());
            case 2 -> Parts.prefixed(2, RejoinMessages.State.decode(body).encode());
            default -> Parts.prefixed(1, RejoinMessages.Chunk.decode(body).encode());
        };
    }
}
