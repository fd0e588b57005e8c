package io.quorate.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.program.PinnedPrograms;
import io.quorate.kv.program.ProgramContext;
import io.quorate.server.disk.LocalDisk;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuardedPinTest implements LocalDisk, PinnedPrograms {

    private String space = "enough";

    @Override
    public boolean isFull() {
        return space.equals("full");
    }

    @Override
    public boolean isTight() {
        return !space.equals("enough");
    }

    @Override
    public <T> T read(String program, Function<ProgramContext, T> reader) {
        return reader.apply(null);
    }

    @Override
    public long timeMillis() {
        return 0;
    }

    @ParameterizedTest
    @CsvSource({"enough,enough,tight", "enough,enough,full", "tight,tight,full", "full,enough,full"})
    void readsUntilTheDiskGetsFuller(String first, String second, String last) {
        space = first;
        GuardedPin pin = new GuardedPin(this, () -> false, this);
        assertThat(pin.<String>read("any", context -> "piece")).isEqualTo("piece");
        space = second;
        assertThat(pin.<String>read("any", context -> "piece")).isEqualTo("piece");

        space = last;

        assertThatThrownBy(() -> pin.read("any", context -> "piece")).hasMessageContaining("running full");
    }

    @Test
    void readsNothingForAReceiverThatHasGone() {
        assertThatThrownBy(() -> new GuardedPin(this, () -> true, this).read("any", context -> "piece"))
                .hasMessageContaining("has gone");
    }
}
