package io.quorate.config.reader;

import io.quorate.api.internal.TypedText;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values of a config that name environment variables, as they were written.
 *
 * @param written the values by key, with those of members under {@link #ofMember}
 * @param variables the variables that the config names
 */
public record References(Map<String, String> written, Set<String> variables) {

    public References {
        written = Map.copyOf(written);
        variables = Set.copyOf(variables);
    }

    /** The key of a value in the table of a member; {@code index} counts the tables from 0. */
    public static String ofMember(int index, String name) {
        return ReplicaKeys.MEMBERS + "." + index + "." + name;
    }

    /** The value of a key as it was written; empty if it has no reference. */
    public Optional<String> of(String key) {
        return Optional.ofNullable(written.get(key));
    }

    /** What may be printed for a value: its reference, if that stands for a secret. */
    public String printable(String key, String value) {
        return of(key).filter(text -> TypedText.isSecret(key) || namesSecret(text))
                .orElse(value);
    }

    private boolean namesSecret(String text) {
        return variables.stream().filter(TypedText::isSecret).anyMatch(text::contains);
    }

    /** A text in the form in which a config takes it literally. */
    public static String escaped(String text) {
        return text.replace(Expansion.OPENING, "$" + Expansion.OPENING);
    }
}
