package io.quorate.server.catalog;

import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvSnapshotFormat;
import io.quorate.kv.state.RestoredState;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.server.peer.Features;
import io.quorate.server.record.StoredRecord;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Reads and replaces the catalog in a backup of {@code default}. It is the only row of its table. */
public final class CatalogInBackup {
    private static final String FAMILY = RestoredState.plainFamily(Features.CATALOG_PROGRAM, CatalogProgram.TABLE);

    private CatalogInBackup() {}

    /** An empty catalog if the state has none. */
    public static NamespaceCatalog read(BackupFile backup) throws IOException {
        Search search = new Search();
        try (InputStream in = backup.state(done -> {})) {
            KvSnapshotFormat.read(backup.info().position(), in, search);
        }
        return search.found;
    }

    /** Writes the {@link RestoredState} of a backup, with another catalog if it has one. */
    public static void restore(long position, InputStream backup, NamespaceCatalog catalog, OutputStream out)
            throws IOException {
        Bytes body = Bytes.wrap(catalog.toByteArray());
        RestoredState.write(
                position,
                backup,
                (family, value) ->
                        family.equals(FAMILY) ? value.slice(0, Long.BYTES).concat(body) : value,
                out);
    }

    private static final class Search implements KvContents.Visitor {
        private boolean inTable;
        private NamespaceCatalog found = NamespaceCatalog.getDefaultInstance();

        @Override
        public void columnFamily(String name) {
            inTable = name.equals(FAMILY);
        }

        @Override
        public void entry(Bytes key, Bytes value) throws IOException {
            if (inTable) {
                found = NamespaceCatalog.parseFrom(
                        StoredRecord.decode(value.asByteBuffer()).body());
            }
        }
    }
}
