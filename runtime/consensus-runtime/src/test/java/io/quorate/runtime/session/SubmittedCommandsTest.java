package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import org.junit.jupiter.api.Test;

class SubmittedCommandsTest {

    private static final Bytes PAY = Bytes.utf8("pay");
    private static final ContextCommand.Stamp STAMP = new ContextCommand.Stamp(1_000, 2_000);

    @Test
    void timeAndContentAreFoundWithinAVersionAndAStamp() {
        Bytes command = ContextCommand.Requiring.wrap(2, new ContextCommand.Stamped(STAMP, PAY).encode());
        assertThat(SubmittedCommands.timeOf(command)).hasValue(1_000);
        assertThat(SubmittedCommands.contentOf(command)).contains(PAY);
    }

    @Test
    void firingOfTimersHasATimeAndNoContent() {
        Bytes command = new ContextCommand.Fire(STAMP, 1).encode();
        assertThat(SubmittedCommands.timeOf(command)).hasValue(1_000);
        assertThat(SubmittedCommands.contentOf(command)).isEmpty();
    }

    @Test
    void malformedCommandHasNoTime() {
        Bytes whole = new ContextCommand.Fire(STAMP, 1).encode();
        assertThat(SubmittedCommands.timeOf(whole.slice(0, whole.size() - 1))).isEmpty();
    }
}
