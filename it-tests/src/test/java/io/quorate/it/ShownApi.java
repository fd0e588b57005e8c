package io.quorate.it;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The Java types and members that the guides and examples of a checkout show. It matches names: a
 * member is shown if the code of one page or source file has both its name and its type's. Code
 * need not name a type that a shown method returns, such as a builder, so any call of a method with
 * the same name shows that type's method.
 */
final class ShownApi {

    private static final Pattern SHOWING =
            Pattern.compile(
                    """
                    (?x) README\\.md
                       | docs/(library|extending|engines|server)/.*\\.md
                       | examples/[^/]+/src/.*\\.(java|kt)\
                    """);

    /** Outside these packages, a class only happens to have a name that the manual shows. */
    private static final Pattern OFFERED =
            Pattern.compile(
                    """
                    (?x) io\\.quorate\\.(
                        api(\\.support)? | client | store\\.\\w+ | spring | micrometer | bench
                      | runtime(\\.(core|host|restore))? | transport\\.\\w+ | testkit\\.\\w+
                      | kv(\\.(client|grpc|thrift|protocol|protocol\\.batch|program|rocksdb))?
                    )\\.[A-Z].*\
                    """);

    private static final Pattern CODE_IN_PAGE = Pattern.compile("(?s)```.*?```|`[^`]+`");
    private static final Pattern NAME = Pattern.compile("\\w+");

    private final List<Set<String>> namesByFile = new ArrayList<>();
    private final StringBuilder allCode = new StringBuilder();
    private final Set<String> returned = new HashSet<>();
    private final InternalMarks marks;

    ShownApi(Path checkout) throws IOException {
        marks = new InternalMarks(Checkout.modules(checkout).values());
        try (Stream<Path> files = Files.walk(checkout)) {
            for (Path file : files.map(checkout::relativize).toList()) {
                if (SHOWING.matcher(file.toString()).matches()) {
                    String text = Files.readString(checkout.resolve(file));
                    String code =
                            file.toString().endsWith(".md")
                                    ? codeIn(text)
                                    : text.replaceAll("(?s)/\\*.*?\\*/|//[^\n]*", "");
                    namesByFile.add(namesIn(code));
                    allCode.append(code);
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

    /** Adds the types that shown methods return. */
    void addReturned(List<String> types) {
        for (String type : types) {
            if (OFFERED.matcher(type).matches() && !marks.cover(type)) {
                returned.add(type);
            }
        }
    }

    boolean has(String type) {
        return returned.contains(type) || has(type, simpleNameOf(type));
    }

    boolean has(String type, String member) {
        String outermost = simpleNameOf(type.replaceAll("\\$.*", ""));
        return OFFERED.matcher(type).matches()
                && namesByFile.stream()
                        .anyMatch(names -> names.contains(outermost) && names.contains(member))
                && !marks.cover(type);
    }

    boolean hasMethod(String type, String name, int parameters) {
        boolean isCalled = returned.contains(type) && allCode.indexOf("." + name + "(") >= 0;
        return (isCalled || has(type, name)) && !marks.cover(type, name + "/" + parameters);
    }

    boolean isConstructed(String type) {
        return follows("new|extends", type);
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
