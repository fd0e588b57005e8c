package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.LogFormat;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * The engines that a storage names. They can be read even if its log is damaged.
 *
 * @param first see {@link StoredGroup#firstEngine}
 * @param byLog see {@link StoredGroup#enginesByLog}
 */
public record StoredEngines(String first, Map<Integer, String> byLog) {

    public StoredEngines {
        byLog = Map.copyOf(byLog);
    }

    /**
     * Reads them from the notes of a storage.
     *
     * @param owner the engine that the storage belongs to
     */
    public static StoredEngines read(String owner, IntFunction<Optional<Bytes>> notes, int group) {
        Chain chain = Chain.of(notes.apply(Places.noteOf(group))).orElse(null);
        if (chain == null) {
            if (owner.equals(StoredGroup.CHANGED)) {
                throw Chain.damaged("it is missing");
            }
            return new StoredEngines(owner, Map.of(group, owner));
        }
        Map<Integer, String> engines = new HashMap<>();
        chain.all().forEach(each -> engines.put(Places.of(each.number(), group), each.engine()));
        return new StoredEngines(chain.present().origin(), engines);
    }

    /** The formats of all logs; empty if an engine has none. */
    public SortedMap<Integer, LogFormat> formats(Function<String, Optional<LogFormat>> ofEngine) {
        SortedMap<Integer, LogFormat> formats = new TreeMap<>();
        byLog.forEach(
                (log, engine) ->
                        ofEngine.apply(engine).ifPresent(format -> formats.put(log, format)));
        return formats.size() == byLog.size() ? formats : new TreeMap<>();
    }
}
