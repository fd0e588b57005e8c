package io.quorate.it;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Java types and members that the guides and examples of a checkout show. It matches names: a member is shown if
 * the code of one page or source file has both its name and its type's. Code need not name a type that a shown method
 * returns, such as a builder, so any call of a method with the same name shows that type's method.
 */
final class ShownApi {

    private static final Pattern SHOWING = Pattern.compile("""
                    (?x) README\\.md
                       | docs/(library|extending|engines|server)/.*\\.md
                       | examples/[^/]+/src/.*\\.(java|kt)\
                    """);

    /** The guides name these only as a logger, a line of a stack trace, a key in JSON, and a type of the JDK. */
    private static final Set<String> NO_TYPES = Set.of("EventLog", "StateLock", "Version", "SortedSet");

    private static final Pattern CODE_IN_PAGE = Pattern.compile("(?s)```.*?```|`[^`]+`");
    private static final Pattern NAME = Pattern.compile("\\w+");
    private static final Pattern NESTED_NAME = Pattern.compile("\\b(?=([A-Z]\\w*\\.[A-Z]\\w*))");
    private static final Pattern QUALIFIED_NAME = Pattern.compile("(io\\.quorate[a-z0-9.]*\\.[A-Z]\\w*)");
    private static final Pattern DECLARED_NAME = Pattern.compile("\\b(?:class|record|interface|enum) ([A-Z]\\w*)");

    private final List<Set<String>> namesByFile = new ArrayList<>();
    private final StringBuilder allCode = new StringBuilder();
    private final Set<String> returned = new HashSet<>();
    private final Set<String> namesInPages = new HashSet<>();
    private final Collection<Path> modules;
    private final InternalMarks marks;

    ShownApi(Path checkout) throws IOException {
        modules = Checkout.modules(checkout).values();
        marks = new InternalMarks(modules);
        try (Stream<Path> files = Files.walk(checkout)) {
            for (Path file : files.map(checkout::relativize).toList()) {
                if (SHOWING.matcher(file.toString()).matches()) {
                    String text = Files.readString(checkout.resolve(file));
                    String code = file.toString().endsWith(".md")
                            ? codeIn(text)
                            : text.replaceAll("(?s)/\\*.*?\\*/|//[^\n]*", "");
                    namesByFile.add(namesIn(code));
                    allCode.append(code);
                    if (file.toString().endsWith(".md")) {
                        namesInPages.addAll(namesIn(code));
                    }
                }
            }
        }
    }

    /** The names that a page has as code. */
    static Set<String> namesInPage(String markdown) {
        return namesIn(codeIn(markdown));
    }

    private static String codeIn(String markdown) {
        return CODE_IN_PAGE.matcher(markdown).results().map(MatchResult::group).collect(joining());
    }

    private static Set<String> namesIn(String code) {
        return NAME.matcher(code).results().map(MatchResult::group).collect(toSet());
    }

    static String simpleNameOf(String type) {
        return type.replaceAll(".*[.$]", "");
    }

    /**
     * The public types of Quorate that are shown and not listed. Examples import what they use. A page has only simple
     * names, so a name there means a listed type or a class of the manual's own if there is one. A single word, such as
     * {@code Command}, is too common to mean a type outside the packages of the list.
     */
    Set<String> typesMissingIn(PromisedApi api) throws IOException {
        Set<String> qualified = found(QUALIFIED_NAME);
        Set<String> nested = found(NESTED_NAME);
        Set<String> taken = found(DECLARED_NAME);
        api.types().forEach(type -> taken.add(simpleNameOf(type)));
        Set<String> packages = api.packages();
        Set<String> missing = new TreeSet<>();
        for (Path module : modules) {
            Path classes = module.resolve("target/classes");
            for (Path file : classFilesIn(classes)) {
                String type = classes.relativize(file).toString().replace('/', '.');
                type = type.substring(0, type.length() - ".class".length());
                String folder = PromisedApi.packageOf(type);
                String name = type.substring(folder.length() + 1);
                boolean isShown;
                if (name.contains("$")) {
                    isShown = api.has(type.substring(0, type.lastIndexOf('$')))
                            && nested.contains(name.replace('$', '.'));
                } else {
                    boolean isDistinct = packages.contains(folder) || name.matches(".+[A-Z].*");
                    isShown = qualified.contains(type)
                            || (isDistinct && namesInPages.contains(name) && !taken.contains(name));
                }
                if (isShown && !api.has(type) && !NO_TYPES.contains(name) && isPublic(file)) {
                    missing.add(type);
                }
            }
        }
        return missing;
    }

    private Set<String> found(Pattern pattern) {
        Set<String> names = new HashSet<>();
        pattern.matcher(allCode).results().forEach(match -> names.add(match.group(1)));
        return names;
    }

    /** Leaves out the example that is a module in a checkout of 0.6.0. */
    private static List<Path> classFilesIn(Path classes) throws IOException {
        Path ours = classes.resolve("io/quorate");
        if (!Files.isDirectory(ours)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(ours)) {
            return files.filter(file -> file.toString().endsWith(".class"))
                    .filter(file -> !ours.relativize(file).toString().startsWith("example"))
                    .toList();
        }
    }

    private static boolean isPublic(Path classFile) throws IOException {
        return ClassFile.of().parse(classFile).flags().has(AccessFlag.PUBLIC);
    }

    /** Adds the types that shown methods return. */
    void addReturned(List<String> types) {
        returned.addAll(types);
    }

    boolean has(String type, String member) {
        String outermost = simpleNameOf(type.replaceAll("\\$.*", ""));
        return namesByFile.stream().anyMatch(names -> names.contains(outermost) && names.contains(member))
                && !marks.cover(type);
    }

    boolean hasMethod(String type, String name, int parameters) {
        boolean isCalled = returned.contains(type) && allCode.indexOf("." + name + "(") >= 0;
        return (isCalled || has(type, name)) && !marks.cover(type, name + "/" + parameters);
    }

    boolean hasField(String type, String name) {
        return has(type, name) && !marks.cover(type, name);
    }

    boolean hasConstructor(String type, int parameters) {
        return follows("new|extends", type) && !marks.cover(type, "<init>/" + parameters);
    }

    boolean isImplemented(String type) {
        return follows("implements|extends", type);
    }

    private boolean follows(String keywords, String type) {
        String name = type.substring(type.lastIndexOf('.') + 1).replace("$", "\\.");
        return Pattern.compile("\\b(" + keywords + ") ([\\w.]+, )*" + name + "[ <(,]")
                .matcher(allCode)
                .find();
    }
}
