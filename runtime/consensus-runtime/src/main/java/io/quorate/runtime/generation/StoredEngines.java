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
 * The engines that wrote a storage. They can be read even if the log is damaged.
 *
 * @param first see {@link StoredGroup#firstEngine}
 * @param byLog see {@link StoredGroup#enginesByLog}
 */
public record StoredEngines(String first, Map<Integer, String> byLog) {

    public StoredEngines {
        byLog = Map.copyOf(byLog);
    }

    /**
     * Reads the engines from a storage's metadata records.
     *
     * @param owner the engine name that the storage is marked with
     */
    public static StoredEngines read(String owner, IntFunction<Optional<Bytes>> notes, int group) {
        GenerationChain chain = GenerationChain.of(notes.apply(GenerationStorage.chainKeyOf(group)))
                .orElse(null);
        if (chain == null) {
            if (owner.equals(StoredGroup.CHANGED)) {
                throw GenerationChain.damaged("it is missing");
            }
            return new StoredEngines(owner, Map.of(group, owner));
        }
        Map<Integer, String> engines = new HashMap<>();
        chain.all().forEach(each -> engines.put(GenerationStorage.of(each.number(), group), each.engine()));
        return new StoredEngines(chain.current().origin(), engines);
    }

    /** The format of each log, by log number; empty if any of the engines has no {@link LogFormat}. */
    public SortedMap<Integer, LogFormat> formats(Function<String, Optional<LogFormat>> ofEngine) {
        SortedMap<Integer, LogFormat> formats = new TreeMap<>();
        byLog.forEach((log, engine) -> ofEngine.apply(engine).ifPresent(format -> formats.put(log, format)));
        return formats.size() == byLog.size() ? formats : new TreeMap<>();
    }
}
