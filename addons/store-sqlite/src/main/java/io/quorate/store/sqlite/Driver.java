package io.quorate.store.sqlite;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/** Makes the calls of a {@link GuardedConnection}. A layer changes some, and passes the rest on. */
interface Driver {

    Driver PLAIN = (real, method, arguments) -> {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    };

    /** @param real the connection, a statement, a result or the metadata of the JDBC driver */
    @Nullable
    Object call(Object real, Method method, Object[] arguments) throws Throwable;
}
