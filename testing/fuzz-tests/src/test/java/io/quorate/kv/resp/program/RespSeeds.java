package io.quorate.kv.resp.program;

import static java.util.stream.Collectors.joining;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.Transcript;
import io.quorate.kv.resp.command.CommandSamples;
import io.quorate.kv.resp.command.Words;
import io.quorate.kv.resp.program.wire.InlineRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The state and the seeds of {@link RespProgramFuzzTest}. */
final class RespSeeds {

    private static final int LINES_OF_SEED = 12;

    /** The requests whose replies the tests of the commands compare with those of Redis. */
    private static final String TRANSCRIPTS =
            "../transcript geo/transcript hash/hashes hyperloglog/hyperloglogs key/events key/typed-keys"
                    + " list/lists script/scripts set/sets sort/transcript stream/streams zset/transcript";

    /** The first command enrols the front end 1, and the last ones create the other tables. */
    private static final String STATE = """
            client enrol 1
            config set notify-keyspace-events KEAn
            mset string abc number 10 m1 3
            setrange long 5000 end
            rpush list a 1 a
            sadd set 1 2 3
            hset hash a 1 b x
            zadd zset 1 a 1 b 1 m1
            geoadd geo 13.4 1.5 a 1 1 b 180 -85 m1
            pfadd sparse a b
            xadd stream 1-1 a 1
            xadd stream 2-0 b 2 c 3
            xadd stream 5-0 a 1
            xgroup create stream g 0
            xreadgroup group g a count 2 streams stream >
            xdel stream 2-0
            pexpire list 1000
            pexpire number 1000
            script load return
            copy string string db 1
            """;

    /** What the syntax of single commands does not reach. */
    private static final String SCENARIOS = """
            client block 1 1 blpop a b 0; client block 1 2 blmove a b left right 0; \
            client block 1 3 blmpop 0 1 b left count 2; rpush a 1 2 3; client resume 1 1 blpop a b 0; \
            client withdraw 1 2; client abandon 1 2; client abandon 1 3
            client block 1 1 bzpopmin a 0; client block 1 2 bzmpop 0 1 a max count 2; \
            zadd a 1 x 2.5 y; client drop 1; sleep; client roster; client enrol 1
            xreadgroup group g a streams stream >; client block 1 1 xreadgroup group g b block 0 streams stream >; \
            xadd stream * a 1; client abandon 1 1; client block 1 2 xreadgroup group g b block 0 noack streams stream >; \
            client block 1 3 xreadgroup group g b block 0 streams stream >; del stream; client resume 1 3 x
            client block 1 1 brpoplpush a a 0; select; rpush a 1; swapdb 0 1; flushall; sleep
            client count 1 c a 2 p a* 1 p [b 1 s a 1; publish a b; spublish a b; pubsub channels *; \
            pubsub numpat; pubsub numsub a; client count 1 p a* 0
            multi; client record 7; get string; set string 1; client report; exec; query
            config set stream-node-max-entries 1 hash-max-listpack-value 1kb; config get x; \
            xadd stream maxlen ~ 1 * a 1; object encoding hash; info; watch string; subscribe
            set h "HYLL\\x01\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x80\\x7f\\xfe\\x83"; pfcount h; pfadd h a; pfmerge h sparse
            set h HYLL; setrange h 12303 "\\xff"; pfadd h a b; pfcount h sparse; pfmerge sparse h; pfcount sparse
            pexpire bigzset 1; pexpire long 1; rename bigzset a; copy bigset b; sleep; dbsize
            hello; eval "redis.setresp(3) return {redis.call('hgetall', KEYS[1]), redis.pcall(unpack(ARGV))}" 1 hash zscore zset a
            eval "#!lua flags=no-writes\\nreturn redis.call(unpack(ARGV))" 0 xinfo stream stream full; query
            eval "local t = {} t[1] = t return t" 0; eval "local t = {} t.map = {t} return t" 0
            get string; eval "local t = {} for i = 1, 99 do t = {t, t} end return t" 0
            get string; eval "while true do redis.call('get', 'string') end" 0
            sadd s TEXT; sscan s 0 match GLOB
            client count 1 c TEXT 1 p GLOB 1; publish TEXT a; pubsub channels GLOB
            set a TEXT; lcs a a; append a TEXT; setbit a 9 1; bitcount a; dump a; getrange a 1 -2
            set a TEXT; incrbyfloat a 1; incrbyfloat number 1e999999999; incrbyfloat number 1e-4932
            setrange a 536870911 x; get a; dump a; bitop not b a; incr a; lcs a a; pfcount a
            v3; setrange a 536870911 x; setbit a 4294967295 1; bitfield a set i64 #67108863 1
            get string; srandmember set -2147483647; hrandfield hash -100000000; zrandmember zset -100000000
            """;

    private RespSeeds() {}

    /** Requests that fill the keys of {@link Words}. The big collections have several pages. */
    static List<String> state() {
        List<String> requests = new ArrayList<>(STATE.lines().toList());
        requests.add("rpush biglist" + numbered(" m#", 300));
        requests.add("sadd bigset" + numbered(" m#", 120));
        requests.add("hset bighash a " + "v".repeat(65) + numbered(" m# #", 70));
        requests.add("zadd bigzset 0 " + "v".repeat(65) + numbered(" #.5 m#", 50));
        return requests;
    }

    private static String numbered(String template, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> template.replace("#", Integer.toString(i)))
                .collect(joining());
    }

    static Stream<String> scripts() {
        CommandSamples samples = new CommandSamples();
        Map<String, Integer> firstVersions = RespProgram.firstVersions();
        List<String> scripts = new ArrayList<>();
        for (String name : CommandSamples.names()) {
            Integer firstVersion = firstVersions.get(name);
            if (firstVersion != null) {
                scripts.add("type none\n" + samples.lines(name, LINES_OF_SEED) + "query\n");
                CommandSamples.atEdges(name).ifPresent(scripts::add);
                String version = "v" + Math.min(3, firstVersion + scripts.size() / 2 % 2);
                scripts.add(version + "\nhello\n" + samples.lines(name, LINES_OF_SEED / 3));
            }
        }
        for (String name : TRANSCRIPTS.split(" ", -1)) {
            addInParts(name, scripts);
        }
        SCENARIOS
                .replace("TEXT", Words.LONG_TEXT)
                .replace("GLOB", Words.LONG_GLOB)
                .lines()
                .forEach(line -> scripts.add(line.replace("; ", "\n")));
        return scripts.stream();
    }

    private static void addInParts(String transcript, List<String> scripts) {
        String path = ("/io/quorate/kv/resp/program/" + transcript).replace("program/../", "");
        List<String> requests = Transcript.of(Transcript.class, path + ".txt").requests();
        for (int first = 0; first < requests.size(); first += LINES_OF_SEED) {
            int end = Math.min(requests.size(), first + LINES_OF_SEED);
            scripts.add("type none\n" + String.join("\n", requests.subList(first, end)));
        }
    }

    /** Arguments of calls: several units, watches, a version, and a request in pieces. */
    static List<byte[]> encodedUnits() {
        Unit set = unitOf("set string 1");
        Unit.Watch watch = new Unit.Watch(0, Bytes.utf8("none"), Bytes.wrap(new byte[Unit.Watch.STAMP_BYTES]));
        Bytes large = Bytes.wrap(unitOf("lrange list 0 -1").encode());
        return List.of(
                encode(Stream.of(set, unitOf("get string").needing(3))),
                encode(Stream.of(new Unit(true, List.of(watch), set.steps()))),
                encode(LargeUnit.split(large, 0, Bytes.utf8("tag"), 20).stream().map(LargeUnit::toUnit)));
    }

    private static Unit unitOf(String request) {
        return Unit.of(false, 0, InlineRequest.parse(request));
    }

    private static byte[] encode(Stream<Unit> units) {
        return units.map(unit -> Bytes.wrap(unit.encode()))
                .reduce(Bytes.EMPTY, Bytes::concat)
                .toByteArray();
    }
}
