package io.quorate.store.sqlite;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * A file of SQL that changes the schema.
 *
 * @param script the file's name: {@code V<version>__<description>.sql}, or {@code R__<description>.sql} for one that
 *     runs again whenever it has changed
 */
record Migration(String script, String sql) {

    /** The order in which migrations run. */
    static final Comparator<Migration> ORDER = Comparator.comparing(Migration::isRepeatable)
            .thenComparing(Migration::version, Migration::compareVersions)
            .thenComparing(Migration::description);

    static final String VERSION = "\\d+(?:[._]\\d+)*";

    static final Pattern NAME = Pattern.compile("(?:V(" + VERSION + ")|R)(?:__(.*))?\\.sql");

    private static final int VERSION_GROUP = 1;
    private static final int DESCRIPTION_GROUP = 2;

    /** With dots between its numbers; empty if this is repeatable. */
    String version() {
        return partOfName(VERSION_GROUP).replace('_', '.');
    }

    String description() {
        return partOfName(DESCRIPTION_GROUP).replace('_', ' ');
    }

    private String partOfName(int group) {
        Matcher name = NAME.matcher(script);
        return name.matches() ? Objects.requireNonNullElse(name.group(group), "") : "";
    }

    boolean isRepeatable() {
        return script.startsWith("R");
    }

    /** Whether both would have the same place in a history. */
    boolean isSameAs(Migration other) {
        return isRepeatable() == other.isRepeatable()
                && (isRepeatable()
                        ? description().equals(other.description())
                        : compareVersions(version(), other.version()) == 0);
    }

    /** As Flyway computes it, so the ends of lines do not count. */
    int checksum() {
        CRC32 sum = new CRC32();
        sql.lines().forEach(line -> sum.update(line.getBytes(StandardCharsets.UTF_8)));
        return (int) sum.getValue();
    }

    /** Compares number by number, with 0 for a missing one. */
    static int compareVersions(String one, String other) {
        List<BigInteger> left = numbersOf(one);
        List<BigInteger> right = numbersOf(other);
        int order = 0;
        for (int i = 0; order == 0 && i < Math.max(left.size(), right.size()); i++) {
            order = numberAt(left, i).compareTo(numberAt(right, i));
        }
        return order;
    }

    private static List<BigInteger> numbersOf(String version) {
        return Stream.of(version.split("[._]", -1))
                .filter(number -> !number.isEmpty())
                .map(BigInteger::new)
                .toList();
    }

    private static BigInteger numberAt(List<BigInteger> numbers, int index) {
        return index < numbers.size() ? numbers.get(index) : BigInteger.ZERO;
    }
}
