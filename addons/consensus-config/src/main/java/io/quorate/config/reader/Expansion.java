package io.quorate.config.reader;

import io.quorate.api.internal.TypedText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value whose references to environment variables were replaced. What a variable holds is not expanded again.
 *
 * @param written the value with its references
 * @param text the value without them
 * @param variables the variables that it names, with what was put in their places
 */
record Expansion(String written, String text, Map<String, String> variables) {

    static final String OPENING = "${";

    private static final String ESCAPE = "$" + OPENING;
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{([A-Za-z_]\\w*)(?::-([^${}]*))?}");
    private static final Pattern TOKEN = Pattern.compile("\\$\\$\\{|" + REFERENCE + "|\\$\\{");

    /**
     * Expands a value.
     *
     * @throws IllegalArgumentException with a message that is worded to follow the setting's name
     */
    static Expansion of(String written, Map<String, String> environment) {
        Map<String, String> variables = new LinkedHashMap<>();
        StringBuilder text = new StringBuilder();
        Matcher token = TOKEN.matcher(written);
        while (token.find()) {
            String value = token.group().equals(ESCAPE) ? OPENING : value(token, environment);
            if (token.group(1) != null) {
                variables.put(token.group(1), value);
            }
            token.appendReplacement(text, Matcher.quoteReplacement(value));
        }
        return new Expansion(written, token.appendTail(text).toString(), variables);
    }

    private static String value(Matcher token, Map<String, String> environment) {
        String name = token.group(1);
        if (name == null) {
            throw new IllegalArgumentException(
                    "has a '${' that begins neither ${NAME} nor ${NAME:-default}; write '$${' for a literal '${'");
        }
        String value = environment.getOrDefault(name, "");
        String otherwise = token.group(2);
        if (value.isBlank() && otherwise == null) {
            throw new IllegalArgumentException(
                    "names the variable %1$s, which is %2$s: set it, write ${%1$s:-default}, or write '$${' for a literal '${'"
                            .formatted(name, environment.containsKey(name) ? "empty" : "not set"));
        }
        return value.isBlank() && otherwise != null ? otherwise : value;
    }

    /** Whether a value is one reference, and nothing else. */
    static boolean isReference(String written) {
        return REFERENCE.matcher(written).matches();
    }

    /** Whether the name of one of the variables says that it holds a secret. */
    boolean hasSecret() {
        return variables.keySet().stream().anyMatch(TypedText::isSecret);
    }

    /**
     * Puts the references back into a value that a dialect has derived from this one: by adding to it, or by cutting
     * off its end. Any other value is returned as it is.
     */
    String restoreIn(String derived) {
        int at = text.isEmpty() ? -1 : derived.indexOf(text);
        if (at >= 0) {
            return derived.substring(0, at) + written + derived.substring(at + text.length());
        }
        String cut = text.startsWith(derived) ? text.substring(derived.length()) : text;
        return text.startsWith(derived) && written.endsWith(cut)
                ? written.substring(0, written.length() - cut.length())
                : derived;
    }
}
