package io.quorate.config.reader;

import java.util.Collection;
import java.util.Optional;
import java.util.TreeSet;

/** Finds the known word that is most similar to an unknown one. */
public final class Similar {

    private Similar() {}

    /** The word in {@code known} that is most similar to {@code word}; empty if none is close. */
    public static Optional<String> among(Collection<String> known, String word) {
        Optional<String> best = Optional.empty();
        int bestDistance = Math.max(2, word.length() / 4) + 1;
        for (String candidate : new TreeSet<>(known)) {
            // A key with the right name but in the wrong section counts as one edit away.
            int distance = last(candidate).equals(last(word)) ? 1 : distance(word, candidate);
            if (distance < bestDistance) {
                best = Optional.of(candidate);
                bestDistance = distance;
            }
        }
        return best;
    }

    private static String last(String key) {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    /** The Levenshtein distance between two words. */
    private static int distance(String a, String b) {
        int[] previous = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) {
            previous[j] = j;
        }
        for (int i = 1; i <= a.length(); i++) {
            int[] row = new int[b.length() + 1];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int change = a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1;
                row[j] = Math.min(previous[j - 1] + change, Math.min(previous[j] + 1, row[j - 1] + 1));
            }
            previous = row;
        }
        return previous[b.length()];
    }
}
