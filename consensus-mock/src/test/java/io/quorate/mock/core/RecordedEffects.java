package io.quorate.mock.core;

import io.quorate.api.Bytes;
import io.quorate.runtime.Effects;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;

/** Records the appends, messages and loads that a core requests, and ignores other effects. */
final class RecordedEffects {

    record Load(long fromLsn, long toLsn) {}

    /** The record with LSN n is at index n - 1. */
    final List<Bytes> records = new ArrayList<>();

    final List<Object> sent = new ArrayList<>();
    final List<Load> loads = new ArrayList<>();

    // A proxy has only the raw type.
    @SuppressWarnings("unchecked")
    final Effects<MockMessage> effects = (Effects<MockMessage>) Proxy.newProxyInstance(
            Effects.class.getClassLoader(),
            new Class<?>[] {Effects.class},
            (proxy, method, arguments) -> handle(method.getName(), arguments));

    private long handle(String effect, Object[] arguments) {
        switch (effect) {
            case "append" -> records.add((Bytes) arguments[0]);
            case "send", "sendWhenDurable" -> sent.add(arguments[1]);
            case "load" -> loads.add(new Load((long) arguments[0], (long) arguments[1]));
            default -> {}
        }
        return records.size();
    }
}
