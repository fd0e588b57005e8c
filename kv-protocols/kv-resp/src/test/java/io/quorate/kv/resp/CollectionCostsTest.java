package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.program.data.Entry;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of commands on hashes, lists and sets, in the steps that the program counts. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CollectionCostsTest {

    private static final int LARGE = Boolean.getBoolean("quorate.soak") ? 1_000_000 : 50_000;
    private static final int BATCH = LARGE / 20;

    private final InlineClient thousand = filled(1_000);
    private final InlineClient large = filled(LARGE);

    /** The large collections may take as much work and memory for each element as a million may. */
    CollectionCostsTest() {
        CallLimits limits = large.node.callLimits();
        long steps = limits.stepsMax() * LARGE / 1_000_000;
        int bytes = (int) ((long) limits.bytesMax() * LARGE / 1_000_000);
        large.node.setCallLimits(new CallLimits(bytes, steps, limits.valueBytesMax()));
    }

    private static InlineClient filled(int size) {
        InlineClient client = new InlineClient();
        // In the order of their hashes, each batch changes few pages.
        long[] order = LongStream.range(0, size)
                .map(i -> Entry.hashOf(Bytes.utf8("m" + i)) >>> 8 << 20 | i)
                .sorted()
                .toArray();
        for (int first = 0; first < size; first += BATCH) {
            List<String> members = Arrays.stream(order, first, Math.min(size, first + BATCH))
                    .mapToObj(code -> "m" + (code & 0xFFFFF))
                    .toList();
            client.ask("hset h", members.stream().flatMap(member -> Stream.of(member, 1)));
            client.ask("rpush l", members.stream());
            client.ask("sadd s", members.stream());
        }
        assertThat(Stream.of("hlen h", "llen l", "scard s").map(client::ask)).containsOnly(":" + size);
        client.ask("sadd few m1 m2 other");
        // The first removal creates a table, whose cost would hide that of a command.
        client.ask("set removed v ex 1");
        return client;
    }

    /** Each sequence runs 20 times, with another number for {@code #}. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "hget h m#",
                "hset h new# v;hdel h new#",
                "hincrby h m# 1",
                "hlen h;llen l;scard s",
                "hrandfield h 5",
                "hscan h #000000000000",
                "lpush l a;rpop l",
                "rpush l a;lpop l",
                "lmove l l left right",
                "lindex l -#0",
                "lset l #0 a",
                "lrange l #0 #9",
                "rpush l a;ltrim l 1 -1",
                "rpush l last;lrem l -1 last",
                "lpos l none maxlen 10",
                "sismember s m#",
                "sadd s new#;srem s new#",
                "sadd s more#;spop s",
                "srandmember s -5",
                "sscan s #000000000000",
                "sinter s few;sdiff few s;sintercard 2 s s limit 5",
                "rename s t;expire t 100;persist t;rename t s",
                "object encoding s;object encoding h;memory usage l"
            })
    void aLargeCollectionCostsAtMostThreeTimesAThousand(String sequence) {
        assertThat(steps(large, sequence)).isLessThanOrEqualTo(3 * steps(thousand, sequence));
    }

    private static long steps(InlineClient client, String sequence) {
        return IntStream.rangeClosed(1, 20)
                .mapToObj(i -> sequence.replace("#", Integer.toString(i)).split(";", -1))
                .flatMap(Stream::of)
                .mapToLong(client::steps)
                .sum();
    }

    @Test
    void copiesALargeListAtOnceAndDeletesItWithOneWrite() {
        for (String removal : List.of("del copy", "ltrim copy 1 0")) {
            thousand.steps("copy l copy");
            large.steps("copy l copy");
            assertThat(large.steps(removal)).isLessThanOrEqualTo(3 * thousand.steps(removal));
        }
    }

    @Test
    void combinesLargeSetsAtOnce() {
        assertThat(large.ask("sinterstore both s s")).isEqualTo(large.ask("scard s"));
        large.ask("del both");
    }

    @Test
    void aQueueCostsTheSameAfterManyJobs() {
        InlineClient client = new InlineClient();
        List<String> jobs = Collections.nCopies(BATCH, "job");
        client.ask("lpush q", jobs.stream());
        long whenNew = steps(client, "lpush q job;rpop q");
        for (int passed = 0; passed < 2 * LARGE; passed += BATCH) {
            client.ask("lpush q", jobs.stream());
            client.ask("rpop q " + BATCH);
        }
        assertThat(client.ask("llen q")).isEqualTo(":" + BATCH);
        assertThat(steps(client, "lpush q job;rpop q")).isLessThan(whenNew * 3 / 2);
    }
}
