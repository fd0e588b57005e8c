package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvView;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Reads the state of one moment, for queries. */
final class ViewReader implements StateReader {

    private final KvView view;
    private final List<String> families;

    ViewReader(KvView view) {
        this.view = view;
        this.families = view.columnFamilies();
    }

    private boolean exists(String family) {
        return Collections.binarySearch(families, family) >= 0;
    }

    @Override
    public Optional<Bytes> get(String family, Bytes key) {
        return exists(family) ? view.get(family, key) : Optional.empty();
    }

    @Override
    public void forEach(KeyRange range, Changes.Visitor visitor) {
        if (exists(range.columnFamily())) {
            StateRecords.scan(view, range, visitor);
        }
    }

    @Override
    public Optional<Long> incarnation(String family) {
        return StateRecords.incarnation(view, family);
    }
}
