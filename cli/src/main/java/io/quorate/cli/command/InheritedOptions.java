package io.quorate.cli.command;

import java.lang.reflect.AnnotatedElement;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Finds the options that a command inherits from its parent command, but does not {@linkplain Uses use}. */
final class InheritedOptions {

    private InheritedOptions() {}

    static List<OptionSpec> unused(CommandSpec command) {
        return command.options().stream()
                .filter(option -> isUnused(command, option))
                .toList();
    }

    static boolean isUnused(CommandSpec command, OptionSpec option) {
        return option.inherited()
                && declaration(command)
                        .filter(uses -> Collections.disjoint(List.of(uses.value()), names(option)))
                        .isPresent();
    }

    /** The names by which {@link Uses} may list the option. */
    static List<String> names(OptionSpec option) {
        return ConnectionOptions.includes(option)
                ? List.of(option.longestName(), Uses.CONNECTION)
                : List.of(option.longestName());
    }

    /** The {@link Uses} annotation on the command's class or method. A plugin's command may have none. */
    static Optional<Uses> declaration(CommandSpec command) {
        Object source = command.userObject();
        if (source == null) {
            return Optional.empty();
        }
        AnnotatedElement element = source instanceof AnnotatedElement method ? method : source.getClass();
        return Optional.ofNullable(element.getAnnotation(Uses.class));
    }
}
