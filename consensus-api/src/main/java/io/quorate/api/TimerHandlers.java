package io.quorate.api;

import java.lang.reflect.Method;

/** Finds out whether an application's state machine has code for timers. */
final class TimerHandlers {

    private TimerHandlers() {}

    /** Whether a class has its own method of this name, or inherits one that is not Quorate's default. */
    static boolean isDeclaredBy(Class<?> type, String handler) {
        if (type == VersionedStateMachine.class
                || type == TypedStateMachine.class
                || type == TransactionalStateMachine.class) {
            return false;
        }
        for (Method method : type.getDeclaredMethods()) {
            if (method.getName().equals(handler)) {
                return true;
            }
        }
        for (Class<?> implemented : type.getInterfaces()) {
            if (isDeclaredBy(implemented, handler)) {
                return true;
            }
        }
        Class<?> parent = type.getSuperclass();
        return parent != null && isDeclaredBy(parent, handler);
    }
}
