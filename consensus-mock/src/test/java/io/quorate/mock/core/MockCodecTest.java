package io.quorate.mock.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.mock.core.MockMessage.Append;
import io.quorate.mock.core.MockMessage.AppendReply;
import io.quorate.mock.core.MockMessage.Entry;
import io.quorate.mock.core.MockMessage.VoteReply;
import io.quorate.mock.core.MockMessage.VoteRequest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

class MockCodecTest {

    private static final MockCodec CODEC = new MockCodec();

    @Provide
    Arbitrary<MockMessage> messages() {
        Arbitrary<Long> number = Arbitraries.longs().greaterOrEqual(0);
        Arbitrary<Boolean> flag = Arbitraries.of(true, false);
        Arbitrary<Bytes> command =
                Arbitraries.bytes().array(byte[].class).ofMaxSize(40).map(Bytes::wrap);
        Arbitrary<List<Entry>> entries =
                Combinators.combine(number, flag, command).as(Entry::new).list().ofMaxSize(5);
        return Arbitraries.oneOf(
                Combinators.combine(number, number, number).as(VoteRequest::new),
                Combinators.combine(number, flag).as(VoteReply::new),
                Combinators.combine(number, flag, number, number).as(AppendReply::new),
                Combinators.combine(number, number, number, number, number, entries)
                        .as(Append::new));
    }

    @Property(seed = "1", tries = 300)
    void everyMessageSurvivesARoundTrip(@ForAll("messages") MockMessage message) {
        assertThat(CODEC.decode(CODEC.encode(message))).isEqualTo(message);
    }

    @Property(seed = "1")
    void damagedMessageIsDecodedCompletelyOrRejected(
            @ForAll("messages") MockMessage message,
            @ForAll @IntRange(max = 999) int index,
            @ForAll byte value,
            @ForAll @IntRange(min = -9, max = 9) int growth) {
        byte[] bytes = CODEC.encode(message).toByteArray();
        bytes[index % bytes.length] = value;
        Bytes damaged = Bytes.wrap(Arrays.copyOf(bytes, bytes.length + growth));
        try {
            assertThat(CODEC.encode(CODEC.decode(damaged)).size()).isEqualTo(damaged.size());
        } catch (IllegalArgumentException rejected) {
            // The only exception that the host expects.
        }
    }

    @Example
    void theBytesStayAsTheyAre() {
        List<Entry> entries = List.of(new Entry(3, true, Bytes.EMPTY), new Entry(3, false, Bytes.utf8("hi")));
        Stream<MockMessage> messages = Stream.of(
                new VoteRequest(3, 2, 1),
                new VoteReply(3, true),
                new Append(3, 2, 1, 2, 4, entries),
                new AppendReply(3, true, 2, 4));

        assertThat(messages.map(
                        each -> HexFormat.of().formatHex(CODEC.encode(each).toByteArray())))
                .containsExactly(
                        "01000000000000000300000000000000020000000000000001",
                        "02000000000000000301",
                        "0300000000000000030000000000000002000000000000000100000000000000020000"
                                + "00000000000400000000000000030100000000000000000000000300"
                                + "000000026869",
                        "0400000000000000030100000000000000020000000000000004");
    }
}
