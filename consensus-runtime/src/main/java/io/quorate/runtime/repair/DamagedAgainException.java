package io.quorate.runtime.repair;

import java.io.IOException;

/** A command was damaged while the log was being repaired. The repair has to begin again. */
final class DamagedAgainException extends IOException {

    private static final long serialVersionUID = 1;

    DamagedAgainException(CommandId id) {
        super("the command at position " + id.position() + " was damaged during the repair");
    }
}
