package io.quorate.runtime.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.runtime.support.StateWithCommands;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StateUpToTest {

    /** A command is its time. {@code shift} puts later times 100 back, once it is applied. */
    private static final class Target implements SalvageTarget {
        private final StateMachine state = new StateWithCommands.Writer(OutputStream.nullOutputStream());
        private long shiftPosition = Long.MAX_VALUE;
        private OptionalLong snapshotMillis = OptionalLong.empty();

        @Override
        public StateMachine emptied() {
            return state;
        }

        @Override
        public OptionalLong restore(long position, InputStream snapshot) {
            return snapshotMillis;
        }

        @Override
        public OptionalLong timeOf(Bytes command) {
            long offset = state.lastApplied() >= shiftPosition ? 100 : 0;
            return command.toUtf8().matches("\\d+")
                    ? OptionalLong.of(Long.parseLong(command.toUtf8()) - offset)
                    : OptionalLong.empty();
        }

        @Override
        public boolean shiftsTime(Bytes command) {
            return command.toUtf8().equals("shift");
        }
    }

    private final Target target = new Target();

    private StateUpTo upTo(long millis) throws IOException {
        return StateUpTo.of(target, new RestorePoint.Time(Instant.ofEpochMilli(millis)));
    }

    private static List<Decision> commands(String... texts) {
        return IntStream.range(0, texts.length)
                .mapToObj(i -> new Decision(i + 1, 1, Bytes.utf8(texts[i])))
                .toList();
    }

    @Test
    void commandsCountUpToTheFirstOneBeyondThePoint() throws IOException {
        StateUpTo state = upTo(20);

        assertThatThrownBy(() -> state.apply(commands("10", "20", "21", "19"))).isInstanceOf(StateUpTo.Beyond.class);
        assertThat(target.state.lastApplied()).isEqualTo(2);
    }

    @Test
    void aCorrectionOfTheTimeCountsWithinItsBatch() throws IOException {
        target.shiftPosition = 2;
        StateUpTo state = upTo(20);

        assertThatThrownBy(() -> state.apply(commands("10", "shift", "115", "121")))
                .isInstanceOf(StateUpTo.Beyond.class);
        assertThat(target.state.lastApplied()).isEqualTo(3);
        assertThat(state.timeMillis()).hasValue(15);
    }

    @Test
    void aSnapshotIsBeyondThePointByItsOwnTimeOrThatOfItsCommands() throws IOException {
        StateUpTo state = upTo(20);
        state.restore(1, InputStream.nullInputStream());
        assertThatThrownBy(() -> state.onContained(commands("21").get(0))).isInstanceOf(StateUpTo.Beyond.class);
        assertThat(state.isTooLate()).isTrue();

        target.snapshotMillis = OptionalLong.of(21);
        assertThatThrownBy(() -> upTo(20).restore(1, InputStream.nullInputStream()))
                .isInstanceOf(StateUpTo.Beyond.class);
    }
}
