package io.quorate.kv.etcd.store;

import static io.quorate.kv.etcd.store.VirtualNode.prefix;
import static io.quorate.kv.etcd.store.VirtualNode.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.kv.etcd.v3.Event;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaseTimeToLiveResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreImportTest {

    private final VirtualNode node = new VirtualNode();

    private StoreImport begin() {
        return StoreImport.begin(node.driver::call);
    }

    private static KeyValue key(String key, long modRevision, long lease) {
        return KeyValue.newBuilder()
                .setKey(text(key))
                .setValue(text("v".repeat(300_000)))
                .setCreateRevision(5)
                .setModRevision(modRevision)
                .setVersion(3)
                .setLease(lease)
                .build();
    }

    @Test
    void keysKeepTheirFieldsAndTheStoreBeginsAboveTheSource() {
        List<KeyValue> keys = List.of(key("k1", 70, 0), key("k2", 70, 0), key("k3", 9, 0));
        RecordedStream earlier = new RecordedStream(node).watch(RecordedStream.ofPrefix("k"));
        StoreImport copy = begin();
        copy.addKeys(keys);

        assertThat(copy.finish(100)).isEqualTo(101);

        assertThat(node.range(prefix("k")).getKvsList()).isEqualTo(keys);
        assertThatThrownBy(() -> node.range(prefix("k").setRevision(100))).hasMessageEndingWith("compacted");
        assertThat(earlier.last().getCompactRevision()).isEqualTo(101);
        RecordedStream later = new RecordedStream(node)
                .watch(RecordedStream.ofPrefix("k").setStartRevision(101).setPrevKv(true));
        assertThat(node.put("k1", "new")).isEqualTo(102);
        assertThat(later.events()).extracting(Event::getPrevKv).containsExactly(keys.get(0));
        node.compact(node.put("z", ""));
        assertThat(node.store.counts().bytes()).isEqualTo(2 * 300_002 + 5 + 1);
    }

    @Test
    void leasesOutlastTheImportAndThenExpire() {
        StoreImport copy = begin();
        copy.addLeases(List.of(LeaseTimeToLiveResponse.newBuilder()
                .setID(8)
                .setTTL(5)
                .setGrantedTTL(60)
                .build()));
        copy.addKeys(List.of(key("k1", 7, 8), key("k2", 7, 9)));
        node.pass(Duration.ofSeconds(30));
        copy.finish(10);

        assertThat(node.count("k")).isEqualTo(2);
        node.pass(Duration.ofSeconds(3));
        assertThat(node.count("k")).isEqualTo(1);
        node.pass(Duration.ofSeconds(8));
        assertThat(node.count("k")).isZero();
    }

    @Test
    void interruptedImportIsHiddenFromClientsAndReplacedByTheNext() {
        StoreImport first = begin();
        first.addKeys(List.of(key("k1", 7, 8)));
        assertThatThrownBy(() -> node.count("k")).hasMessageContaining("an import is in progress");
        assertThatThrownBy(() -> node.put("k", "v")).hasMessageContaining("an import is in progress");

        StoreImport second = begin();
        second.addKeys(List.of(key("k2", 7, 0)));
        assertThatThrownBy(() -> first.finish(10)).hasMessageContaining("another import");
        second.finish(10);

        assertThat(node.range(prefix("k")).getKvsList()).containsExactly(key("k2", 7, 0));
        assertThat(node.store.counts().leases()).isZero();
    }

    @Test
    void storeMustHaveNoKeysAndIsEmptyAgainAfterAnAbort() {
        node.put("k", "v");
        assertThatThrownBy(this::begin).hasMessageContaining("needs an empty one");
        node.await(node.store.deleteRange(VirtualNode.deletionOf("k").build(), EtcdStore.PATIENT));

        StoreImport copy = begin();
        copy.addKeys(List.of(key("k1", 7, 0)));
        copy.abort();

        assertThat(node.count("k")).isZero();
    }
}
