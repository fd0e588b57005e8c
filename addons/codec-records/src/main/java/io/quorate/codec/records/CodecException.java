package io.quorate.codec.records;

import org.jspecify.annotations.Nullable;

/** A value that cannot be encoded, or bytes that cannot be decoded, with the innermost component concerned. */
final class CodecException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    /** Joins the report of something unknown to its other possible cause. */
    static final String NEWER_VERSION_OR = ". If a newer version has written it, finish the upgrade first. Otherwise ";

    private final boolean hasPlace;

    CodecException(String problem) {
        this(problem, null, false);
    }

    private CodecException(String message, @Nullable Throwable cause, boolean hasPlace) {
        super(message, cause);
        this.hasPlace = hasPlace;
    }

    /** Adds the place, unless the failure has one. */
    static CodecException at(String place, Throwable failure) {
        if (failure instanceof CodecException own) {
            return own.hasPlace ? own : new CodecException(place + ": " + own.getMessage(), own.getCause(), true);
        }
        return new CodecException(place + ": " + failure, failure, true);
    }
}
