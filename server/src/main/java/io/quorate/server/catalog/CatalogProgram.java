package io.quorate.server.catalog;

import io.quorate.server.peer.Features;
import io.quorate.server.record.RecordProgram;

/** Stores the catalog of namespaces. */
public final class CatalogProgram extends RecordProgram {

    static final String TABLE = "namespaces";

    public CatalogProgram() {
        super(Features.CATALOG_PROGRAM, TABLE);
    }
}
