package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.resp.FakeNode;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.Transcript;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamCommandsTest {

    private static final Transcript TRANSCRIPT = Transcript.of(StreamCommandsTest.class, "streams.txt");

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();

    @Test
    void answersAsRecorded() {
        TRANSCRIPT.check(client);
    }

    @Test
    void keepsTheStoredFormatOfVersion3() {
        node.version = 3;
        TRANSCRIPT.check(client);
        assertThat(node.store.digest().hash().toHex())
                .as("another state needs a new version of the program")
                .isEqualTo("af4706e12b380e4256b82fde26e909544efacc5c2591b69037d4ae5de1bc8c0c");
    }

    @Test
    void answersAsRecordedInResp3() {
        client.ask("hello 3");
        Transcript.of(StreamCommandsTest.class, "streams-resp3.txt").check(client);
    }

    @Test
    void survivesExtremeArguments() {
        TRANSCRIPT.checkExtremeArguments(node);
    }

    @Test
    void idsComeFromTheGroupsTime() {
        assertThat(client.ask("xadd s * f v", "xadd s * f v")).isEqualTo("$15 1800000000000-0 $15 1800000000000-1");
        node.tick(7);
        assertThat(client.ask("xadd s * f v")).isEqualTo("$15 1800000000007-0");
    }

    @Test
    void idleTimesCountFromTheLastDelivery() {
        client.ask("xadd s 1 f v", "xadd s 2 f v", "xgroup create s g 0", "xreadgroup group g a streams s >");
        node.tick(100);
        client.ask("xreadgroup group g a streams s 1");
        node.tick(20);

        assertThat(client.ask("xpending s g - + 9")).isEqualTo("*2 *4 $3 1-0 $1 a :120 :1 *4 $3 2-0 $1 a :20 :2");
        assertThat(client.ask("xpending s g idle 120 - + 9 a")).isEqualTo("*1 *4 $3 1-0 $1 a :120 :1");
        assertThat(client.ask("xinfo consumers s g")).isEqualTo("*1 *6 $4 name $1 a $7 pending :2 $4 idle :20");
        assertThat(client.ask("xclaim s g b 121 1 2 justid")).isEqualTo("*0");
        assertThat(client.ask("xclaim s g b 120 1 2 justid")).isEqualTo("*1 $3 1-0");
        assertThat(client.ask("xpending s g - + 9 b")).isEqualTo("*1 *4 $3 1-0 $1 b :0 :1");
    }

    @ParameterizedTest
    @CsvSource({
        "idle 30, :30 :2",
        "idle -30, :0 :2",
        "time 1799999999000 retrycount 7, :1000 :7",
        "time 1900000000000 justid, :0 :1"
    })
    void claimSetsTheDeliveryTimeAndCount(String options, String idleAndCount) {
        client.ask("xadd s 1 f v", "xgroup create s g 0", "xreadgroup group g a streams s >");
        client.ask("xclaim s g b 0 1 " + options);
        assertThat(client.ask("xpending s g - + 9")).isEqualTo("*1 *4 $3 1-0 $1 b " + idleAndCount);
    }

    @Test
    void autoClaimLooksAtTenEntriesForEachThatItMayClaim() {
        IntStream.rangeClosed(1, 25).forEach(id -> client.ask("xadd s " + id + " f v"));
        client.ask("xgroup create s g 0", "xreadgroup group g a streams s >");
        assertThat(client.ask("xautoclaim s g b 1 - count 2")).isEqualTo("*3 $4 21-0 *0 *0");
    }

    @Test
    void fullInfoListsGroupsConsumersAndPendingEntriesUpToACount() {
        client.ask("xadd s 1 f v", "xadd s 2 f v", "xgroup create s g 0", "xreadgroup group g a streams s >");
        assertThat(client.ask("xinfo stream s full count 1"))
                .endsWith("$7 entries *1 *2 $3 1-0 *2 $1 f $1 v $6 groups *1 *14 $4 name $1 g"
                        + " $17 last-delivered-id $3 2-0 $12 entries-read :2 $3 lag :0"
                        + " $9 pel-count :2 $7 pending *1 *4 $3 1-0 $1 a :1800000000000 :1"
                        + " $9 consumers *1 *8 $4 name $1 a $9 seen-time :1800000000000"
                        + " $9 pel-count :2 $7 pending *1 *3 $3 1-0 :1800000000000 :1");
    }

    @Test
    void keepsTheDeadlineAndExpiresWithItsGroups() {
        client.ask("xgroup create s g 0 mkstream", "pexpire s 50", "xadd s 1 f v", "xtrim s maxlen 0");
        assertThat(client.ask("pttl s")).isEqualTo(":50");
        node.tick(50);
        assertThat(client.ask("xadd s 1 f v", "xinfo groups s")).isEqualTo("$3 1-0 *0");
    }

    @Test
    void longValuesAndNamesAreKeptOrRefusedWithoutAChange() {
        String value = "v".repeat(255);
        String name = "n".repeat(4_097);
        client.ask("xadd s 1 " + value.substring(1) + " " + value, "xgroup create s g 0");
        assertThat(client.ask("xrange s - +")).endsWith("$254 " + value.substring(1) + " $255 " + value);
        for (String request : List.of(
                "xgroup create new NAME 0 mkstream",
                "xgroup createconsumer s g NAME",
                "xreadgroup group g NAME streams s >",
                "xclaim s g NAME 0 1 force lastid 5",
                "xadd NAME 1 f v")) {
            assertThat(client.ask(request.replace("NAME", name))).endsWith("raise kv.key_bytes_max");
        }
        assertThat(client.ask("dbsize", "xinfo undelivered s g", "xinfo consumers s g"))
                .isEqualTo(":1 :1 *0");
    }

    @Test
    void publishesKeySpaceEventsAndWakesReaders() {
        client.ask("config set notify-keyspace-events Ktn");
        assertThat(eventsOf("xgroup create s g 0 mkstream"))
                .containsExactlyInAnyOrder("new", "ready", "xgroup-create")
                .containsSubsequence("new", "xgroup-create");
        assertThat(eventsOf("xadd s 1 f v")).containsExactly("ready", "xadd");
        assertThat(eventsOf("xadd s maxlen 1 2 f v")).containsExactly("ready", "xadd", "xtrim");
        assertThat(eventsOf("xreadgroup group g a streams s >")).containsExactly("xgroup-createconsumer");
        assertThat(eventsOf("xclaim s g b 0 2")).containsExactly("xgroup-createconsumer");
        assertThat(eventsOf("xack s g 2", "xtrim s maxlen 1", "xdel s 1", "xgroup delconsumer s g c"))
                .isEmpty();
        assertThat(eventsOf("xdel s 2", "xsetid s 5", "xgroup delconsumer s g a"))
                .containsExactly("xdel", "xsetid", "xgroup-delconsumer");
        assertThat(eventsOf("xgroup setid s g 0")).containsExactly("xgroup-setid", "ready");
        assertThat(eventsOf("xgroup destroy s g")).containsExactly("xgroup-destroy", "ready");
    }

    private List<String> eventsOf(String... requests) {
        node.takeEvents();
        client.ask(requests);
        return node.takeEvents().stream()
                .map(event -> event.replaceAll("__keyspace@0__:s | 0 s", ""))
                .toList();
    }
}
