package io.quorate.kv.resp.program.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** The parts of a DUMP payload: RDB numbers and strings, listpacks, and the footer. */
class RdbPropertiesTest {

    @Property(seed = "1", tries = 300)
    void numbersAndStringsSurviveARoundTrip(@ForAll Random random) {
        long number = random.nextLong() >>> random.nextInt(Long.SIZE);
        Bytes string = string(random);

        RdbInput in = new RdbInput(new RdbOutput().number(number).string(string).bytes());

        assertThat(in.number()).isEqualTo(number);
        assertThat(in.string()).isEqualTo(string);
        assertThat(in.remaining()).isZero();
    }

    @Property(seed = "1", tries = 300)
    void aSignedNumberOfAnyWidthSurvivesARoundTrip(
            @ForAll long bits, @ForAll @IntRange(min = 1, max = Long.BYTES) int bytes) {
        long number = bits >> (Long.SIZE - Byte.SIZE * bytes);

        RdbInput in = new RdbInput(new RdbOutput().littleEndian(number, bytes).bytes());

        assertThat(in.littleEndian(bytes)).isEqualTo(number);
    }

    @Property(seed = "1", tries = 200)
    void aListpackSurvivesARoundTrip(@ForAll Random random) {
        ListpackWriter writer = new ListpackWriter();
        List<Bytes> written = new ArrayList<>();
        for (int left = random.nextInt(20); left > 0; left--) {
            if (random.nextBoolean()) {
                long number = random.nextLong() >> random.nextInt(Long.SIZE);
                writer.integer(number);
                written.add(Bytes.utf8(Long.toString(number)));
            } else {
                Bytes string = string(random);
                writer.string(string);
                written.add(string);
            }
        }

        List<Bytes> read = new ArrayList<>();
        for (PackedList reader = new PackedList(writer.bytes(), false); reader.hasNext(); ) {
            read.add(reader.next());
        }

        assertThat(read).isEqualTo(written);
    }

    @Property(seed = "1", tries = 300)
    void theFooterAcceptsItsValueAndDetectsAnyFlippedBit(@ForAll Random random) {
        Bytes value = string(random);
        Bytes payload = Footer.append(value);
        byte[] damaged = payload.toByteArray();
        damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));

        assertThat(Bytes.copyOf(Footer.strip(payload))).isEqualTo(value);
        assertThatThrownBy(() -> Footer.strip(Bytes.wrap(damaged))).isInstanceOf(RespError.class);
    }

    /** Its length is near a power of two, where the encodings of lengths change. */
    private static Bytes string(Random random) {
        byte[] bytes = new byte[Math.max(0, (1 << random.nextInt(15)) + random.nextInt(10) - 8)];
        random.nextBytes(bytes);
        return Bytes.wrap(bytes);
    }
}
