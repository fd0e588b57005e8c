package io.quorate.kv.resp.program.blocking;

import io.quorate.api.Bytes;
import io.quorate.kv.program.PlainTable;
import io.quorate.kv.program.Scan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The lines of {@link Ticket}s, the oldest first. They are linked lists, since a scan would pass over the deleted rows
 * of all earlier tickets. They have these rows of {@link Strings} in the table of the {@link Roster}, where an empty id
 * stands for none:
 *
 * <ul>
 *   <li>{@code k database key}: for each line of the key, its name and its first and last ticket.
 *   <li>{@code l ticket key}: the ticket's neighbours in its line at the key.
 * </ul>
 */
final class StoredLines {

    private static final Bytes NONE = Bytes.EMPTY;
    private static final int PREVIOUS = 0;
    private static final int NEXT = 1;

    private record Ends(Bytes first, Bytes last) {}

    private final PlainTable rows;

    StoredLines(PlainTable rows) {
        this.rows = rows;
    }

    /** The keys of a database that have lines. */
    List<Bytes> keys(int database) {
        List<Bytes> keys = new ArrayList<>();
        rows.scan(Scan.prefix(linesKey(database, Bytes.EMPTY)), (key, value) -> keys.add(key.slice(2, key.size())));
        return keys;
    }

    /** The first ticket of each line of a key. */
    List<Bytes> heads(int database, Bytes key) {
        return lines(database, key).values().stream().map(Ends::first).toList();
    }

    /** The ticket behind one that is in a line of a key. */
    Optional<Bytes> behind(Bytes ticket, Bytes key) {
        return Optional.of(neighbours(ticket, key).get(NEXT)).filter(next -> !next.isEmpty());
    }

    void append(Ticket ticket) {
        for (Bytes key : ticket.keys()) {
            Map<Bytes, Ends> lines = lines(ticket.database(), key);
            Ends ends = lines.getOrDefault(ticket.line(), new Ends(ticket.id(), NONE));
            link(ends.last(), key, NEXT, ticket.id());
            rows.put(linkKey(ticket.id(), key), Strings.encode(List.of(ends.last(), NONE)));
            lines.put(ticket.line(), new Ends(ends.first(), ticket.id()));
            save(ticket.database(), key, lines);
        }
    }

    void remove(Ticket ticket) {
        for (Bytes key : ticket.keys()) {
            List<Bytes> neighbours = neighbours(ticket.id(), key);
            Bytes previous = neighbours.get(PREVIOUS);
            Bytes next = neighbours.get(NEXT);
            rows.delete(linkKey(ticket.id(), key));
            link(previous, key, NEXT, next);
            link(next, key, PREVIOUS, previous);
            Map<Bytes, Ends> lines = lines(ticket.database(), key);
            Ends old = Objects.requireNonNull(lines.get(ticket.line()));
            lines.put(
                    ticket.line(),
                    new Ends(previous.isEmpty() ? next : old.first(), next.isEmpty() ? previous : old.last()));
            save(ticket.database(), key, lines);
        }
    }

    private void link(Bytes ticket, Bytes key, int side, Bytes neighbour) {
        if (!ticket.isEmpty()) {
            List<Bytes> neighbours = neighbours(ticket, key);
            neighbours.set(side, neighbour);
            rows.put(linkKey(ticket, key), Strings.encode(neighbours));
        }
    }

    private List<Bytes> neighbours(Bytes ticket, Bytes key) {
        return Strings.decode(rows.get(linkKey(ticket, key)).orElseThrow());
    }

    private Map<Bytes, Ends> lines(int database, Bytes key) {
        List<Bytes> fields = Strings.decode(rows.get(linesKey(database, key)).orElse(Bytes.EMPTY));
        Map<Bytes, Ends> lines = new LinkedHashMap<>();
        for (int i = 0; i < fields.size(); i += 3) {
            lines.put(fields.get(i), new Ends(fields.get(i + 1), fields.get(i + 2)));
        }
        return lines;
    }

    private void save(int database, Bytes key, Map<Bytes, Ends> lines) {
        List<Bytes> fields = new ArrayList<>();
        lines.forEach((name, ends) -> {
            if (!ends.first().isEmpty()) {
                fields.addAll(List.of(name, ends.first(), ends.last()));
            }
        });
        if (fields.isEmpty()) {
            rows.delete(linesKey(database, key));
        } else {
            rows.put(linesKey(database, key), Strings.encode(fields));
        }
    }

    private static Bytes linesKey(int database, Bytes key) {
        return Bytes.wrap(new byte[] {'k', (byte) database}).concat(key);
    }

    private static Bytes linkKey(Bytes ticket, Bytes key) {
        return Bytes.wrap(new byte[] {'l'}).concat(ticket).concat(key);
    }
}
