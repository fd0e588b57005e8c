package io.quorate.backup.archive;

import java.io.IOException;

/** An object is missing, cut or changed. Any other failure may be the store's, and may pass. */
public final class DamagedObjectException extends IOException {
    private static final long serialVersionUID = 1;

    /**
     * @param object its name in the store
     * @param problem a phrase that follows the name, such as {@code is missing}
     */
    public DamagedObjectException(String object, String problem) {
        super(object + " " + problem);
    }
}
