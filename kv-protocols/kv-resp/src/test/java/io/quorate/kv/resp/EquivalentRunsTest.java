package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KvOutcome;
import io.quorate.kv.resp.program.Unit;
import io.quorate.kv.resp.program.UnitResult;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ways to run the same writes that must not differ, and what any write must keep true. */
class EquivalentRunsTest {
    private final DecodingClient client = new DecodingClient();

    /** Commands of one call share caches of entries, trees and pages; separate calls share none. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aTransactionDoesWhatItsCommandsDoOneByOne(int seed) {
        RandomWrites writes = new RandomWrites(seed);
        DecodingClient together = new DecodingClient();
        ProgramClient single = new ProgramClient(client.node);
        for (int round = 0; round < 15; round++) {
            List<List<String>> commands = IntStream.range(0, 40)
                    .mapToObj(i -> i % 13 == 12 ? List.of("keys", "*") : writes.next())
                    .toList();
            List<Bytes> replies = commands.stream()
                    .map(command -> single.call(command.stream()))
                    .toList();

            Unit unit = new Unit(
                    false,
                    List.of(),
                    commands.stream()
                            .map(command -> new Unit.Step(
                                    0,
                                    new Request(
                                            command.stream().map(Text::bytes).toList())))
                            .toList());
            KvOutcome outcome = together.node.run(List.of(Bytes.wrap(unit.encode())), Optional.empty());

            assertThat(UnitResult.decode(((KvOutcome.Replied) outcome).reply())
                            .get(0)
                            .replies()
                            .subList(0, replies.size()))
                    .isEqualTo(replies);
            together.node.tick(700);
            client.node.tick(700);
            assertThat(contents(together)).isEqualTo(contents(client));
        }
    }

    @Test
    void aRestoredDumpBehavesAsItsOriginalDoes() {
        RandomWrites writes = new RandomWrites(4);
        DecodingClient restored = new DecodingClient();
        for (int step = 0; step < 300; step++) {
            List<String> command = writes.next();
            assertThat(restored.ask(command)).as("%s", command.get(0)).isEqualTo(client.ask(command));

            String key = RandomWrites.KEYS.get(step % 3);
            if (client.number("exists", key) == 1) {
                restored.expect(
                        "+OK",
                        "restore",
                        key,
                        Math.max(0, client.number("pttl", key)),
                        Text.bytes((String) client.ask("dump", key)),
                        "replace");
            }
            assertThat(content(restored, key)).isEqualTo(content(client, key));
        }
    }

    @Test
    void everyWriteThatChangesAKeyFailsATransactionThatWatchesIt() {
        TestFrontEnd frontEnd = new TestFrontEnd();
        TestFrontEnd.Peer watcher = frontEnd.connect();
        ProgramClient writer = new ProgramClient(frontEnd.node);
        RandomWrites writes = new RandomWrites(5);
        int changes = 0;
        for (int step = 0; step < 500; step++) {
            String before = writer.ask("dump", "a") + writer.ask("pttl", "a");
            watcher.ask("watch a");
            List<String> command = writes.next();
            writer.call(command.stream());
            String outcome = watcher.ask("multi", "exists a", "exec");

            if (!before.equals(writer.ask("dump", "a") + writer.ask("pttl", "a"))) {
                assertThat(outcome).as("%s", command.get(0)).endsWith("*-1");
                changes++;
            } else if (!command.contains("a") && !command.get(0).endsWith("db")) {
                assertThat(outcome).as("%s", command.get(0)).contains("*1 :");
            }
        }
        assertThat(changes).isGreaterThan(30);
    }

    @Test
    void everyWriteThatChangesAKeyPublishesAKeySpaceEvent() {
        TestFrontEnd frontEnd = new TestFrontEnd();
        TestFrontEnd.Peer listener = frontEnd.connect();
        assertThat(listener.ask("config set notify-keyspace-events KA")).isEqualTo("+OK");
        listener.ask("subscribe __keyspace@0__:a");
        ProgramClient writer = new ProgramClient(frontEnd.node);
        RandomWrites writes = new RandomWrites(6);
        for (int step = 0; step < 500; step++) {
            String before = writer.ask("dump", "a") + writer.ask("pttl", "a");
            List<String> command = writes.next();
            writer.call(command.stream());
            String messages = listener.replies();

            if (!command.contains("a")) {
                assertThat(messages).as("%s", command.get(0)).isEmpty();
            } else if (!before.equals(writer.ask("dump", "a") + writer.ask("pttl", "a"))) {
                assertThat(messages).as("%s", command.get(0)).contains("message");
            }
        }
    }

    private static List<Object> contents(DecodingClient client) {
        List<Object> contents = new ArrayList<>();
        for (int database = 0; database < 2; database++) {
            RandomWrites.KEYS.forEach(key -> contents.add(content(client, key)));
            client.expect("+OK", "swapdb 0 1");
        }
        return contents;
    }

    private static List<Object> content(DecodingClient client, String key) {
        String type = (String) client.ask("type", key);
        Object value = switch (type) {
            case "+hash" -> DecodingClient.fields(client.ask("hgetall", key));
            case "+list" -> client.ask("lrange", key, "0 -1");
            case "+set" -> client.ask("smembers", key);
            case "+zset" -> client.ask("zrange", key, "0 -1 withscores");
            case "+stream" -> client.ask("xrange", key, "- +");
            default -> client.ask("get", key);
        };
        return List.of(type, value, client.number("pttl", key));
    }
}
