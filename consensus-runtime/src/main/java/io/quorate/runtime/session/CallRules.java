package io.quorate.runtime.session;

/**
 * What all members of a group know about {@linkplain SessionCommand.Call calls}. Each includes the
 * ones before it. Their ordinals are announced, so their order must not change.
 */
enum CallRules {
    PLAIN,

    /** Calls may be {@linkplain SessionCommand.Call#isOrdered ordered}. */
    ORDERED,

    /** Calls may be {@linkplain SessionCommand.Call#isBounded bounded}. */
    BOUNDED;

    /** The rules that a call proves all members to know. */
    static CallRules of(SessionCommand.Call call) {
        if (call.isBounded()) {
            return BOUNDED;
        }
        return call.isOrdered() ? ORDERED : PLAIN;
    }

    boolean include(CallRules others) {
        return compareTo(others) >= 0;
    }
}
