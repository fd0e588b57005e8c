package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorate.fuzz.FuzzTarget;
import io.quorate.fuzz.WrongValues;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.program.Cost;
import io.quorate.kv.program.LoggedFailures;
import io.quorate.kv.program.Repeats;
import io.quorate.kv.resp.command.CommandSamples;
import io.quorate.kv.resp.command.Words;
import io.quorate.kv.resp.migrate.MigrationParsers;
import io.quorate.kv.resp.program.RespProgram;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.program.wire.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * RESP on the wire. The first byte of an input says who reads the rest:
 *
 * <ul>
 *   <li>{@link #CLIENTS}: a front end, with the commands that it parses itself. The lines may have {@link Words}, and a
 *       form feed switches between two connections.
 *   <li>any other: the decoder of requests, which must give the same however the bytes are split, and a migration's
 *       parser of replies. {@link Repeats} make long lines and strings.
 * </ul>
 */
class RespFuzzTest extends FuzzTarget {

    private static final char CLIENTS = '@';

    private static final int REQUEST_BYTES_MAX = 300_000;

    private static final String WIRE = """
            set "a b\\x41\\n" 'c\\'d';*0;*-1;;*1;$0;;
            ping;*2;$3;get;$65536;~abcd;*1;$262145;~abcd~abcd~abcd~abcde;
            ping;*2;$5;watch;$327680;~abcd~abcd~abcd~abcd~abcd;ping;
            ping;*2147483647;$4;ping;
            ping;*100000000;
            ping;*1;$536870912;abc
            ping;*1;$299000;abc
            ping;*1;$~1111;
            ping;~abcd~abcd
            +OK;-ERR no;:-12;$-1;*2;$1;a;*1;*0;
            +OK;~*1;~*1;~*1;
            +OK;*2000000000;:1;
            +OK;$2000000000;abc
            +OK;$9223372036854775807;abc
            +OK;+~abcd~abcd;
            """;

    private static final String CONVERSATIONS = """
            watch a;multi;set a 1;config get *;ping;select 1;info;publish a b;exec;|set a 2;
            blpop a b 0;ping;|client list;client unblock 1 error;|blmpop 0.001 1 a left;|rpush a 1;
            xread block 0 streams a $;|xadd a * b c;xgroup create a g $;|xreadgroup group g c block 0 streams a >;|del a;
            hello 3;subscribe a;psubscribe [a-c]*;ssubscribe a;|publish a b;pubsub channels *;|reset;
            hello 3;client tracking on bcast prefix a noloop;client trackinginfo;|set ab 1;
            subscribe __redis__:invalidate;|client tracking on redirect 1 optin;client caching yes;get a;del a;
            config set timeout 1 maxclients 5 notify-keyspace-events KEA;config set save "";config get *max*;
            command getkeys zunionstore a 2 b c;command getkeys xread streams a b 0 0;command getkeysandflags sort a store b;
            command docs set;command info get;info all;cluster keyslot a{b}c;client kill id 1 skipme no;
            """;

    @Override
    protected List<byte[]> seeds() {
        List<String> seeds = new ArrayList<>();
        WIRE.lines().forEach(line -> seeds.add("1" + line.replace(";", "\r\n")));
        Reply array = new Reply(false).strings(List.of("set", "key", "a\r\nb"));
        Stream.of("0", "1").forEach(first -> seeds.add(first + Text.of(array.bytes())));
        CONVERSATIONS
                .lines()
                .forEach(line -> seeds.add(CLIENTS + line.replace(';', '\n').replace('|', '\f')));
        CommandSamples samples = new CommandSamples();
        Set<String> ofProgram = RespProgram.firstVersions().keySet();
        for (String name : CommandSamples.names()) {
            if (!ofProgram.contains(name) || name.matches("config.*|pubsub.*|b[lrz].*|xread.*")) {
                seeds.add(CLIENTS + "ping\n\f" + samples.lines(name, 6));
            }
        }
        return seeds.stream().map(seed -> seed.getBytes(ISO_8859_1)).toList();
    }

    @Override
    protected List<String> dictionary() {
        List<String> words = new ArrayList<>(CommandSamples.keywords());
        words.addAll(List.of("\r\n", "*1\r\n", "$1\r\n", "\\x", "65536", "2147483647", "\f"));
        return words;
    }

    @Override
    protected int inputBytesMax() {
        return 512;
    }

    /** For the commands of clients. The parsers of the wire have a tighter cap. */
    @Override
    protected long allocatedBytesMax() {
        return 2L << 30;
    }

    @Override
    protected Duration timeMax() {
        return Duration.ofSeconds(15);
    }

    @Test
    void wrongValuesGiveResultsOrCleanRefusals() throws Exception {
        WrongValues.check(
                this, seeds().stream().filter(seed -> seed[0] != CLIENTS).toList());
    }

    @Override
    protected boolean parse(byte[] input) {
        if (input.length == 0) {
            return false;
        }
        String rest = new String(input, 1, input.length - 1, ISO_8859_1);
        if (input[0] == CLIENTS) {
            return LoggedFailures.forbidDuring(() -> serve(rest));
        }
        byte[] wire = Repeats.expand(rest, 1 << 14).getBytes(ISO_8859_1);
        boolean[] hasResult = {false};
        Cost.requireAllocationBelow(
                (256 << 10) + 1_024L * wire.length, () -> hasResult[0] = readWire(wire, input[0] % 2 != 0));
        return hasResult[0];
    }

    private static boolean readWire(byte[] wire, boolean authenticated) {
        List<Object> whole = decode(wire, wire.length, authenticated);
        // The decoder searches an incomplete line again at each read.
        int shortest = 1 + wire.length / 512;
        for (int readBytes : List.of(shortest, 7 * shortest)) {
            List<Object> split = decode(wire, readBytes, authenticated);
            if (!split.equals(whole)) {
                assertThat(split).as("in reads of %d bytes", readBytes).isEqualTo(whole);
            }
        }
        boolean hasReply = MigrationParsers.readReplies(wire);
        return hasReply || whole.stream().anyMatch(Request.class::isInstance);
    }

    /** The requests, and the texts of the refusals. */
    private static List<Object> decode(byte[] wire, int readBytes, boolean authenticated) {
        RequestDecoder decoder = new RequestDecoder(REQUEST_BYTES_MAX);
        ByteBuf in = Unpooled.wrappedBuffer(wire).writerIndex(0);
        List<Object> results = new ArrayList<>();
        while (true) {
            try {
                Request request = decoder.next(in, authenticated);
                if (request != null) {
                    results.add(request);
                } else if (in.writerIndex() == wire.length) {
                    return results;
                } else {
                    in.writerIndex(Math.min(wire.length, in.writerIndex() + readBytes));
                }
            } catch (RespError skipped) {
                results.add(skipped.getMessage());
            } catch (ProtocolException closed) {
                results.add(closed.getMessage());
                return results;
            }
        }
    }

    private static boolean serve(String conversation) {
        TestFrontEnd frontEnd = new TestFrontEnd();
        // Enough work to create the tables.
        frontEnd.node.setCallLimits(new CallLimits(1 << 20, 1 << 25, CallLimits.NOT_SET));
        List<TestFrontEnd.Peer> clients = List.of(frontEnd.connect(), frontEnd.connect());
        boolean hasReply = false;
        int turn = 0;
        for (String lines : conversation.split("\f", -1)) {
            TestFrontEnd.Peer client = clients.get(turn++ % clients.size());
            if (client.channel.isOpen()) {
                client.sendPart(
                        Stream.of(lines.split("\n", -1)).map(Words::expand).collect(joining("\n")));
            }
            frontEnd.passMillis(3);
            for (TestFrontEnd.Peer each : clients) {
                hasReply |= !each.replies().isEmpty();
            }
        }
        clients.forEach(client -> client.channel.finishAndReleaseAll());
        frontEnd.passMillis(3);
        return hasReply;
    }
}
