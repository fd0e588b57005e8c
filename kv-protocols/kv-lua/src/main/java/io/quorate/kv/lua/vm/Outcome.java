package io.quorate.kv.lua.vm;

import io.quorate.kv.lua.value.Values;

/** How a protected call has ended. */
public sealed interface Outcome {

    /** The results of {@code pcall}: true and the values, or false and the error. */
    default Object[] withStatus() {
        if (this instanceof Failed failed) {
            return Values.of(false, failed.error());
        }
        Object[] values = ((Returned) this).values();
        Object[] results = new Object[1 + values.length];
        results[0] = true;
        System.arraycopy(values, 0, results, 1, values.length);
        return results;
    }

    /** The function has returned, or its coroutine has yielded. */
    // The array is only passed on; records that hold it are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Returned(Object[] values) implements Outcome {}

    /**
     * The function has raised an error.
     *
     * @param source the name of the chunk in which the error was raised
     */
    record Failed(Object error, String source, int line) implements Outcome {}
}
