package io.quorate.runtime.repair;

import java.io.IOException;

/** A local copy of a command was damaged during the repair, so the repair must restart. */
final class DamagedAgainException extends IOException {

    private static final long serialVersionUID = 1;

    DamagedAgainException(CommandId id) {
        super("the command at position " + id.position() + " was damaged during the repair");
    }
}
