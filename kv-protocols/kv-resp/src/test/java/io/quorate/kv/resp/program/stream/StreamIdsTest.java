package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Ids are pairs of unsigned 64-bit numbers, which these tests treat as one big integer. */
class StreamIdsTest {
    private static final BigInteger PART = BigInteger.ONE.shiftLeft(64);
    private static final List<BigInteger> EDGES = Stream.of(
                    "0", "1", "256", "9223372036854775807", "9223372036854775808", "18446744073709551615")
            .map(BigInteger::new)
            .toList();
    private static final List<BigInteger> IDS = EDGES.stream()
            .flatMap(time -> EDGES.stream().map(time.multiply(PART)::add))
            .skip(1)
            .toList();

    private final DecodingClient client = new DecodingClient();

    @Test
    void rangesCompareUnsignedAndExclusiveBoundsCarryIntoTheTime() {
        IDS.forEach(id -> client.expect(text(id), "xadd k", text(id), "f v"));
        List<BigInteger> inner = IDS.subList(0, IDS.size() - 1);
        for (BigInteger bound : inner) {
            expectIds(id -> id.compareTo(bound) >= 0, "xrange k " + text(bound) + " +");
            expectIds(id -> id.compareTo(bound) > 0, "xrange k (" + text(bound) + " +");
            expectIds(id -> id.compareTo(bound) < 0, "xrange k - (" + text(bound));
            expectIds(id -> id.compareTo(bound) > 0, "xread streams k " + text(bound));
        }
        for (BigInteger time : EDGES) {
            expectIds(id -> id.divide(PART).equals(time), "xrange k " + time + " " + time);
        }
    }

    @Test
    void aNewIdMustBeAboveTheLastEvenIfThatWasDeleted() {
        for (BigInteger id : IDS) {
            client.expect(text(id), "xadd k", text(id), "f v");
            client.expect(1, "xdel k", text(id));
            for (BigInteger earlier : List.of(id, id.subtract(BigInteger.ONE), id.shiftRight(1))) {
                assertThat(client.ask("xadd k", text(earlier), "f v"))
                        .asString()
                        .startsWith("-ERR");
            }
        }
        client.expect(0, "xlen k");
    }

    @Test
    void anAutomaticIdFollowsALastIdThatIsAheadOfTheClock() {
        BigInteger now = BigInteger.valueOf(client.node.nowMillis).multiply(PART);
        for (BigInteger last : IDS.subList(0, IDS.size() - 1)) {
            client.number("del k");
            client.expect(text(last), "xadd k", text(last), "f v");
            client.expect(text(now.max(last.add(BigInteger.ONE))), "xadd k * f v");
        }
    }

    @Test
    void trimmingByIdKeepsTheIdItself() {
        IDS.forEach(id -> client.expect(text(id), "xadd k", text(id), "f v"));
        for (BigInteger first : IDS.subList(1, IDS.size())) {
            client.expect(1, "xtrim k minid", text(first));
            expectIds(id -> id.compareTo(first) >= 0, "xrange k - +");
        }
    }

    private void expectIds(Predicate<BigInteger> selects, String command) {
        assertThat(client.flat(command))
                .as(command)
                .filteredOn(word -> word.contains("-"))
                .isEqualTo(IDS.stream().filter(selects).map(StreamIdsTest::text).toList());
    }

    private static String text(BigInteger id) {
        return id.divide(PART) + "-" + id.mod(PART);
    }
}
