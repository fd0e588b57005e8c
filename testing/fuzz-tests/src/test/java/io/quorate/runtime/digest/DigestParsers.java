package io.quorate.runtime.digest;

import static io.quorate.fuzz.Samples.KEY;
import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.VALUE;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.OperationProgress;
import io.quorate.api.StateComparison;
import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Parts;
import io.quorate.fuzz.Scratch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The messages that compare states, and the mark of a state that differs. */
public final class DigestParsers {

    private DigestParsers() {}

    public static Parser messages() {
        Sample sample = new Sample(
                1,
                new RejectedPositions(2, new TreeMap<>(Map.of(3L, 4L))),
                Optional.of(new Fingerprint(true, KEY, VALUE)),
                "why");
        StateComparison comparison = new StateComparison(
                9, List.of(new StateComparison.Result(PEER, StateComparison.Verdict.EQUAL, KEY, "why")));
        return Parser.ofRewriter(
                input -> Parts.prefixed(Parts.kind(input), rewrite(Parts.kind(input), Parts.body(input))),
                Parts.prefixed(0, new DigestMessages.Request(1, 2, true, 3).encode()),
                Parts.prefixed(
                        1, new DigestMessages.Answer(DigestMessages.Stage.DONE, 9, Optional.of(sample)).encode()),
                Parts.prefixed(2, new DigestMessages.Report(1, comparison).encode()),
                Parts.prefixed(
                        3,
                        DigestMessages.encode(new OperationProgress(OperationProgress.Kind.DIGEST, "hashes", 1, 2))));
    }

    private static Bytes rewrite(int kind, Bytes message) {
        return switch (kind) {
            case 0 -> DigestMessages.Request.decode(message).encode();
            case 1 -> DigestMessages.Answer.decode(message).encode();
            case 3 -> DigestMessages.encode(DigestMessages.decodeProgress(message));
            default -> DigestMessages.Report.decode(message).encode();
        };
    }

    /** Even a damaged mark counts. */
    public static Parser divergenceMarks() {
        return Parser.of(
                        () -> {
                            Path folder = Scratch.folder("diverged");
                            new DivergenceMark(folder).set(new ConsensusError.Diverged(9, KEY, VALUE));
                            return List.of(Bytes.wrap(Files.readAllBytes(folder.resolve("diverged"))));
                        },
                        mark -> Parser.unrefused(() -> new DivergenceMark(
                                        Scratch.file("diverged", mark).getParent())
                                .read()
                                .orElseThrow()))
                .withDamagedMax(100);
    }
}
