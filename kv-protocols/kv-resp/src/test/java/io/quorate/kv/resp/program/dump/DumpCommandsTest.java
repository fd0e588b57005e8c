package io.quorate.kv.resp.program.dump;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.ProgramClient;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import io.quorate.kv.resp.program.wire.InlineRequest;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DumpCommandsTest {

    private static final Transcript PAYLOADS = Transcript.of(DumpCommandsTest.class, "payloads.txt");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer client = frontEnd.connect();
    private final ProgramClient program = new ProgramClient(frontEnd.node);

    /** The recorded payloads, without their footers. */
    private static List<Bytes> recordedValues() {
        return PAYLOADS.requests().stream()
                .filter(request -> request.startsWith("restore"))
                .map(request -> InlineRequest.parse(request).get(3))
                .map(payload -> payload.slice(0, payload.size() - Footer.BYTES))
                .toList();
    }

    private static Bytes payload(String hex) {
        return Footer.append(Bytes.wrap(HexFormat.of().parseHex(hex.replace(" ", ""))));
    }

    @Test
    void restoresWhatRedisHasDumped() {
        PAYLOADS.check(client);
    }

    @Test
    void restoresWhatItHasDumped() {
        for (Transcript.Exchange exchange : PAYLOADS.exchanges()) {
            new Transcript(List.of(exchange)).check(client);
            Bytes payload = program.bulk("dump", "k");
            assertThat(program.ask("restore", "k", 0, payload, "replace")).isEqualTo("+OK");
            assertThat(program.bulk("dump", "k")).isEqualTo(payload);
        }
    }

    /** Redis 7.0.15 has restored each of these payloads with {@code sanitize-dump-payload yes}. */
    @ParameterizedTest
    @CsvSource({
        "rpush k a b, 0102016101620a0032a8907ed5031a45",
        "sadd k a, 020101610a006296e97e44d21a6d",
        "hset k f v, 0401016601760a00adf24356b1860efc",
        "zadd k 1.5 a, 05010161000000000000f83f0a0045a3a88f44e959da",
        "xadd k 1-1 f v;xadd k 300-0 f w;xgroup create k g 0, 130110000000000000000100000000000000013f3f00000012000201000100010001000100010001010181660281760206010001f42b0100000000000009f4ffffffffffffffff0901018166028177020601ff02412c000101000002010167000081ffffffffffffffff00000a00371f42b212e68fd1"
    })
    void dumpsWhatRedisRestores(String commands, String hex) {
        client.ask(commands.split(";", -1));
        assertThat(program.bulk("dump", "k").toHex()).isEqualTo(hex);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rpush", "sadd", "hset", "zadd"})
    void copiesACollectionOfManyPages(String command) {
        program.fill(command, "k", 3_000, i -> Stream.of(i, "element" + i));
        Bytes payload = program.bulk("dump", "k");
        assertThat(program.ask("restore", "copy", 5_000, payload)).isEqualTo("+OK");
        assertThat(program.bulk("dump", "copy")).isEqualTo(payload);
        frontEnd.node.tick(4_999);
        assertThat(program.ask("pttl", "copy")).isEqualTo(":1");
        frontEnd.node.tick(1);
        assertThat(program.ask("exists", "copy")).isEqualTo(":0");
    }

    @Test
    void listpacksKeepEntriesOfEverySize() {
        List<Bytes> entries = IntStream.of(0, 63, 64, 122, 123, 16_377, 16_378, 16_379, 2_097_146)
                .mapToObj(size -> Bytes.wrap(new byte[size]))
                .toList();
        ListpackWriter writer = new ListpackWriter().integer(-1).integer(128);
        entries.forEach(writer::string);
        PackedList reader = new PackedList(writer.bytes(), false);
        assertThat(List.of(reader.nextInteger(), reader.nextInteger())).containsExactly(-1L, 128L);
        entries.forEach(entry -> assertThat(reader.next()).isEqualTo(entry));
        assertThat(reader.hasNext()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"00ffff", "7fff"})
    void readsBothFormsOfABackLengthOfAllOnes(String backLength) {
        Bytes entry = Bytes.wrap(new byte[16_378]);
        Bytes end = Bytes.wrap(HexFormat.of().parseHex(backLength + "0701ff"));
        RdbOutput listpack = new RdbOutput()
                .littleEndian(11L + entry.size() + end.size(), Integer.BYTES)
                .littleEndian(2, Short.BYTES)
                .unsignedByte(PackedList.LISTPACK_STRING_32)
                .littleEndian(entry.size(), Integer.BYTES);
        PackedList reader = new PackedList(listpack.raw(entry).raw(end).bytes(), false);
        assertThat(List.of(reader.next(), reader.next())).containsExactly(entry, Bytes.utf8("7"));
    }

    /** Redis 8.8 dumped this after XNACK of the second item, and after an XADD with IDMP. */
    @Test
    void restoresAStreamWithAReleasedItem() {
        String value = "1b0110000000000000000100000000000000013c3c000000140003010001010181660200"
                + "01020100010001817602040102010101000181760204010201f4e48edcb6a201000009df"
                + "ff028177020401ff0381000001a2b6dc8ee5000101000003020167020102020000000000"
                + "0000010000000000000001e58edcb6a20100000100000000000000020000000000000001"
                + "000000000000000001010163e58edcb6a2010000e58edcb6a20100000100000000000000"
                + "01000000000000000101000000000000000200000000000000010168000081ffffffffff"
                + "ffffff00000040644064010470726f64010369696481000001a2b6dc8ee5000100";
        assertThat(program.ask("restore", "k", 0, payload(value))).isEqualTo("+OK");
        assertThat(client.ask("xlen k", "xpending k g"))
                .isEqualTo(":3 *4 :2 $3 1-1 $3 2-1 *2 *2 $0  $1 1 *2 $1 c $1 1");
    }

    @Test
    void restoresScoresThatAreText() {
        program.ask("restore", "k", 0, payload("03 03 0161 03312e35 0162 fe 0163 ff"));
        assertThat(program.strings("zrange", "k", 0, -1, "withscores"))
                .containsExactly("c", "-inf", "a", "1.5", "b", "inf");
    }

    @ParameterizedTest
    @CsvSource({
        "nothing, ''",
        "a module's type, 07 00",
        "an empty list, 01 00",
        "a member twice, 02 02 0161 0161",
        "a field twice, 04 02 0161 0131 0161 0132",
        "a member with two scores, 05 02 0161 0000000000000000 0161 000000000000f03f",
        "a score that is no number, 05 01 0161 000000000000f87f",
        "a count beyond the payload, 01 81 7fffffffffffffff 0161",
        "a size beyond what LZF reaches, 00 c3 02 807fffffff 0061",
        "bytes after the value, 02 01 0161 00"
    })
    void refusesAMalformedValue(String what, String hex) {
        program.ask("set", "k", "old");
        assertThat(program.ask("restore", "k", 0, payload(hex), "replace"))
                .as(what)
                .isEqualTo("-ERR Bad data format");
        assertThat(program.ask("get", "k")).isEqualTo("$3 old");
    }

    @Test
    void aDamagedValueIsRefusedWithoutAChangeOrIsUsable() {
        Random random = new Random(1);
        int refused = 0;
        for (Bytes value : recordedValues()) {
            for (int round = 0; round < 150; round++) {
                byte[] damaged = value.toByteArray();
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
                int size = round % 10 == 0 ? random.nextInt(damaged.length) : damaged.length;
                program.ask("set", "k", "old");
                String reply = program.ask("restore", "k", 0, Footer.append(Bytes.wrap(damaged, 0, size)), "replace");
                if (reply.equals("+OK")) {
                    assertThat(program.ask("restore", "k", 0, program.bulk("dump", "k"), "replace"))
                            .isEqualTo("+OK");
                } else {
                    assertThat(reply).isEqualTo("-ERR Bad data format");
                    assertThat(program.ask("get", "k")).isEqualTo("$3 old");
                    refused++;
                }
            }
        }
        assertThat(refused).isGreaterThan(1_000);
    }

    @Test
    void refusesAValueBeyondTheLimits() {
        RdbOutput list = new RdbOutput().unsignedByte(RdbType.LIST.code()).number(1);
        Bytes large =
                Footer.append(list.string(Bytes.wrap(new byte[(1 << 20) + 1])).bytes());
        assertThat(program.ask("restore", "k", 0, large)).contains("kv.value_bytes_max");
        RdbOutput many = new RdbOutput().unsignedByte(RdbType.LIST.code()).number(600_000);
        assertThat(program.ask(
                        "restore",
                        "k",
                        0,
                        Footer.append(many.raw(Bytes.wrap(new byte[600_000])).bytes())))
                .contains("bytes of memory");
        assertThat(program.ask("dbsize")).isEqualTo(":0");
    }

    @Test
    void replacesOnlyIfAskedAndAnnouncesIt() {
        Bytes set = payload("02 01 0161");
        client.ask("rpush k old", "config set notify-keyspace-events Eg");
        frontEnd.node.takeEvents();
        assertThat(program.ask("restore", "k", 0, set)).startsWith("-BUSYKEY");
        assertThat(program.ask("restore", "k", 0, set, "replace", "freq", 1, "idletime", 1))
                .isEqualTo("-ERR syntax error");
        program.ask("restore", "k", frontEnd.node.nowMillis + 9, set, "replace", "absttl");
        assertThat(client.ask("type k", "pttl k")).isEqualTo("+set :9");
        program.ask("restore", "k", 1, set, "replace", "absttl");
        assertThat(program.ask("exists", "k")).isEqualTo(":0");
        assertThat(frontEnd.node.takeEvents()).containsExactly("__keyevent@0__:restore k", "__keyevent@0__:del k");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void earlierVersionsRestoreOnlyStrings(int version) {
        frontEnd.node.version = version;
        assertThat(program.ask("restore", "k", 0, payload("02 01 0161"))).endsWith("only strings can be restored");
        assertThat(program.ask("restore", "k", 0, payload("00 81 0000000000000001 61")))
                .isEqualTo("-ERR Bad data format");
        assertThat(program.ask("restore", "k", 0, payload("00 c0 07 00"), "freq", 1, "idletime", 1))
                .isEqualTo("+OK");
    }
}
