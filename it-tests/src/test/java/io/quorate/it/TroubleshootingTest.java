package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The product prints the messages that docs/TROUBLESHOOTING.md quotes. */
class TroubleshootingTest {

    private static final Pattern QUOTE = Pattern.compile("(?m)^> `(.+)`$");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");
    private static final Pattern LITERAL = Pattern.compile("\"(?:[^\"\\\\\\n]++|\\\\.)*+\"");

    @Test
    void oneClassHasAllFixedPartsOfEachMessage() throws IOException {
        String page = Files.readString(Quorate.root().resolve("docs/TROUBLESHOOTING.md"));
        List<String> messages =
                QUOTE.matcher(page).results().map(each -> each.group(1)).toList();
        List<String> classes = literalsOfEachClass();

        assertThat(messages).isNotEmpty();
        assertThat(messages)
                .filteredOn(message -> classes.stream().noneMatch(text -> has(text, message)))
                .as("quoted messages that the main sources lack")
                .isEmpty();
    }

    private static boolean has(String literals, String message) {
        return Stream.of(message.split("…", -1)).map(String::strip).allMatch(literals::contains);
    }

    private static List<String> literalsOfEachClass() throws IOException {
        List<String> classes = new ArrayList<>();
        for (Path sources : sourceFolders()) {
            try (Stream<Path> files = Files.walk(sources)) {
                files.filter(file -> file.toString().endsWith(".java")).forEach(file -> classes.add(literalsOf(file)));
            }
        }
        return classes;
    }

    private static List<Path> sourceFolders() {
        return Checkout.modules().values().stream()
                .map(module -> module.resolve("src/main/java"))
                .filter(Files::isDirectory)
                .toList();
    }

    private static String literalsOf(Path file) {
        String source = CONCATENATION.matcher(contentOf(file.toFile(), UTF_8)).replaceAll("");
        return LITERAL.matcher(source).results().map(MatchResult::group).collect(joining());
    }
}
