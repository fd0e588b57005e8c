package io.quorate.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A command that a page or a concern can offer: a string in the sources of nodes that begins with {@code quorate}.
 *
 * @param file the source file, from the repository's root
 * @param text the string, which may lack arguments at its end or have {@code %s} for them
 */
record OfferedCommand(Path file, String text) {

    /** What a page can be about. */
    enum Subject {
        SERVER,
        NAMESPACE,
        REPLICA,
        GROUP_OF_NODE
    }

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Set<String> NOT_OF_NODES = Set.of("cli", "examples", "testing", "tools");
    private static final Pattern LITERAL = Pattern.compile("(?<!FORMAT = )\"(quorate [a-z][^\"]*)\"");

    /** The commands that their files offer to fewer subjects than their modules serve. */
    private static final Map<String, Set<Subject>> ONLY_FOR = Map.of(
            "Advice.java: quorate cluster replace ", Set.of(Subject.SERVER, Subject.NAMESPACE, Subject.REPLICA),
            "Findings.java: quorate cluster replace ", Set.of(Subject.REPLICA),
            "SingleGroupHost.java: quorate cluster replace ", Set.of(Subject.REPLICA),
            "Wait.java: quorate cluster reject ", Set.of(Subject.REPLICA, Subject.GROUP_OF_NODE));

    static List<OfferedCommand> all() throws IOException {
        List<OfferedCommand> all = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                String path = ROOT.relativize(folder).toString();
                boolean isLeftOut = NOT_OF_NODES.contains(path)
                        || path.startsWith(".")
                        || path.endsWith("src/test")
                        || (folder.endsWith("target") && !path.contains("src/"));
                return isLeftOut ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.toString().endsWith(".java")) {
                    LITERAL.matcher(Files.readString(file))
                            .results()
                            .forEach(found -> all.add(new OfferedCommand(ROOT.relativize(file), found.group(1))));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        assertThat(all).extracting(OfferedCommand::text).contains("quorate status", "quorate namespace list");
        return all;
    }

    boolean isFor(Subject subject) {
        Set<Subject> ofModule =
                file.startsWith("server") ? Set.of(Subject.SERVER, Subject.NAMESPACE) : EnumSet.allOf(Subject.class);
        return ONLY_FOR.getOrDefault(file.getFileName() + ": " + text, ofModule).contains(subject);
    }

    /** The command with the arguments that {@code samples} has for its text, if it takes any. */
    String with(Map<String, List<String>> samples) {
        String format = text.endsWith(" ") ? text + "%s" : text;
        if (!format.contains("%")) {
            return text;
        }
        assertThat(samples).as("arguments for the command of %s", file).containsKey(text);
        return format.formatted(samples.get(text).toArray());
    }
}
