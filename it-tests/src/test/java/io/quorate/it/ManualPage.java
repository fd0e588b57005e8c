package io.quorate.it;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of the manual with its blocks of code.
 *
 * @param name its path, from the root of the project
 */
record ManualPage(String name, String text, List<Block> blocks) {

    /** Commands that the build runs; a block {@link #OUTPUT} after them is what they print. */
    static final String COMMANDS = "sh";

    /** Commands that take minutes: every build parses them, and {@link ManualSoakIT} runs them. */
    static final String SLOW = "sh slow";

    static final String OUTPUT = "text";

    private static final Pattern FENCED = Pattern.compile("(?ms)^```([^\\n]*)\\n(.*?)^```$");

    /**
     * A block of code.
     *
     * @param kind the words after its fence
     * @param output the lines of the block {@link #OUTPUT} that follows it, if one does
     */
    record Block(String page, int line, String kind, String code, List<String> output) {

        @Override
        public String toString() {
            return page + ":" + line;
        }
    }

    /** README.md and the other pages for users, without guides and those of single modules. */
    static List<ManualPage> all() throws IOException {
        return ofProject().stream()
                .filter(page -> page.name.matches("[^/]+|docs/(?!adr/).+"))
                .filter(page -> !page.isGuide())
                .toList();
    }

    /** Every Markdown file. */
    static List<ManualPage> ofProject() throws IOException {
        List<ManualPage> pages = new ArrayList<>();
        Files.walkFileTree(Quorate.root(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes facts) {
                // Files come and go there while tests run.
                return folder.endsWith("target") || folder.endsWith(".git")
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes facts) throws IOException {
                if (file.toString().endsWith(".md")) {
                    pages.add(read(Quorate.root().relativize(file).toString()));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        pages.sort(Comparator.comparing(ManualPage::name));
        return pages;
    }

    static ManualPage read(String name) throws IOException {
        String text = Files.readString(Quorate.root().resolve(name));
        List<Block> blocks = new ArrayList<>();
        Matcher fenced = FENCED.matcher(text);
        int end = -1;
        while (fenced.find()) {
            boolean follows = end >= 0 && text.substring(end, fenced.start()).isBlank();
            List<String> lines = fenced.group(2).lines().toList();
            if (follows && fenced.group(1).equals(OUTPUT)) {
                Block commands = blocks.remove(blocks.size() - 1);
                blocks.add(new Block(name, commands.line, commands.kind, commands.code, lines));
            } else {
                int line = (int) text.substring(0, fenced.start()).lines().count() + 1;
                blocks.add(new Block(name, line, fenced.group(1), fenced.group(2), List.of()));
            }
            end = fenced.end();
        }
        return new ManualPage(name, text, List.copyOf(blocks));
    }

    /** Whether the page follows a project in {@code examples}, and shows only code of that. */
    boolean isGuide() {
        return name.matches("docs/(library/.+|extending/.+|engines/BENCHMARKING\\.md)");
    }

    List<Block> ofKind(String kind) {
        return blocks.stream().filter(block -> block.kind.equals(kind)).toList();
    }

    /** The text without blocks of code. */
    String prose() {
        return FENCED.matcher(text).replaceAll("");
    }
}
