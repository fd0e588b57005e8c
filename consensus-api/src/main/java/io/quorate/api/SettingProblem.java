package io.quorate.api;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A problem with a setting whose value is well-formed: other settings contradict it, or it names something unusable.
 *
 * @param key the setting's key within its provider
 * @param problem the mistake, as a phrase that follows the key, such as {@code must be more than other}
 */
public record SettingProblem(String key, String problem) {

    /** A problem with a duration, worded as "must be {@code rule}, not" and its current value. */
    public static SettingProblem ofDuration(Settings settings, String key, String rule) {
        long millis = settings.duration(key).toMillis();
        return new SettingProblem(key, "must be " + rule + ", not " + millis + "ms");
    }

    /** A problem if {@code file}, the value of {@code key}, cannot be read; otherwise empty. */
    public static Optional<SettingProblem> ofUnreadable(String key, Path file) {
        return Files.isReadable(file)
                ? Optional.empty()
                : Optional.of(new SettingProblem(key, "is " + file + ", which is not there or cannot be read"));
    }

    /**
     * Throws unless the list is empty.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} that names all the problems
     */
    public static void refuse(List<SettingProblem> problems) {
        if (!problems.isEmpty()) {
            throw new ConsensusError.Invalid(
                            problems.stream().map(SettingProblem::toString).collect(Collectors.joining("; ")))
                    .asException();
        }
    }

    @Override
    public String toString() {
        return key + " " + problem;
    }
}
