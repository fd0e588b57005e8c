package io.quorate.kv.resp.program.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.fuzz.FuzzTarget;
import io.quorate.kv.program.ChargedRun;
import io.quorate.kv.program.Cost;
import io.quorate.kv.program.HugeLengths;
import io.quorate.kv.resp.Transcript;
import io.quorate.kv.resp.migrate.MigrationParsers;
import io.quorate.kv.resp.program.RespReplica;
import io.quorate.kv.resp.program.data.Type;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.Replies;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.testkit.kv.ProgramDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The payloads of RESTORE, as the program and a migration read them. An input is a value without its footer, which gets
 * a valid checksum here. What is restored must be usable, and its dump must restore to the same value.
 */
class RestoreFuzzTest extends FuzzTarget {

    private static final Bytes KEY = Text.bytes("k");
    private static final Bytes NO_DEADLINE = Text.bytes("0");

    /** It has the tables for keys, pages and removals. */
    private static final ProgramDriver.Backup STATE = RespReplica.stateAfter(
            RespReplica.newestVersion(), List.of("rpush pages " + "v".repeat(1_100), "set k v", "del k"));

    private static final List<String> USES_OF_STREAM = List.of(
            "xinfo stream k full",
            "xreadgroup group g c streams k >",
            "xautoclaim k g c 0 0",
            "xadd k maxlen ~ 1 * a b");

    @Override
    protected List<byte[]> seeds() {
        List<Bytes> values = new ArrayList<>(recordedValues());
        for (RdbType type : List.of(RdbType.LIST, RdbType.SET)) {
            values.add(begin(type).number(2).string(KEY).string(NO_DEADLINE).bytes());
        }
        values.add(begin(RdbType.STRING).string(KEY).bytes());
        values.add(begin(RdbType.ZSET_WITH_TEXT_SCORES)
                .number(1)
                .string(KEY)
                .string(Text.bytes("-1.5e3"))
                .bytes());
        values.add(
                begin(RdbType.LIST_OF_LISTPACKS).number(1).number(1).string(KEY).bytes());
        values.add(recoded(values, RdbType.HASH_ZIPLIST, RdbType.LIST_ZIPLIST));
        values.add(withProducer(recoded(values, RdbType.STREAM_WITH_ACTIVE_TIMES, RdbType.STREAM_WITH_PRODUCERS)));
        values.add(withProducer(streamWithReleasedItem()));
        return values.stream().map(Bytes::toByteArray).toList();
    }

    /** What several versions of Redis have dumped. */
    private static List<Bytes> recordedValues() {
        return Transcript.of(RestoreFuzzTest.class, "payloads.txt").requests().stream()
                .map(InlineRequest::parse)
                .filter(request -> request.word(0).equals("restore"))
                .map(request -> Bytes.copyOf(Footer.strip(request.get(3))))
                .toList();
    }

    private static RdbOutput begin(RdbType type) {
        return new RdbOutput().unsignedByte(type.code());
    }

    private static Bytes recoded(List<Bytes> values, RdbType from, RdbType to) {
        Bytes value = values.stream()
                .filter(each -> each.get(0) == from.code())
                .findFirst()
                .orElseThrow();
        return begin(to).raw(value.slice(1, value.size())).bytes();
    }

    /** A stream without items, whose group has a pending item and no consumer. */
    private static Bytes streamWithReleasedItem() {
        Bytes id = new RdbOutput()
                .bigEndian(1, Long.BYTES)
                .bigEndian(1, Long.BYTES)
                .bytes();
        RdbOutput out = begin(RdbType.STREAM_WITH_RELEASED_ITEMS).raw(Bytes.wrap(new byte[9]));
        out.number(1).string(Text.bytes("g")).number(1).number(1).number(1);
        out.number(1).raw(id).littleEndian(0, Long.BYTES).number(1);
        return out.number(0).number(1).raw(id).bytes();
    }

    private static Bytes withProducer(Bytes stream) {
        RdbOutput out = new RdbOutput().raw(stream).number(100).number(100);
        out.number(1).string(KEY).number(1).string(KEY).number(1).number(1);
        return out.number(1).number(0).bytes();
    }

    /** {@link ChargedRun} has the tighter cap. */
    @Override
    protected long allocatedBytesMax() {
        return 2L << 30;
    }

    @Override
    protected int inputBytesMax() {
        return 2048;
    }

    @Test
    void seedsHaveEveryEncoding() {
        assertThat(seeds().stream().map(seed -> RdbType.ofCode(seed[0]).orElseThrow()))
                .contains(RdbType.values());
    }

    @Test
    void hugeLengthsAreRefusedWithoutAllocation() {
        HugeLengths.check(
                seeds(),
                List.of("8001000000", "81ffffffffffffffff", "00000001", "f000000001", "f30000000105"),
                RestoreFuzzTest::readWithoutStore);
    }

    @Override
    protected boolean parse(byte[] input) {
        Bytes value = Bytes.wrap(input);
        Cost.requireAllocationBelow(64 << 20, () -> readWithoutStore(value));
        if (!MigrationParsers.readInPieces(value)) {
            // The program has the same reader, and takes much longer to set up.
            return false;
        }
        return ChargedRun.twice(any -> {
                    RespReplica replica = new RespReplica(RespReplica.newestVersion(), STATE);
                    return replica.finish(restoreAndUse(replica, Footer.append(value)));
                })
                .hasResult();
    }

    /** Reads as a migration does, and as the versions that have only strings. */
    private static void readWithoutStore(Bytes value) {
        MigrationParsers.readInPieces(value);
        try {
            StringPayload.decode(Footer.append(value), size -> {});
        } catch (RespError refused) {
            // A clean refusal.
        }
    }

    private static boolean restoreAndUse(RespReplica replica, Bytes payload) {
        if (!replica.ask("restore", KEY, NO_DEADLINE, payload).equals(Optional.of(Reply.OK))) {
            return false;
        }
        replica.ask("dump", KEY).ifPresent(dump -> requireRoundTrip(replica, dump));
        if (ValueReader.typeOf(payload.get(0)).orElseThrow() == Type.STREAM) {
            for (String use : USES_OF_STREAM) {
                Request request = InlineRequest.parse(use);
                replica.ask(request.text(0), request.from(1).toArray(Bytes[]::new));
            }
        }
        return true;
    }

    private static void requireRoundTrip(RespReplica replica, Bytes dump) {
        Bytes copy = Text.bytes("copy");
        replica.ask("restore", copy, NO_DEADLINE, Replies.leaves(dump).get(0))
                .flatMap(restored -> replica.ask("dump", copy))
                .ifPresent(second -> assertThat(second).as("the copy's dump").isEqualTo(dump));
    }
}
