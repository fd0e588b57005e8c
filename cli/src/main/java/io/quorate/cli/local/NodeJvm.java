package io.quorate.cli.local;

import io.quorate.process.SameJava;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The command line of a node that this process starts, with the JVM options of {@code quorate serve}. The
 * {@code quorate} script names them in system properties, and marks the options that suit only this process.
 */
public final class NodeJvm {

    private static final String OWN_BEGIN = "-Dquorate.own=begin";
    private static final String OWN_END = "-Dquorate.own=end";
    private static final String SERVING = "quorate.serving";
    private static final String FOLDER = "quorate.serving.folder";
    private static final String CACHE = "quorate.serving.cache";
    private static final Pattern SPACES = Pattern.compile("\\s+");

    private NodeJvm() {}

    /**
     * The command that runs the main method of {@code main}. Append arguments to it.
     *
     * @param options further JVM options, which take precedence
     */
    public static List<String> command(Class<?> main, String... options) {
        return adapt(SameJava.command(main, options), System.getProperties());
    }

    /** Whether the script has started this process. If not, nodes get this JVM's options. */
    public static boolean hasOptions() {
        return System.getProperty(SERVING) != null;
    }

    /** The options of nodes take the place of this command's, so that the user's still prevail. */
    static List<String> adapt(List<String> inherited, Properties script) {
        List<String> command = new ArrayList<>(inherited);
        int at = command.indexOf(OWN_BEGIN);
        if (at < 0) {
            return command;
        }
        command.subList(at, command.indexOf(OWN_END) + 1).clear();
        command.addAll(at, serving(script));
        for (String property : List.of(SERVING, FOLDER, CACHE)) {
            command.removeIf(option -> option.startsWith("-D" + property + "="));
        }
        String cache = script.getProperty(CACHE, "");
        if (!cache.isEmpty()) {
            // Java refuses to start with both a cache and a class archive.
            command.removeIf(option -> option.startsWith("-XX:SharedArchiveFile="));
            command.add(at, "-XX:AOTCache=" + cache);
        }
        return command;
    }

    /** The script names an argument file as {@code @NAME}, since its folder may have spaces. */
    private static List<String> serving(Properties script) {
        Path folder = Path.of(script.getProperty(FOLDER, ""));
        return SPACES.splitAsStream(script.getProperty(SERVING, ""))
                .filter(word -> !word.isEmpty())
                .map(word -> word.startsWith("@") ? "@" + folder.resolve(word.substring(1)) : word)
                .toList();
    }
}
