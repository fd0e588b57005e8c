package io.quorate.runtime.generation;

import static io.quorate.fuzz.Samples.MEMBERS;
import static io.quorate.fuzz.Samples.MEMBERSHIP;
import static io.quorate.fuzz.Samples.SELF;
import static io.quorate.fuzz.Samples.SETTINGS;
import static io.quorate.fuzz.Samples.SNAPSHOT;
import static io.quorate.fuzz.Samples.VALUE;
import static io.quorate.fuzz.Samples.generation;

import io.quorate.api.ConsensusException;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import java.util.List;
import java.util.Optional;

/** The commands, messages and records of a change of engine. */
public final class GenerationParsers {

    private GenerationParsers() {}

    public static Parser seals() {
        Seal.Open open = new Seal.Open(4, MEMBERS, 1, 2);
        return Parser.<Seal>ofCodec(
                command -> Seal.decode(Parser.required(Optional.of(command).filter(Seal::isSeal))),
                Seal::encode,
                List.of(
                        new Seal.Close("raft", SETTINGS, List.of(SELF)),
                        open,
                        new Seal.Reopen(4, "why"),
                        new Seal.Resume(open, 9),
                        new Seal.Blank()));
    }

    public static Parser controlMessages() {
        return Parser.<ControlMessage>ofCodec(
                input -> ControlMessage.decode(Parts.kind(input), Parts.body(input)),
                message -> Parts.prefixed(message.kind(), message.encode()),
                List.of(
                        new ControlMessage.PrecheckRequest(1, 2, "raft", 1, SETTINGS, MEMBERSHIP, VALUE),
                                new ControlMessage.PrecheckResponse(1, "why", true),
                        new ControlMessage.GenerationRequest(1),
                                new ControlMessage.GenerationReport(generation(1), SNAPSHOT),
                        new ControlMessage.Fetch(7, 0), new ControlMessage.Chunk(7, 0, VALUE)));
    }

    public static Parser joinPoints() {
        return Parser.ofCodec(JoinPoint::decode, JoinPoint::encode, List.of(new JoinPoint(generation(1), SNAPSHOT, 2)));
    }

    public static Parser chains() {
        return Parser.ofCodec(
                        note -> GenerationChain.of(Optional.of(note)).orElseThrow(),
                        GenerationChain::encode,
                        List.of(new GenerationChain(generation(1), List.of(generation(0)))))
                .refusingWith(ConsensusException.class);
    }
}
