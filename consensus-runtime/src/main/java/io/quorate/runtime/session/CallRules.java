package io.quorate.runtime.session;

import java.util.List;

/**
 * What all members of a group know about {@linkplain SessionCommand.Call calls}. Each includes the
 * ones before it. They are announced by their index.
 */
enum CallRules {
    PLAIN,

    /** Calls may be {@linkplain SessionCommand.Call#isOrdered ordered}. */
    ORDERED,

    /** Calls may be {@linkplain SessionCommand.Call#isBounded bounded}. */
    BOUNDED;

    private static final List<CallRules> ALL = List.of(values());

    /** A later release may announce further rules, which include all of these. */
    static CallRules decode(byte announced) {
        return ALL.get(Math.clamp(announced, 0, ALL.size() - 1));
    }

    int encode() {
        return ALL.indexOf(this);
    }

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
