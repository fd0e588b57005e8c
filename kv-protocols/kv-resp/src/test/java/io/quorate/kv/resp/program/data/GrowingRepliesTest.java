package io.quorate.kv.resp.program.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.program.ProgramContext;
import io.quorate.kv.resp.program.dump.DumpCommands;
import io.quorate.kv.resp.program.geo.GeoCommands;
import io.quorate.kv.resp.program.hash.HashCommands;
import io.quorate.kv.resp.program.key.ScanCommands;
import io.quorate.kv.resp.program.list.ListCommands;
import io.quorate.kv.resp.program.script.ScriptCommands;
import io.quorate.kv.resp.program.set.SetCommands;
import io.quorate.kv.resp.program.sort.SortCommands;
import io.quorate.kv.resp.program.stream.StreamCommands;
import io.quorate.kv.resp.program.string.StringCommands;
import io.quorate.kv.resp.program.wire.CommandTable;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.Text;
import io.quorate.kv.resp.program.zset.SortedSetCommands;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Commands check the size of a reply while they build it. These tests run them without the check of the finished reply,
 * which would refuse them too, but only after the heap has held all of it.
 */
class GrowingRepliesTest {
    private static final int SIZE = 1_000;
    private static final CommandTable<DataCommand> COMMANDS = new CommandTable<>(Stream.of(
                    StringCommands.all(),
                    ScanCommands.all(),
                    DumpCommands.all(),
                    HashCommands.all(),
                    ListCommands.all(),
                    SetCommands.all(),
                    SortedSetCommands.all(),
                    GeoCommands.all(),
                    SortCommands.all(),
                    StreamCommands.all(),
                    ScriptCommands.all())
            .flatMap(List::stream)
            .toList());
    private static final Map<String, String> ADDITIONS = Map.of(
            "hash",
            "hset k # #",
            "list",
            "rpush k #",
            "equal",
            "rpush k v",
            "set",
            "sadd k #",
            "zset",
            "zadd k 1 #",
            "geo",
            "geoadd k 10 10 #",
            "stream",
            "xadd k * f #",
            "groups",
            "xgroup create k # 0 mkstream",
            "strings",
            "set # v");

    private final CountingBudget budget = new CountingBudget();

    /** Three dots repeat the last argument. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    strings | keys *
                    strings | scan 0 count 1000
                    hash    | hgetall k
                    hash    | hkeys k
                    hash    | hvals k
                    hash    | hmget k member1...
                    hash    | hscan k 0 count 1000
                    hash    | hrandfield k -150
                    hash    | hrandfield k 150 withvalues
                    hash    | dump k
                    list    | lrange k 0 -1
                    list    | lpop k 1000
                    list    | lmpop 1 k right count 1000
                    list    | sort k by nosort limit 0 900
                    list    | dump k
                    equal   | lpos k v count 0
                    set     | smembers k
                    set     | spop k 999
                    set     | srandmember k -150
                    set     | srandmember k 1000
                    set     | sunion k none
                    set     | sinter k k
                    set     | sdiff k none
                    zset    | zrange k 0 -1
                    zset    | zrevrangebyscore k inf -inf withscores
                    zset    | zrangebylex k - +
                    zset    | zpopmax k 1000
                    zset    | zmpop 1 k min count 1000
                    zset    | zrandmember k -150
                    zset    | zunion 2 k none
                    zset    | zscan k 0 count 1000
                    geo     | geopos k member1...
                    geo     | geosearch k fromlonlat 10 10 byradius 1 km withcoord
                    stream  | xrange k - + count 900
                    stream  | xrevrange k + - count 900
                    stream  | xinfo stream k full count 900
                    stream  | dump k
                    groups  | xinfo groups k
                    list    | eval return{string.rep('x',2000)} 0
                    """)
    void aReplyIsStoppedWhileItGrows(String content, String command) {
        new TestProgram().call(context -> {
            Databases databases = fill(context, content);
            budget.replyBytesMax = 1_000;
            String line = command.endsWith("...") ? command.replace("...", " member1".repeat(SIZE)) : command;
            assertThatThrownBy(() -> run(databases, line)).isInstanceOf(CountingBudget.ReplyStopped.class);
        });
    }

    @ParameterizedTest
    @CsvSource({"set, srandmember k -1000000", "hash, hrandfield k -1000000", "zset, zrandmember k -1000000"})
    void aSampleThatCannotFitIsRefusedBeforeTheFirstPick(String content, String command) {
        new TestProgram().call(context -> {
            Databases databases = fill(context, content);
            budget.replyBytesMax = 1_000_000;
            budget.steps = 0;
            assertThatThrownBy(() -> run(databases, command)).isInstanceOf(CountingBudget.ReplyStopped.class);
            assertThat(budget.steps).isLessThan(2_000);
        });
    }

    private Databases fill(ProgramContext context, String content) {
        Databases databases = new Databases(context, budget, new Random(1), Databases.TYPED_VERSION, COMMANDS);
        for (int i = 0; i < SIZE; i++) {
            assertThat(run(databases, ADDITIONS.get(content).replace("#", "member" + i)))
                    .doesNotStartWith("-");
        }
        return databases;
    }

    private static String run(Databases databases, String line) {
        return Text.of(databases
                .execute(
                        0,
                        new Request(
                                Stream.of(line.split(" ", -1)).map(Text::bytes).toList()),
                        false)
                .bytes());
    }
}
