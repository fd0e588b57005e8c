package io.quorate.bench.answer;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.quorate.bench.stats.Ratio;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which candidate is better, at what and by how much.
 *
 * @param problems what has failed, in sentences; then nothing is recommended
 * @param sentences the answer in words
 * @param findings what it rests on
 * @param choices the config of each candidate that is the best at something
 * @param caveats what was not modelled, and what limits the trust in the figures
 */
public record Answer(
        List<String> problems,
        List<String> sentences,
        List<Finding> findings,
        List<Choice> choices,
        List<String> caveats) {

    private static final double LARGE_FACTOR = 1.5;

    /** The lines that select a candidate, under a heading that says when to choose it. */
    public record Choice(String heading, List<String> config) {}

    /** Draws the answer from the findings. */
    public static Answer of(
            List<Candidate> candidates, List<Finding> findings, List<String> problems, List<String> caveats) {
        List<String> sentences = new ArrayList<>();
        byPair(findings).forEach(pair -> sentences.addAll(sentences(pair)));
        if (sentences.isEmpty()) {
            sentences.add(
                    candidates.size() == 1
                            ? "There is nothing to compare " + candidates.get(0).name() + " with."
                            : "Nothing could be compared.");
        }
        boolean isConclusive = problems.isEmpty() && findings.stream().anyMatch(Answer::canTell);
        return new Answer(
                problems, sentences, findings, isConclusive ? choices(candidates, findings) : List.of(), caveats);
    }

    /** The findings about each two candidates. */
    static List<List<Finding>> byPair(List<Finding> findings) {
        return List.copyOf(findings.stream()
                .collect(groupingBy(each -> List.of(each.left(), each.right()), LinkedHashMap::new, toList()))
                .values());
    }

    private static boolean canTell(Finding finding) {
        return finding.better() != null
                || (finding.ratio() != null && finding.ratio().rounds() > 1);
    }

    private static boolean isTooNoisy(Finding finding) {
        Ratio ratio = finding.ratio();
        return ratio != null
                && ratio.rounds() > 1
                && !ratio.isDifferent()
                && Math.max(ratio.high(), 1 / ratio.low()) > LARGE_FACTOR;
    }

    private static List<String> sentences(List<Finding> pair) {
        String left = pair.get(0).left();
        String right = pair.get(0).right();
        List<String> sentences = new ArrayList<>();
        pair.stream()
                .filter(each -> each.ratio() == null && each.better() == null)
                .forEach(each -> sentences.add("After " + each.condition() + ", " + each.difference() + "."));
        if (pair.stream().anyMatch(each -> each.ratio() != null && !canTell(each))) {
            sentences.add("One round is too few to compare " + left + " and " + right + ".");
        }
        advantages(left, right, pair).ifPresent(sentences::add);
        advantages(right, left, pair).ifPresent(sentences::add);
        List<String> alike = Stream.of(Aspect.values())
                .filter(aspect -> about(aspect, pair).findAny().isPresent())
                .filter(aspect -> about(aspect, pair).allMatch(each -> canTell(each) && each.better() == null))
                .map(aspect -> aspect.noun)
                .toList();
        if (!alike.isEmpty()) {
            sentences.add(
                    "No difference was seen between %s and %s in %s.".formatted(left, right, listed(alike, "or")));
        }
        List<String> noisy = Stream.of(Aspect.values())
                .filter(aspect -> about(aspect, pair).anyMatch(Answer::isTooNoisy))
                .map(aspect -> aspect.noun)
                .toList();
        if (!noisy.isEmpty()) {
            sentences.add("The runs vary too much to rule out a large difference in " + listed(noisy, "or") + ".");
        }
        return sentences;
    }

    /** Names the largest advantage in each aspect, and its condition if there are several. */
    private static Optional<String> advantages(String name, String other, List<Finding> pair) {
        List<String> parts = new ArrayList<>();
        for (Aspect aspect : Aspect.values()) {
            boolean hasSeveral = about(aspect, pair).count() > 1;
            about(aspect, pair)
                    .filter(each -> name.equals(each.better()))
                    .max(Comparator.comparingDouble(Finding::size))
                    .map(best -> best.difference() + (hasSeveral ? "; " + best.condition() : ""))
                    .ifPresent(text -> parts.add(aspect.noun + " (" + text + ")"));
        }
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of("%s is better than %s at %s.".formatted(name, other, listed(parts, "and")));
    }

    private static List<Choice> choices(List<Candidate> all, List<Finding> findings) {
        List<Candidate> fit =
                all.stream().filter(each -> !each.config().isEmpty()).toList();
        List<String> names = fit.stream().map(Candidate::name).toList();
        List<Finding> among = findings.stream()
                .filter(each -> names.contains(each.left()) && names.contains(each.right()))
                .toList();
        if (among.isEmpty()) {
            return List.of();
        }
        Map<Candidate, List<String>> strengths = new LinkedHashMap<>();
        for (Aspect aspect : Aspect.values()) {
            for (Candidate best : bestAt(aspect, fit, among)) {
                strengths.computeIfAbsent(best, key -> new ArrayList<>()).add(aspect.noun);
            }
        }
        if (strengths.isEmpty()) {
            Candidate first = fit.get(0);
            return List.of(new Choice("None is clearly ahead. To keep to " + first.name(), first.config()));
        }
        return strengths.entrySet().stream()
                .map(each -> new Choice(
                        "For %s, choose %s"
                                .formatted(
                                        listed(each.getValue(), "and"),
                                        each.getKey().name()),
                        each.getKey().config()))
                .toList();
    }

    /** The candidates that win most often, net of their losses; none if nobody wins on balance. */
    private static List<Candidate> bestAt(Aspect aspect, List<Candidate> candidates, List<Finding> findings) {
        Map<Integer, List<Candidate>> byScore = candidates.stream()
                .collect(groupingBy(candidate -> about(aspect, findings)
                        .mapToInt(each -> each.scoreOf(candidate.name()))
                        .sum()));
        return byScore.entrySet().stream()
                .filter(each -> each.getKey() > 0)
                .max(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .orElse(List.of());
    }

    private static Stream<Finding> about(Aspect aspect, List<Finding> findings) {
        return findings.stream().filter(each -> each.aspect() == aspect);
    }

    private static String listed(List<String> items, String conjunction) {
        int last = items.size() - 1;
        return last == 0
                ? items.get(0)
                : String.join(", ", items.subList(0, last)) + " " + conjunction + " " + items.get(last);
    }
}
