package io.quorate.kv.lua.value;

/** A run needs more memory than its {@link ScriptBudget} allows. No script can catch this. */
public final class MemoryLimitException extends RuntimeException {

    private static final long serialVersionUID = 1;

    MemoryLimitException(long bytesMax) {
        super("the script needs more than " + bytesMax + " bytes of memory", null, false, false);
    }
}
