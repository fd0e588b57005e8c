package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.api.Bytes;
import java.io.IOException;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ArbitrarySupplier;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;

/** A change of one byte, a truncation or an extension, applied to valid encodings. */
public record Damage(Kind kind, int index, byte value) {

    /** What happens at the damaged index. */
    public enum Kind {
        FLIP,
        TRUNCATE,
        INSERT
    }

    /** Generates damage for {@code @ForAll(supplier = Damage.Any.class)}. */
    public static final class Any implements ArbitrarySupplier<Damage> {
        @Override
        public Arbitrary<Damage> get() {
            return Combinators.combine(
                            Arbitraries.of(Kind.class),
                            Arbitraries.integers().between(0, 1 << 16).withDistribution(RandomDistribution.uniform()),
                            Arbitraries.bytes().filter(value -> value != 0))
                    .as(Damage::new);
        }
    }

    /** Bytes that differ from {@code valid}, which must not be empty. */
    public Bytes applyTo(Bytes valid) {
        int at = index % valid.size();
        Bytes head = valid.slice(0, at);
        return switch (kind) {
            case FLIP -> head.concat(single(valid.get(at) ^ value)).concat(valid.slice(at + 1, valid.size()));
            case TRUNCATE -> head;
            case INSERT -> head.concat(single(value)).concat(valid.slice(at, valid.size()));
        };
    }

    /**
     * Decodes damaged bytes, and fails if the decoder throws anything but {@code refusal}, or accepts a truncated
     * encoding.
     */
    public void assertHandled(Bytes valid, Class<? extends Exception> refusal, Decoder decoder) {
        Throwable thrown = catchThrowable(() -> decoder.decode(applyTo(valid)));
        if (thrown != null || kind == Kind.TRUNCATE) {
            assertThat(thrown).isInstanceOf(refusal);
        }
    }

    /** The decoder under test. */
    public interface Decoder {
        Object decode(Bytes bytes) throws IOException;
    }

    private static Bytes single(int value) {
        return Bytes.wrap(new byte[] {(byte) value});
    }
}
