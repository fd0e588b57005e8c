package io.quorate.testkit.submit;

import io.quorate.api.DurableStateMachine;
import io.quorate.api.GroupContext;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.VersionedStateMachine;
import io.quorate.testkit.skew.Skew;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proxies that stand between the simulator and an application's state machine. */
final class Forwarding {

    private Forwarding() {}

    /** The state machine with all its contracts, each call of which runs with {@code skew}. */
    static StateMachine skewed(StateMachine machine, Skew skew) {
        Class<?>[] contracts = Stream.of(StateMachine.class, DurableStateMachine.class, VersionedStateMachine.class)
                .filter(contract -> contract.isInstance(machine))
                .toArray(Class<?>[]::new);
        return (StateMachine) skewed(machine, skew, contracts);
    }

    private static Object skewed(Object target, Skew skew, Class<?>... contracts) {
        return proxy(
                (proxy, method, arguments) -> {
                    Object result = skew.apply(() -> call(target, method, arguments));
                    return result instanceof StateSnapshot ? skewed(result, skew, StateSnapshot.class) : result;
                },
                contracts);
    }

    /** A context that tells {@code changes} of each timer that is set or cancelled. */
    static GroupContext watched(GroupContext context, Consumer<TimerChange> changes) {
        return (GroupContext) proxy(
                (proxy, method, arguments) -> {
                    Object result = call(context, method, arguments);
                    if (method.getName().endsWith("Timer")) {
                        String name = (String) arguments[0];
                        changes.accept(new TimerChange(name, context.now(), context.timer(name)));
                    }
                    return result;
                },
                GroupContext.class);
    }

    /** What {@code context} answers while a snapshot of a state machine of this version loads. */
    static GroupContext loading(GroupContext context, int version) {
        return (GroupContext) proxy(
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "snapshotVersion" -> version;
                    case "position", "setTimer", "cancelTimer", "timer" ->
                        throw new IllegalStateException(
                                "timers and the position do not exist while a snapshot is loaded");
                    default -> call(context, method, arguments);
                },
                GroupContext.class);
    }

    private static Object proxy(InvocationHandler handler, Class<?>... contracts) {
        return Proxy.newProxyInstance(StateMachine.class.getClassLoader(), contracts, handler);
    }

    private static Object call(Object target, Method method, Object @Nullable [] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
