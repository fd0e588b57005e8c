package io.quorate.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each field and constant in the Protobuf and Thrift files of the last release keeps its name, type and number. A mixed
 * cluster alone would miss a change to one that is rarely sent. To remove a field, reserve its number.
 */
@Tag("slow")
class ReleasedSchemasIT {

    private static final Pattern TOKEN = Pattern.compile("""
                    (?x) (?<scope>\\w+) \\s* \\{
                       | (?<end>\\})
                       | \\breserved \\s+ (?<reserved>[\\d,\\s]+) ;
                       | (?<id>\\d+) \\s* : \\s* (?<thrift>[\\w.<>,\\ ]+?\\ \\w+) \\s* (?=[,;)=\\n])
                       | (?<declared>\\w[\\w.<>,\\ ]*?) \\s* = \\s* (?<number>\\d+)
                    """);

    /** @param declaration its type and name; empty if the number is reserved */
    private record Field(String scope, int number, String declaration) {}

    /** Messages that were removed together with the only call that had them. */
    private static final Pattern REMOVED_MESSAGE = Pattern.compile("quorate_kv\\.\\w+ (DigestsReply|PositionDigest)");

    @Test
    void fieldsKeepTheirNumbers() throws Exception {
        Set<Field> released = fieldsIn(Release.last().checkout());
        Set<Field> present = fieldsIn(Checkout.root());

        assertThat(released)
                .extracting(Field::scope)
                .contains("quorate_node.proto NodeInfo")
                .anyMatch(scope -> scope.startsWith("peer.thrift"));
        assertThat(released.stream()
                        .filter(field -> !REMOVED_MESSAGE.matcher(field.scope).matches())
                        .filter(field -> !field.declaration.startsWith("DigestsRequest "))
                        .filter(field -> !present.contains(field) && !isRemoved(field, present)))
                .isEmpty();
    }

    /** Whether its number is reserved, and it has not come back with another. */
    private static boolean isRemoved(Field field, Set<Field> present) {
        return present.contains(new Field(field.scope, field.number, ""))
                && present.stream()
                        .noneMatch(other ->
                                other.scope.equals(field.scope) && other.declaration.equals(field.declaration));
    }

    private static Set<Field> fieldsIn(Path checkout) throws IOException {
        Set<Field> fields = new HashSet<>();
        for (Path module : Checkout.modules(checkout).values()) {
            if (Files.isDirectory(module.resolve("src/main"))) {
                try (Stream<Path> files = Files.walk(module.resolve("src/main"))) {
                    for (Path file : files.filter(each -> each.toString().matches(".*\\.(proto|thrift)"))
                            .toList()) {
                        read(file, fields);
                    }
                }
            }
        }
        return fields;
    }

    private static void read(Path file, Set<Field> fields) throws IOException {
        // The fields of a oneof are numbered within their message.
        String text = Files.readString(file)
                .replaceAll("(?s)/\\*.*?\\*/|//[^\n]*", "")
                .replaceAll("\\boneof \\w+", "oneof");
        Deque<String> scopes = new ArrayDeque<>(List.of(file.getFileName().toString()));
        for (Matcher token = TOKEN.matcher(text); token.find(); ) {
            String scope = scopes.element();
            if (token.group("scope") != null) {
                scopes.push(token.group("scope").equals("oneof") ? scope : scope + " " + token.group("scope"));
            } else if (token.group("end") != null) {
                scopes.pop();
            } else if (token.group("reserved") != null) {
                Stream.of(token.group("reserved").split(","))
                        .forEach(number -> fields.add(new Field(scope, Integer.parseInt(number.strip()), "")));
            } else if (token.group("id") != null) {
                fields.add(new Field(scope, Integer.parseInt(token.group("id")), token.group("thrift")));
            } else {
                fields.add(new Field(scope, Integer.parseInt(token.group("number")), token.group("declared")));
            }
        }
    }
}
