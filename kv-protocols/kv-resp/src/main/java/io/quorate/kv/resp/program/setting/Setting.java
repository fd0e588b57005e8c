package io.quorate.kv.resp.program.setting;

import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.data.Threshold;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A parameter of the command CONFIG that is stored in the replicated state. */
public sealed interface Setting permits EventsSetting, ThresholdSetting {

    static Setting keyspaceEvents() {
        return new EventsSetting();
    }

    static List<Setting> all() {
        return Stream.concat(
                        Stream.of(keyspaceEvents()),
                        Stream.of(Threshold.values()).map(ThresholdSetting::new))
                .toList();
    }

    static Optional<Setting> named(String name) {
        return all().stream().filter(each -> each.names().contains(name)).findFirst();
    }

    /** The setting's name in CONFIG, followed by the older names that Redis still accepts. */
    List<String> names();

    /** The default value. */
    String initial();

    /** Converts a value to its stored form; throws a {@link RespError} if the value is invalid. */
    String normalize(String value);

    String read(Databases all);

    /** Stores a result of {@link #normalize}. */
    void write(Databases all, String value);
}
