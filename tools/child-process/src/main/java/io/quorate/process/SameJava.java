package io.quorate.process;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Builds the command line of a child JVM with this JVM's executable, options and class path. */
public final class SameJava {

    private static final Pattern INHERITED = Pattern.compile("-X|--|-D|-ea|-da|-esa|-dsa|-javaagent:");

    /**
     * Matches the JVM options that name a file or port, which two JVMs cannot share. A log file with the process ID
     * (%p) in its name does not match.
     */
    private static final Pattern EXCLUSIVE =
            Pattern.compile("^-XX:StartFlightRecording|^-Xrun|^-Xlog:[^:]*:(?!.*%p)|^-javaagent:.*=.*\\d{4}"
                    + "|^-Dquorate\\.terminal|^-Dcom\\.sun\\.management\\..*port=");

    private SameJava() {}

    /**
     * The command that runs the main method of {@code main}. Append arguments to it.
     *
     * @param options additional JVM options, which take precedence over the inherited ones
     */
    public static List<String> command(Class<?> main, String... options) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (isInherited(option)) {
                command.add(option);
            }
        }
        command.addAll(List.of(options));
        command.add("-cp");
        command.add(System.getProperty("java.class.path"));
        command.add(main.getName());
        return command;
    }

    /** Whether a child inherits an option. Two JVMs cannot share one that names a file or port. */
    public static boolean isInherited(String option) {
        return INHERITED.matcher(option).lookingAt()
                && !EXCLUSIVE.matcher(option).find();
    }
}
