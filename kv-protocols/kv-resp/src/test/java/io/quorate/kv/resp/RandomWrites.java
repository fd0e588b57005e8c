package io.quorate.kv.resp;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Random writes of all types to a few keys. Sizes lie on both sides of the limits at which a value gets pages, or
 * bypasses the cache of its call. No reply depends on the program's random numbers.
 */
final class RandomWrites {
    static final List<String> KEYS = List.of("a", "b", "c");

    /** K is a key, V a value, M a member, N a small number, and MANY are pairs of numbers. */
    private static final List<String> FORMS = List.of(
            "set K V",
            "append K V",
            "setrange K N V",
            "getdel K",
            "setbit K N 1",
            "pfadd K M",
            "pfmerge K K",
            "bitop or K K K",
            "hset K M V",
            "hset K MANY",
            "hdel K M M",
            "hincrby K M N",
            "hsetnx K M V",
            "rpush K V V",
            "lpush K MANY",
            "lpop K N",
            "lset K N V",
            "ltrim K N -2",
            "lmove K K left right",
            "lrem K 0 M",
            "linsert K before M V",
            "sadd K M V",
            "sadd K MANY",
            "srem K M",
            "smove K K M",
            "sunionstore K K K",
            "sdiffstore K K K",
            "zadd K N M",
            "zadd K MANY",
            "zincrby K N M",
            "zpopmin K N",
            "zremrangebyscore K N 40",
            "zunionstore K 2 K K",
            "zrangestore K K N -1",
            "geoadd K N N M",
            "xadd K * M V",
            "xadd K maxlen N * M V",
            "xtrim K maxlen N",
            "del K K",
            "unlink K",
            "rename K K",
            "renamenx K K",
            "copy K K replace",
            "copy K K db 1 replace",
            "move K 1",
            "swapdb 0 1",
            "flushdb",
            "pexpire K N000",
            "pexpire K 0",
            "persist K",
            "sort K alpha limit N 300 store K");

    private final Random random;

    RandomWrites(long seed) {
        random = new Random(seed);
    }

    List<String> next() {
        return Stream.of(FORMS.get(random.nextInt(FORMS.size())).split(" ", -1))
                .flatMap(this::expand)
                .toList();
    }

    private Stream<String> expand(String word) {
        return switch (word) {
            case "K" -> Stream.of(KEYS.get(random.nextInt(KEYS.size())));
            case "V" -> Stream.of("v".repeat(List.of(1, 500, 1_100, 5_000).get(random.nextInt(4))));
            case "M", "N" -> Stream.of("" + random.nextInt(6));
            case "N000" -> Stream.of((1 + random.nextInt(6)) + "000");
            case "MANY" -> random.ints(2L + 2L * random.nextInt(200), 0, 300).mapToObj(Integer::toString);
            default -> Stream.of(word);
        };
    }
}
