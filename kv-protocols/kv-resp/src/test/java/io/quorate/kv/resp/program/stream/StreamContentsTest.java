package io.quorate.kv.resp.program.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.TestFrontEnd;
import io.quorate.kv.resp.program.stream.StreamContents.Consumer;
import io.quorate.kv.resp.program.stream.StreamContents.Group;
import io.quorate.kv.resp.program.stream.StreamContents.Item;
import io.quorate.kv.resp.program.stream.StreamContents.Pending;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamContentsTest {

    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    private static StreamId id(long millis) {
        return new StreamId(millis, 0);
    }

    private static Item item(long millis) {
        return new Item(id(millis), List.of(A, B));
    }

    private static Group group(long lastDelivered, Consumer... consumers) {
        return new Group(A, id(lastDelivered), -1, List.of(consumers));
    }

    private static Consumer consumer(Bytes name, long pending) {
        return new Consumer(name, 0, List.of(new Pending(id(pending), 0, 1)));
    }

    private static boolean isValid(List<Item> items, Group... groups) {
        return new StreamContents(items, id(5), id(0), 9, List.of(groups)).isValid();
    }

    @Test
    void refusesContentsThatWouldBreakTheIndexes() {
        assertThat(isValid(List.of(item(1), item(5)), group(0, consumer(A, 1), consumer(B, 2))))
                .isTrue();
        assertThat(isValid(List.of(item(0)))).isFalse();
        assertThat(isValid(List.of(item(2), item(2)))).isFalse();
        assertThat(isValid(List.of(item(6)))).isFalse();
        assertThat(isValid(List.of(new Item(id(1), List.of(A))))).isFalse();
        assertThat(isValid(List.of(), group(0), group(1))).isFalse();
        assertThat(isValid(List.of(), group(0, consumer(A, 1), consumer(A, 2)))).isFalse();
        assertThat(isValid(List.of(), group(0, consumer(A, 1), consumer(B, 1)))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, -1", "4, 3", "5, -1"})
    void anOldFormatGetsTheCountersThatFollowFromItsEntries(long lastDelivered, long entriesRead) {
        StreamContents contents =
                StreamContents.ofOldFormat(List.of(item(2), item(3), item(4)), id(4), List.of(group(lastDelivered)));
        assertThat(contents.entriesAdded()).isEqualTo(3);
        assertThat(contents.groups().get(0).entriesRead()).isEqualTo(entriesRead);
    }

    @Test
    void dumpAndRestoreKeepGroupsCountersAndTimes() {
        TestFrontEnd frontEnd = new TestFrontEnd();
        TestFrontEnd.Peer client = frontEnd.connect();
        client.ask("xadd s 1 f v", "xadd s 2 f v g w", "xadd s 3 f v", "xgroup create s g 0", "xgroup create s h $");
        client.ask("xreadgroup group g a count 2 streams s >", "xgroup createconsumer s h idle");
        frontEnd.node.tick(9);
        client.ask("xclaim s g b 0 2", "xdel s 1 3");
        frontEnd.node.tick(9);

        assertThat(client.ask("eval \"return redis.call('restore', 't', 0, redis.call('dump', 's'))\" 0"))
                .isEqualTo("+OK");
        assertThat(client.ask("xinfo stream t full")).isEqualTo(client.ask("xinfo stream s full"));
    }
}
