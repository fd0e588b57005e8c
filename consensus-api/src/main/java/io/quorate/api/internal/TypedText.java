package io.quorate.api.internal;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads names and values as people type and paste them: in any letter case, and with the unusual spaces and invisible
 * characters of web pages and chats. Nothing depends on the locale.
 */
public final class TypedText {

    private static final Pattern SECRET =
            Pattern.compile("(?i).*(password|passphrase|secret|token|(secret|access|api)_key)");
    private static final Pattern QUORUM = Pattern.compile("majority|(simple|grid|weighted):.*");
    private static final Pattern UNIT = Pattern.compile("([0-9]+ *)(\\p{L}+)");

    /** Lacks {@code m}: a capital M may mean months, and is not taken for minutes. */
    private static final List<String> UNITS = List.of("ms", "s", "h", "d", "B", "KiB", "MiB", "GiB");

    private TypedText() {}

    /** The text with a plain space for each unusual one, and without invisible characters. */
    public static String plain(String text) {
        StringBuilder plain = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (Character.isSpaceChar(each)) {
                plain.append(' ');
            } else if (!isUnusual(each)) {
                plain.append(each);
            }
        }
        return plain.toString();
    }

    /** As {@link #plain}, and without spaces at either end. */
    public static String stripped(String text) {
        return plain(text).strip();
    }

    /** As {@link #stripped}, and in lower case. Both Turkish forms of the letter i become i. */
    public static String word(String text) {
        StringBuilder word = new StringBuilder();
        stripped(text)
                .codePoints()
                .map(Character::toUpperCase)
                .map(Character::toLowerCase)
                .forEach(word::appendCodePoint);
        return word.toString();
    }

    /** The choice that {@code text} spells; the text itself if it spells none. */
    public static String among(Collection<String> choices, String text) {
        if (choices.contains(text)) {
            return text;
        }
        String word = word(text);
        return choices.stream()
                .filter(each -> word(each).equals(word))
                .findFirst()
                .orElse(text);
    }

    /** Names the first unusual space or invisible character, as in "U+00A0 (no-break space)". */
    public static Optional<String> firstUnusual(String text) {
        return text.chars()
                .filter(TypedText::isUnusual)
                .mapToObj(TypedText::name)
                .findFirst();
    }

    private static String name(int character) {
        String name = Character.getName(character).toLowerCase(Locale.ROOT);
        return String.format(Locale.ROOT, "U+%04X (%s)", character, name);
    }

    private static boolean isUnusual(int character) {
        return character != ' '
                && (Character.isSpaceChar(character) || Character.getType(character) == Character.FORMAT);
    }

    /** Whether a setting or variable of this name holds a secret. */
    public static boolean isSecret(String name) {
        return SECRET.matcher(name).matches();
    }

    /** The value of a setting of free text. A secret or a URL stays as it is. */
    public static String freeText(String key, String value) {
        if ((key.equals("quorum") || key.endsWith(".quorum"))
                && QUORUM.matcher(word(value)).matches()) {
            return word(value);
        }
        return isPasted(value) && !isVerbatim(key) ? stripped(value) : value;
    }

    /** A URL has a path in it, in which each character counts. */
    private static boolean isVerbatim(String key) {
        return isSecret(key) || key.endsWith("url");
    }

    /** In scripts other than the Latin one, invisible characters belong to the spelling. */
    private static boolean isPasted(String text) {
        return firstUnusual(text).isPresent() && plain(text).chars().allMatch(each -> each < 128);
    }

    /** A duration or a size, {@link #stripped}, with the usual spelling of its unit. */
    public static String withUnit(String text) {
        String amount = stripped(text);
        Matcher parts = UNIT.matcher(amount);
        return parts.matches() ? parts.group(1) + among(UNITS, parts.group(2)) : amount;
    }
}
