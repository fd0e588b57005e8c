package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.subscriber.SharedBytes;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private final BufferLimit buffers = new BufferLimit(1 << 30, () -> 0);
    private final BufferLimit.Share memory = buffers.open(() -> {});
    private final Random random = new Random(1);

    @Test
    void subscribersThatShareFramesGetTheSameBytesAtAnyPace() {
        List<Backlog> backlogs = List.of(new Backlog(), new Backlog());
        List<StringBuilder> received = List.of(new StringBuilder(), new StringBuilder());
        StringBuilder sent = new StringBuilder();
        for (int step = 0; step < 200; step++) {
            SharedBytes frame = frame(1 + random.nextInt(random.nextBoolean() ? 4 : 5_000));
            sent.append(Text.of(frame.bytes()));
            for (int i = 0; i < 2; i++) {
                Backlog backlog = backlogs.get(i);
                backlog.add(frame);
                received.get(i).append(take(backlog, Math.min(backlog.bytes(), random.nextInt(i == 0 ? 300 : 3_000))));
                assertThat(backlog.bytes())
                        .isEqualTo(sent.length() - received.get(i).length());
            }
        }
        for (int i = 0; i < 2; i++) {
            assertThat(received.get(i) + take(backlogs.get(i), backlogs.get(i).bytes()))
                    .isEqualTo(sent.toString());
        }
        assertThat(backlogs).allMatch(Backlog::isEmpty);
        assertThat(buffers.heldBytes()).isZero();
    }

    @Test
    void clearingReleasesAFrameThatIsHalfSent() {
        Backlog backlog = new Backlog();
        backlog.add(frame(20_000));
        take(backlog, 10_000);
        assertThat(buffers.heldBytes()).isPositive();

        backlog.clear();

        assertThat(List.of(buffers.heldBytes(), backlog.bytes(), backlog.heldBytes()))
                .containsOnly(0L);
    }

    private SharedBytes frame(int size) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return new SharedBytes(Bytes.wrap(bytes), memory);
    }

    private static String take(Backlog backlog, long count) {
        byte[] out = new byte[(int) count];
        backlog.moveTo(Unpooled.wrappedBuffer(out).clear(), out.length);
        return Text.of(Bytes.wrap(out));
    }
}
