package io.quorate.kv.program;

import io.quorate.api.Bytes;
import io.quorate.kv.KvEntry;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A listener that also receives the rows that its program puts into one {@link PlainTable}, so that it need not read
 * them back. Unlike an event, that costs the program no work. Internal.
 *
 * @hidden
 */
public interface TableListener extends ProgramListener {

    /** The name of the table; empty while the listener needs no rows. */
    Optional<String> table();

    /**
     * Receives the rows of one run, before its events.
     *
     * @param stored reads a row of the table, until the events of this run have been delivered. It may see the changes
     *     of later runs
     */
    void onRows(List<KvEntry> rows, Function<Bytes, Optional<Bytes>> stored);
}
