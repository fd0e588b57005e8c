package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.DecodingClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What XINFO and XPENDING say about a group, against what reading it then delivers. */
class GroupProgressTest {
    private final DecodingClient client = new DecodingClient();
    private final Random random = new Random(1);

    @Test
    void theLagIsWhatIsLeftToReadWhileOnlyReadEntriesAreTrimmed() {
        client.expect("+OK", "xgroup create k g $ mkstream");
        long added = 0;
        long read = 0;
        for (int step = 0; step < 300; step++) {
            switch (random.nextInt(5)) {
                case 0 -> {
                    int count = 1 + random.nextInt(5);
                    client.ask("xreadgroup group g c noack count", count, "streams k >");
                    read = Math.min(added, read + count);
                }
                case 1 -> client.number("xtrim k maxlen", added - read + 1 + random.nextInt(3));
                default -> client.ask("xadd k", ++added, "f v");
            }
            if (read > 0) {
                assertThat(group()).containsEntry("entries-read", read).containsEntry("lag", added - read);
            }
        }
    }

    @Test
    void theLagIsUnknownExactlyWhileADeletedEntryLiesAhead() {
        add(10);
        client.ask("xreadgroup group g c count 2 streams k >");
        client.expect(1, "xdel k 6");

        for (int next : List.of(3, 4, 5)) {
            assertThat(group()).containsEntry("lag", DecodingClient.NIL);
            assertThat(client.flat("xreadgroup group g c count 1 streams k >")).contains(next + "-0");
        }
        client.ask("xreadgroup group g c streams k >");
        assertThat(group()).containsEntry("lag", 0L).containsEntry("entries-read", 10L);

        client.expect("11-0", "xadd k 11 f v");
        assertThat(group()).containsEntry("lag", 1L);
    }

    @Test
    void theIndexesByIdAndByConsumerAgreeAfterClaimsAndAcknowledgements() {
        add(300);
        List<String> consumers = List.of("a", "aa", "ab", "b");
        TreeMap<Integer, String> owners = new TreeMap<>();
        for (int id = 1; id <= 300; id++) {
            owners.put(id, consumers.get(random.nextInt(4)));
            client.ask("xreadgroup group g", owners.get(id), "count 1 streams k >");
        }
        for (int step = 0; step < 120; step++) {
            int id = 1 + random.nextInt(300);
            String consumer = consumers.get(random.nextInt(4));
            if (step == 60) {
                client.expect(Collections.frequency(owners.values(), "a"), "xgroup delconsumer k g a");
                owners.values().removeIf("a"::equals);
            } else if (random.nextBoolean()) {
                client.expect(owners.remove(id) == null ? 0 : 1, "xack k g", id, id);
            } else {
                client.expect(List.of(id + "-0"), "xclaim k g", consumer, 0, id, "force justid");
                owners.put(id, consumer);
            }
            List<String> own = owners.tailMap(id, false).entrySet().stream()
                    .filter(each -> each.getValue().equals(consumer))
                    .limit(20)
                    .map(each -> each.getKey() + "-0")
                    .toList();
            assertThat(ids(client.flat("xpending k g (" + id + "-0 + 20", consumer)))
                    .isEqualTo(own);
            assertThat(group()).containsEntry("pending", (long) owners.size());
        }
        List<List<String>> counts = consumers.stream()
                .map(name -> List.of(name, "" + Collections.frequency(owners.values(), name)))
                .toList();
        client.expect(
                List.of((long) owners.size(), owners.firstKey() + "-0", owners.lastKey() + "-0", counts),
                "xpending k g");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 100})
    void followingTheCursorOfAutoClaimTakesEachIdleEntryOnceAndNamesTheDeletedOnes(int count) {
        add(200);
        client.ask("xreadgroup group g old streams k >");
        client.node.nowMillis += 1_000;
        List<String> idle = new ArrayList<>();
        List<String> deleted = new ArrayList<>();
        for (int number = 1; number <= 200; number++) {
            String id = number + "-0";
            int choice = random.nextInt(4);
            if (choice == 0) {
                client.expect(1, "xdel k", id);
                deleted.add(id);
            } else if (choice == 1 || (number > 50 && number < 150)) {
                client.expect(List.of(id), "xclaim k g busy 0", id, "justid");
            } else {
                idle.add(id);
            }
        }

        List<Object> claimed = new ArrayList<>();
        List<Object> dropped = new ArrayList<>();
        Object cursor = "0-0";
        int calls = 0;
        do {
            List<Object> reply = client.list("xautoclaim k g new 1000", cursor, "count", count, "justid");
            cursor = reply.get(0);
            claimed.addAll(DecodingClient.elements(reply.get(1)));
            dropped.addAll(DecodingClient.elements(reply.get(2)));
            assertThat(++calls).isLessThanOrEqualTo(200);
        } while (!cursor.equals("0-0"));

        assertThat(claimed).isEqualTo(idle);
        assertThat(dropped).isEqualTo(deleted);
        assertThat(ids(client.flat("xpending k g - + 200 new"))).isEqualTo(idle);
        assertThat(group()).containsEntry("pending", 200L - deleted.size());
    }

    private void add(int entries) {
        client.expect("+OK", "xgroup create k g 0 mkstream");
        for (int id = 1; id <= entries; id++) {
            client.expect(id + "-0", "xadd k", id, "f v");
        }
    }

    private Map<Object, Object> group() {
        return DecodingClient.fields(client.list("xinfo groups k").get(0));
    }

    private static List<String> ids(List<String> words) {
        return words.stream().filter(word -> word.endsWith("-0")).toList();
    }
}
