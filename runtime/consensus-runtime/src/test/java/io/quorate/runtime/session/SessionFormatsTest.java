package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusException;
import io.quorate.api.Decision;
import io.quorate.api.SubmitLimits;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Random commands, outcomes and rows decode to what was encoded. */
class SessionFormatsTest {

    private static final int TRIES = 2_000;

    private final Random random = new Random(1);

    private Bytes bytes(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }

    /** An application's bytes, which often begin with a part of the mark or with all of it. */
    private Bytes body() {
        return SessionCommand.MARK
                .slice(0, random.nextInt(SessionCommand.MARK.size() + 1))
                .concat(bytes(random.nextInt(12)));
    }

    private Bytes name() {
        return bytes(1 + random.nextInt(SubmitLimits.KEY_BYTES_MAX));
    }

    @Test
    void aCallKeepsItsFieldsAndHasTheOverheadThatItReports() {
        for (int distance = 1; distance <= SessionCommand.WINDOW_SIZE; distance++) {
            SessionCommand.Key key =
                    random.nextBoolean() ? null : new SessionCommand.Key(random.nextLong(), random.nextInt(), name());
            long acknowledged = random.nextLong() >>> 2;
            SessionCommand.Call call = new SessionCommand.Call(
                    random.nextLong(),
                    random.nextLong(),
                    acknowledged + distance,
                    acknowledged,
                    key,
                    body(),
                    random.nextBoolean());
            Bytes encoded = call.encode();

            assertThat(SessionCommand.isMarked(encoded)).isTrue();
            assertThat(SessionCommand.decode(encoded)).isEqualTo(call);
            assertThat(encoded.size())
                    .isEqualTo(
                            SessionCommand.Call.overhead(key) + call.command().size());
            assertThat(SessionCommand.Call.unwrap(new Decision(7, 3, encoded), key))
                    .isEqualTo(new Decision(7, 3, call.command()));
        }
    }

    @Test
    void theOpeningOfASessionKeepsItsFields() {
        for (int i = 0; i < TRIES; i++) {
            SessionCommand open = new SessionCommand.Open(random.nextLong(), random.nextLong());
            assertThat(SessionCommand.decode(open.encode())).isEqualTo(open);
        }
    }

    @Test
    void anOutcomeKeepsItsKindAndDetail() {
        for (int i = 0; i < TRIES; i++) {
            for (Outcome.Kind kind : Outcome.Kind.values()) {
                Outcome outcome = new Outcome(kind, body());
                assertThat(Outcome.decode(outcome.encode())).isEqualTo(outcome);
            }
        }
    }

    @Test
    void rowsKeepTheirNumbers() {
        for (int i = 0; i < TRIES; i++) {
            long id = random.nextLong();
            long number = random.nextLong();
            UsedKey key = new UsedKey(name(), number, random.nextInt(), body());

            assertThat(SessionRows.number(SessionRows.sessionKey(id), 0)).isEqualTo(id);
            assertThat(SessionRows.number(SessionRows.outcomeKey(id, number), 0))
                    .isEqualTo(id);
            assertThat(SessionRows.number(SessionRows.outcomeKey(id, number), 1))
                    .isEqualTo(number);
            assertThat(SessionRows.decodeTime(SessionRows.encodeTime(number, i % 2 == 0)))
                    .isEqualTo(number);
            assertThat(UsedKey.decode(key.name(), key.encode())).isEqualTo(key);
            assertThat(UsedKey.unpack(key.pack())).isEqualTo(key);
        }
    }

    @Test
    void rowsOfAnotherVersionAreRefused() {
        byte[] time = SessionRows.encodeTime(1, true).toByteArray();
        time[0] = 5;

        assertThatThrownBy(() -> SessionRows.decodeTime(Bytes.wrap(time))).isInstanceOf(ConsensusException.class);
    }
}
