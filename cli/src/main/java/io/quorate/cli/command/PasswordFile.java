package io.quorate.cli.command;

import io.quorate.support.SavedText;
import java.io.IOException;
import java.nio.file.Path;

/** Reads passwords from files, since other processes can read a command line. */
public final class PasswordFile {

    private PasswordFile() {}

    /**
     * The first line of a file.
     *
     * @param option the option that named it
     */
    public static String read(String option, Path file) {
        try {
            return SavedText.read(file)
                    .lines()
                    .findFirst()
                    .filter(line -> !line.isEmpty())
                    .orElseThrow(() -> new UsageException(file + " holds no password"));
        } catch (IOException e) {
            throw new UsageException(option + ": " + CommandRunner.message(e));
        }
    }
}
