package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.protocol.meter.SlowRequest;
import io.quorate.kv.protocol.meter.StoredKeys;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.wire.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetersTest extends WithUsers {

    private static final long SECOND = 1_000_000_000;

    private void delayNextCall() {
        node.faults.add(run -> {
            node.nanos += SECOND;
            return run.get();
        });
    }

    @Test
    void eachRequestCountsOnceWithItsOutcome() {
        node.faults.add(run -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN));
        admin.send("set a 1", "set b x", "incr b", "get", "nonsense", "mget a c d", "get a", "set e 1 px 1");
        frontEnd.passMillis(100);
        admin.replies();
        node.tick(5);

        assertThat(node.meter
                        .command("set")
                        .times((kind, outcome) -> kind == RequestKind.WRITE && outcome == RequestOutcome.OK)
                        .count())
                .isEqualTo(3);
        assertThat(admin.ask("info everything"))
                .contains(
                        "cmdstat_set:calls=3,",
                        "cmdstat_incr:calls=1,usec=0,usec_per_call=0.00,rejected_calls=0,failed_calls=1",
                        "cmdstat_get:calls=1,usec=0,usec_per_call=0.00,rejected_calls=1,failed_calls=0",
                        "errorstat_ERR:count=3",
                        "keyspace_hits:2",
                        "keyspace_misses:2",
                        "expired_keys:1",
                        "latency_percentiles_usec_set:p50=")
                .doesNotContain("nonsense");
        assertThat(admin.ask("config resetstat", "info commandstats errorstats"))
                .doesNotContain("cmdstat_set", "errorstat_");
    }

    @Test
    void theSlowLogShowsARestrictedUserOnlyItsOwnRequests() {
        Peer app = newUser("app", "~app:* +@all");
        app.ask("client setname worker");
        delayNextCall();
        app.ask("set app:a " + "v".repeat(300));
        delayNextCall();
        admin.ask("set other:k secret");

        assertThat(admin.ask("slowlog get"))
                .containsSubsequence(":1000000 *3 $3 set $7 other:k $6 secret", "app:a", "172 more bytes", "worker");
        assertThat(app.ask("slowlog get")).startsWith("*1 ").contains("app:a").doesNotContain("other");
    }

    @ParameterizedTest
    @CsvSource({"flushall, 0", "eval redis.call([[flushall]])error() 0, 1"})
    void aRequestThatOutlastsItsConnectionIsMeteredAndAudited(String request, int failed) {
        Peer leaver = newUser("leaver", "~* +@all");
        node.faults.add(run -> {
            leaver.channel.close();
            node.nanos += SECOND;
            return run.get();
        });
        leaver.ask(request);

        assertThat(node.meter.slowLog().entries())
                .singleElement()
                .matches(entry -> entry.requester().orElseThrow().user().equals("leaver"));
        assertThat(admin.ask("info commandstats"))
                .contains(":calls=1,usec=1000000,usec_per_call=1000000.00,rejected_calls=0,failed_calls=" + failed);
        assertThat(node.audited).singleElement().asString().startsWith("leaver FLUSH flushall");
    }

    @Test
    void aWaitIsNotSlow() {
        Peer worker = frontEnd.connect();
        worker.ask("blpop q 0");
        node.nanos += SECOND;
        admin.ask("rpush q job");

        assertThat(worker.replies()).endsWith("job");
        assertThat(admin.ask("slowlog len", "info commandstats"))
                .startsWith(":0")
                .contains("cmdstat_blpop:calls=1,usec=0");
    }

    @Test
    void aCulpritIsMatchedWithItsClient() {
        List<Bytes> calls = new ArrayList<>();
        node.onWrite = units -> calls.add(Text.bytes(units));
        admin.ask("select 2");
        delayNextCall();
        admin.ask("eval 'return 1' 1 hot");
        node.meter
                .slowLog()
                .addCulprit(
                        node.meter
                                .culpritFinder()
                                .orElseThrow()
                                .find(calls.get(0), Bytes.EMPTY)
                                .orElseThrow(),
                        node.store.appliedPosition(),
                        SECOND);

        assertThat(node.meter.slowLog().entries())
                .singleElement()
                .matches(entry -> entry.isCulprit() && entry.requester().isPresent())
                .extracting(SlowRequest::key)
                .isEqualTo(new KeyName("db2", Text.bytes("hot")));
    }

    @Test
    void aMonitorGetsLinesOnlyWhileItIsAnAdministrator() {
        Peer monitor = newUser("operator", "~* &* +@all");
        monitor.ask("monitor");
        admin.ask("set a \"x\\r\\n\\\"\"");
        assertThat(monitor.replies()).matches("\\+\\d+\\.\\d{6} \\[0 .*").endsWith("] \"set\" \"a\" \"x\\r\\n\\\"\"");

        setUser("operator", "db=1");
        admin.ask("set a secret");
        assertThat(monitor.replies()).isEmpty();
        monitor.idle(1);
        assertThat(node.meter.isMonitored()).isFalse();
    }

    @Test
    void theCensusFindsTheKeysOfAllDatabases() {
        admin.ask("eval 'for i=1,450 do redis.call([[set]],i,i) end' 0", "select 15", "hset h f v");
        StoredKeys keys = node.meter.storedKeys().orElseThrow();

        assertThat(keys.count().toCompletableFuture().join()).isEqualTo(451);
        assertThat(census())
                .hasSize(451)
                .last()
                .matches(size ->
                        size.type().equals("hash") && size.name().scope().equals("db15"));
    }

    @Test
    void theCensusDividesAPageThatExceedsTheLimitsOfAQuery() {
        admin.ask("eval 'for i=1,450 do redis.call([[set]],i,i) end' 0");
        node.localReplyBytesMax = 500;
        assertThat(census()).hasSize(450);

        node.localReplyBytesMax = 0;
        assertThatThrownBy(this::census).hasMessageContaining("exceeds the limits");
    }

    private List<StoredKeys.Size> census() {
        StoredKeys keys = node.meter.storedKeys().orElseThrow();
        List<StoredKeys.Size> sizes = new ArrayList<>();
        for (Optional<Bytes> cursor = Optional.of(Bytes.EMPTY); cursor.isPresent(); ) {
            StoredKeys.Page page = keys.page(cursor.get()).toCompletableFuture().join();
            sizes.addAll(page.sizes());
            cursor = page.next();
        }
        return sizes;
    }
}
