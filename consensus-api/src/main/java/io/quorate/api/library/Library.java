package io.quorate.api.library;

import io.quorate.api.Membership;
import io.quorate.api.SettingProblem;
import java.net.URL;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A third-party library whose version the application chooses. Internal.
 *
 * <p>A library is judged by whether it has what a part needs, never by its version number: that
 * only serves the message.
 *
 * @param oldest the oldest version that is known to suffice
 * @param classes the name of one class in each of its jars
 */
public record Library(String name, String oldest, List<String> classes) {

    /** Generated code refuses a Protobuf that is older than the compiler that the build uses. */
    public static final Library PROTOBUF =
            new Library("Protobuf", "4.34", List.of("com.google.protobuf.MessageLite"));

    /** The last jar in the URL of a class: one that is nested in another, if there is one. */
    private static final Pattern JAR = Pattern.compile(".*/([^/!]+\\.jar)!/.*");

    private static final Pattern VERSION = Pattern.compile("-(\\d+\\.\\d+\\.\\d+)");

    /**
     * The {@link #problem} of an engine whose messages are Protobuf, whatever carries them. A group
     * of one member sends none.
     */
    public static Optional<SettingProblem> protobufProblem(
            String engine, Membership members, Callable<?> probe) {
        return members.members().size() == 1
                ? Optional.empty()
                : PROTOBUF.problem("the messages of the engine " + engine, probe);
    }

    /**
     * Finds out whether the library is too old, or missing.
     *
     * @param part what needs the library, such as {@code the transport grpc}
     * @param probe uses or looks up the newest thing that the part needs of it. It must be a
     *     lambda, since a method reference would be linked before this method is called
     */
    public Optional<SettingProblem> problem(String part, Callable<?> probe) {
        try {
            probe.call();
            return Optional.empty();
        } catch (LinkageError | ReflectiveOperationException e) {
            return Optional.of(
                    new SettingProblem(
                            name,
                            oldest
                                    + " or later is needed by "
                                    + part
                                    + ", but the application has "
                                    + found(probe.getClass())
                                    + "; upgrade it, or depend on io.quorate:quorate-shaded, which brings a relocated copy"));
        } catch (Exception e) {
            // The library has what was asked for. The part itself reports any other failure.
            return Optional.empty();
        }
    }

    /** Names the jars in which {@code user} finds the library. */
    public String found(Class<?> user) {
        List<String> jars = jars(user);
        return jars.isEmpty() ? "none" : String.join(", ", jars);
    }

    /** Whether the jars that {@code user} finds have different versions, by their names. */
    public boolean isMixed(Class<?> user) {
        return jars(user).stream()
                        .map(VERSION::matcher)
                        .filter(Matcher::find)
                        .map(version -> version.group(1))
                        .collect(Collectors.toSet())
                        .size()
                > 1;
    }

    private List<String> jars(Class<?> user) {
        return classes.stream().flatMap(each -> jarOf(each, user).stream()).distinct().toList();
    }

    private static Optional<String> jarOf(String className, Class<?> user) {
        URL url = user.getClassLoader().getResource(className.replace('.', '/') + ".class");
        if (url == null) {
            return Optional.empty();
        }
        Matcher jar = JAR.matcher(url.toString());
        if (jar.matches() && VERSION.matcher(jar.group(1)).find()) {
            return Optional.of(jar.group(1));
        }
        return Optional.of("an unknown version in " + (jar.matches() ? jar.group(1) : url));
    }
}
