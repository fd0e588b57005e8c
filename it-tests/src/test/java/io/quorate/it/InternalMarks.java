package io.quorate.it;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** The packages, classes and members whose Javadoc has the word "Internal". */
final class InternalMarks {

    private static final Pattern MARK = Pattern.compile("\\bInternal\\b");

    private final Collection<Path> modules;
    private final Map<String, Set<String>> markedByFile = new TreeMap<>();

    InternalMarks(Collection<Path> modules) {
        this.modules = modules;
    }

    static boolean isIn(String comment) {
        return MARK.matcher(comment).find();
    }

    /** Whether a class is marked, or its package, or a class around it. */
    boolean cover(String binaryName) {
        String folder = binaryName.substring(0, binaryName.lastIndexOf('.'));
        return !markedIn(folder + ".package-info").isEmpty()
                || markedIn(binaryName).stream()
                        .anyMatch(marked -> (binaryName + "$").startsWith(folder + "." + marked + "$"));
    }

    /**
     * Whether a member itself is marked.
     *
     * @param member the name of a field, or that of a method with a slash and the number of its parameters
     */
    boolean cover(String binaryName, String member) {
        return markedIn(binaryName).contains(binaryName.substring(binaryName.lastIndexOf('.') + 1) + "$" + member);
    }

    private Set<String> markedIn(String binaryName) {
        String file = "src/main/java/" + binaryName.replaceAll("\\$.*", "").replace('.', '/') + ".java";
        return markedByFile.computeIfAbsent(
                file,
                name -> modules.stream()
                        .map(module -> module.resolve(name))
                        .filter(Files::exists)
                        .findFirst()
                        .filter(InternalMarks::mayHaveMarks)
                        .map(InternalMarks::parse)
                        .orElse(Set.of()));
    }

    /** Most files have none, and reading a file is much quicker than parsing it. */
    private static boolean mayHaveMarks(Path source) {
        try {
            return isIn(Files.readString(source));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> parse(Path source) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
            JavacTask task =
                    (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(source));
            CompilationUnitTree unit = task.parse().iterator().next();
            Set<String> marked = new TreeSet<>();
            TreePath root = new TreePath(unit);
            collect(Trees.instance(task), new TreePath(root, unit.getPackage()), "", marked);
            unit.getTypeDecls().forEach(type -> collect(Trees.instance(task), new TreePath(root, type), "", marked));
            return marked;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void collect(Trees trees, TreePath path, String prefix, Set<String> marked) {
        String name = prefix + nameOf(path.getLeaf());
        String comment = trees.getDocComment(path);
        if (comment != null && isIn(comment)) {
            marked.add(name);
        }
        if (path.getLeaf() instanceof ClassTree type) {
            type.getMembers().forEach(member -> collect(trees, new TreePath(path, member), name + "$", marked));
        }
    }

    private static String nameOf(Tree tree) {
        if (tree instanceof ClassTree type) {
            return type.getSimpleName().toString();
        }
        if (tree instanceof MethodTree method) {
            return method.getName() + "/" + method.getParameters().size();
        }
        return tree instanceof VariableTree field
                ? field.getName().toString()
                : tree.getKind().name();
    }
}
