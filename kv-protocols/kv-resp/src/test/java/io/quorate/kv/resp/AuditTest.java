package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditTest extends WithUsers {

    private static String repeated(int count, String command) {
        return "eval 'for i=1," + count + " do redis.call(" + command + ") end' 0";
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "flushall;flushall (all databases) DONE keys=2",
                "multi,flushdb,exec;flushdb (database 0, by exec) DONE keys=2",
                "eval redis.call([[flushall]]) 0;flushall (all databases, by eval) DONE keys=2",
                "swapdb 0 3;swapdb (databases 0 and 3) DONE keys=0"
            })
    void aFlushIsRecordedOnceWithItsPosition(String requests, String event) {
        admin.ask("mset a 1 b 2");
        admin.ask(requests.split(",", -1));

        assertThat(node.audited).containsExactly("default FLUSH " + event + " at=" + node.store.appliedPosition());
    }

    @Test
    void theReportIsNoPartOfAReply() {
        admin.ask("hello 3", "client tracking on");

        assertThat(admin.ask("multi", "flushdb", "incr a", "exec")).startsWith("+OK +QUEUED +QUEUED *2 +OK :1");
        assertThat(node.audited).hasSize(1);
    }

    @Test
    void aFlushWithoutAReportHasNoPosition() {
        node.version = 3;
        admin.ask("flushall nonsense", "multi", "set a 1", "flushdb", "exec");
        node.faults.add(run -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN));
        node.faults.add(run -> FakeNode.failed(KvErrorCode.INVALID_OPERATION));
        admin.ask("flushall");
        frontEnd.passMillis(100);

        assertThat(node.audited)
                .containsExactly(
                        "default FLUSH flushdb (sent in database 0) DONE keys=-1 at=-1",
                        "default FLUSH flushall (sent in database 0) UNKNOWN keys=-1 at=-1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "[[rpush]],[[k]],i;del k",
                "[[zadd]],[[k]],i,i;zremrangebyrank k 0 -1",
                "[[sadd]],[[k]],i;set k v",
                "[[hset]],[[k]],i,i;expire k -1",
                "[[set]],i,i;eval 'for i=1,1000 do redis.call([[del]],i) end' 0"
            })
    void deletionsAreRecordedFromAThousandOn(String fill, String deletion) {
        admin.ask(repeated(999, fill), deletion, "unlink k");
        assertThat(node.audited).isEmpty();

        admin.ask(repeated(1_000, fill), deletion);
        assertThat(node.audited).singleElement().asString().contains("default DELETION", "1000 ");
    }

    @Test
    void administrationIsRecordedWithoutValues() {
        admin.ask("config set timeout 77", "config set timeout x", "client kill id 99", "slowlog reset");

        assertThat(node.audited)
                .containsExactly(
                        "default ADMIN config|set (timeout) DONE keys=-1 at=-1",
                        "default ADMIN client|kill (0 connections) DONE keys=-1 at=-1",
                        "default ADMIN slowlog|reset () DONE keys=-1 at=-1");
    }
}
