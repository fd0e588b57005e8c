package io.quorate.runtime.digest;

import io.quorate.api.Bytes;
import io.quorate.api.StateComparison;
import io.quorate.api.StateComparison.Result;
import io.quorate.api.StateComparison.Verdict;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.Fields;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Finds out in which tables the members' stores differ, once a comparison has found that they do. */
record DifferingTables(PeerCalls calls) {

    private static final int NAMES_MAX = 10;

    /** The checksums of a state's tables, which has this digest. */
    record Checksums(Bytes digest, Map<String, String> byTable) {

        static final Checksums NONE = new Checksums(Bytes.EMPTY, Map.of());
    }

    void serve(Supplier<Checksums> latest) {
        calls.serve(DigestMessages.TABLES, (from, digest) -> {
            Checksums own = latest.get();
            Map<String, String> known = own.digest.equals(digest) ? own.byTable : Map.of();
            return CompletableFuture.completedStage(Fields.write(out -> Fields.settings(out, known)));
        });
    }

    /** Adds the names to the details of a comparison. A member that cannot tell is left out. */
    CompletionStage<StateComparison> addTo(StateComparison comparison) {
        if (comparison.members().stream().noneMatch(DifferingTables::isNewDifference)) {
            return CompletableFuture.completedStage(comparison);
        }
        List<CompletableFuture<Map<String, String>>> answers = comparison.members().stream()
                .filter(member -> !member.digest().isEmpty() && member.verdict() != Verdict.NOT_COMPARED)
                .map(this::ask)
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        namesIn(answers.stream().map(CompletableFuture::join).toList()))
                .thenApply(names -> names.isEmpty() ? comparison : withNames(comparison, names));
    }

    /** A member that has stopped for an earlier one has no digest. */
    private static boolean isNewDifference(Result member) {
        return member.verdict().isDifferent() && !member.digest().isEmpty();
    }

    private CompletableFuture<Map<String, String>> ask(Result member) {
        return calls.call(member.node(), DigestMessages.TABLES, member.digest(), Round.CALL_TIMEOUT)
                .thenApply(answer -> Fields.read(answer, Fields::settings))
                .exceptionally(failure -> Map.of());
    }

    private static String namesIn(List<Map<String, String>> answers) {
        List<Map<String, String>> known =
                answers.stream().filter(answer -> !answer.isEmpty()).toList();
        List<String> names = known.stream()
                .flatMap(answer -> answer.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> known.stream()
                                .map(each -> each.getOrDefault(name, ""))
                                .distinct()
                                .count()
                        > 1)
                .toList();
        return String.join(", ", names.subList(0, Math.min(NAMES_MAX, names.size())))
                + (names.size() > NAMES_MAX ? " and others" : "");
    }

    private static StateComparison withNames(StateComparison comparison, String names) {
        return new StateComparison(
                comparison.position(),
                comparison.members().stream()
                        .map(member -> isNewDifference(member)
                                ? new Result(
                                        member.node(),
                                        member.verdict(),
                                        member.digest(),
                                        member.detail() + ", in " + names)
                                : member)
                        .toList());
    }
}
