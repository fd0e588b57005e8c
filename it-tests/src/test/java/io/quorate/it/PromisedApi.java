package io.quorate.it;

import static java.util.stream.Collectors.toCollection;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The list in {@code docs/api.txt}. Types have their binary names, as in {@code Outer$Nested}. */
final class PromisedApi {

    /** The promised members of each type; empty if the list does not restrict them. */
    private final Map<String, List<String>> membersByType = new TreeMap<>();

    private final Set<String> generatedPackages = new TreeSet<>();

    PromisedApi() throws IOException {
        for (String line : Files.readAllLines(Checkout.root().resolve("docs/api.txt"))) {
            if (line.endsWith(".*")) {
                generatedPackages.add(packageOf(line));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                String[] parts = line.split(" only ", 2);
                membersByType.put(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(" ", -1)));
            }
        }
    }

    static String packageOf(String type) {
        return type.substring(0, type.lastIndexOf('.'));
    }

    /** The types that have a line of their own. */
    Set<String> types() {
        return membersByType.keySet();
    }

    Set<String> packages() {
        return types().stream()
                .map(PromisedApi::packageOf)
                .collect(toCollection(() -> new TreeSet<>(generatedPackages)));
    }

    boolean has(String type) {
        return membersByType.containsKey(type) || generatedPackages.contains(packageOf(type));
    }

    /** Whether the list promises only some members of a type, and none of its supertypes. */
    boolean restricts(String type) {
        return !membersByType.getOrDefault(type, List.of()).isEmpty();
    }

    /** @param member the name of a field or method, or {@code new} for the constructors */
    boolean has(String type, String member) {
        return has(type) && (!restricts(type) || membersByType.get(type).contains(member));
    }
}
