package io.quorate.kv.etcd.migrate;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.quorate.kv.etcd.service.EtcdServices;
import io.quorate.kv.etcd.store.StoreSettings;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.migration.MigrationTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The copied keys that are too large for a request, so that clients could not write them again. */
final class OversizedKeys {
    /** What a transaction that compares and puts a key has beside three times the key and the value. */
    private static final int TXN_BYTES = 64;

    private static final int NAMED_MAX = 20;
    private static final int NAME_BYTES_MAX = 200;

    private final long requestBytesMax;
    private final List<String> named = new ArrayList<>();
    private long count;
    private long largest;

    OversizedKeys(MigrationTarget target) {
        this.requestBytesMax =
                target.requestBytesMax(EtcdServices.PROTOCOL).orElse(StoreSettings.DEFAULT.requestBytesMax());
    }

    void check(KeyValue key) {
        long bytes = TXN_BYTES + 3L * key.getKey().size() + key.getValue().size();
        if (bytes > requestBytesMax) {
            largest = Math.max(largest, bytes);
            if (count++ < NAMED_MAX) {
                ByteString name =
                        key.getKey().substring(0, Math.min(key.getKey().size(), NAME_BYTES_MAX));
                named.add('"' + TextFormat.escapeBytes(name) + '"');
            }
        }
    }

    long count() {
        return count;
    }

    /** Empty if there are no such keys. */
    Optional<String> problem() {
        if (count == 0) {
            return Optional.empty();
        }
        String remedy = largest > StoreSettings.REQUEST_BYTES_HIGHEST
                ? "no setting allows the largest; shrink it at the source"
                : "set etcd.request_bytes_max to at least " + largest + " at all nodes";
        return Optional.of("requests of at most %d bytes cannot write %s%s; %s"
                .formatted(
                        requestBytesMax,
                        String.join(", ", named),
                        count > NAMED_MAX ? " and " + (count - NAMED_MAX) + " more" : "",
                        remedy));
    }

    void warn(MigrationTarget target) {
        problem().ifPresent(text -> target.warn("all keys are copied, but " + text));
    }
}
