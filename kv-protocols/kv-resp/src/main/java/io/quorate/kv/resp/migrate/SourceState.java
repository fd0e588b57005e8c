package io.quorate.kv.resp.migrate;

import io.quorate.kv.resp.program.wire.Text;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a Redis server says of itself in {@code INFO}. */
record SourceState(Map<String, String> fields) {
    /** A master pings its replicas every 10 s by default. */
    private static final long SILENT_SECONDS_MAX = 30;

    private static final Pattern DATABASE = Pattern.compile("db(\\d{1,9})");
    private static final Pattern KEYS = Pattern.compile("keys=(\\d{1,18})");
    private static final Pattern ADDRESS = Pattern.compile("address=([^,]+)");

    static SourceState of(Source source) throws IOException {
        Map<String, String> fields = new HashMap<>();
        source.require("INFO")
                .text()
                .lines()
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> fields.put(parts[0], parts[1]));
        return new SourceState(fields);
    }

    private String text(String field) {
        return fields.getOrDefault(field, "");
    }

    private long number(String field) {
        return Text.integer(Text.bytes(text(field))).orElse(0);
    }

    /** The number of keys in each non-empty database. */
    SortedMap<Integer, Long> databases() {
        SortedMap<Integer, Long> databases = new TreeMap<>();
        fields.forEach((name, value) -> {
            Matcher database = DATABASE.matcher(name);
            Matcher keys = KEYS.matcher(value);
            if (database.matches() && keys.lookingAt()) {
                databases.put(Integer.valueOf(database.group(1)), Long.valueOf(keys.group(1)));
            }
        });
        databases.values().removeIf(keys -> keys == 0);
        return databases;
    }

    boolean isShard() {
        return text("cluster_enabled").equals("1");
    }

    boolean isQuorate() {
        return fields.containsKey("quorate_version");
    }

    /** The address of its master; empty unless it is a replica. */
    Optional<String> master() {
        return text("role").equals("slave")
                ? Optional.of(text("master_host") + ":" + text("master_port"))
                : Optional.empty();
    }

    /** Why it does not have all its data; empty if it has. */
    Optional<String> whyIncomplete() {
        if (text("redis_mode").equals("sentinel") || text("server_mode").equals("sentinel")) {
            Matcher master = ADDRESS.matcher(text("master0"));
            return Optional.of("it is a sentinel, which has no keys: name a master in --from"
                    + (master.find() ? ", such as " + master.group(1) : ""));
        }
        return number("loading") + number("async_loading") > 0
                ? Optional.of("it is loading its data: wait until it has finished")
                : Optional.empty();
    }

    /** Why its data may be old; empty if it is current. */
    Optional<String> whyStale() {
        boolean isLinked =
                text("master_link_status").equals("up") && number("master_last_io_seconds_ago") <= SILENT_SECONDS_MAX;
        return master().filter(master -> !isLinked)
                .map(master ->
                        "it is a replica that is cut off from its master " + master + ", so its keys may be old");
    }

    /**
     * Whether both states are those of one process with one set of data, so that a scan can go on. A replica that
     * changes its master's history loads other data.
     */
    boolean continues(SourceState earlier) {
        return text("run_id").equals(earlier.text("run_id"))
                && master().equals(earlier.master())
                && (master().isEmpty() || text("master_replid").equals(earlier.text("master_replid")));
    }

    boolean isIdentifiable() {
        return !text("run_id").isEmpty();
    }

    /**
     * Whether it may have taken writes since an earlier state. A save resets their count, and so hides whether there
     * were any.
     */
    boolean wasWrittenSince(SourceState earlier) {
        String changes = "rdb_changes_since_last_save";
        boolean hasSaved = !text("rdb_last_save_time").equals(earlier.text("rdb_last_save_time"));
        return hasSaved || number(changes) > earlier.number(changes);
    }
}
