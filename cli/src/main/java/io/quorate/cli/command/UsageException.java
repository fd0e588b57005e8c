package io.quorate.cli.command;

import io.quorate.kv.KvException;
import java.util.function.Supplier;

/** Wrong usage or config; the message explains how to fix it. The command exits with code 2. */
public final class UsageException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public UsageException(String message) {
        super(message);
    }

    /** Runs code that validates the user's input, and reports what it rejects as wrong usage. */
    public static <T> T ifInvalid(Supplier<T> validation) {
        try {
            return validation.get();
        } catch (IllegalArgumentException | KvException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }
}
