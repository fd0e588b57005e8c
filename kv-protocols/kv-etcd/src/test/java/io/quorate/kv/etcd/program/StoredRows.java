package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.testkit.kv.ProgramDriver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Lists what the program has stored. */
public final class StoredRows {

    private StoredRows() {}

    /** Each row of the program's tables: the table, the key and the value, in hexadecimal. */
    public static List<String> of(ProgramDriver driver) {
        List<String> rows = new ArrayList<>();
        KvContents.Visitor collector = new KvContents.Visitor() {
            private String family = "";

            @Override
            public void columnFamily(String name) {
                family = name;
            }

            @Override
            public void entry(Bytes key, Bytes value) {
                if (family.contains(EtcdProgram.NAME)) {
                    String table = family.replaceAll(".*\\W", "");
                    // The first byte of a key is the store's own.
                    rows.add(table + " " + key.slice(1, key.size()).toHex() + "=" + value.toHex());
                }
            }
        };
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StateSnapshot state = driver.store().view()) {
            state.writeTo(out);
            KvSnapshotFormat.read(state.position(), new ByteArrayInputStream(out.toByteArray()), collector);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return rows;
    }
}
