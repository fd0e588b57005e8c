package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the keys that the cluster has and the source lacks, and names or deletes them. */
final class ExtraKeys {
    private static final int KEYS_OF_SCAN = 256;

    /** The errors for a key that belongs to another shard, or that the user may not see. */
    private static final Pattern OF_OTHERS = Pattern.compile("(?s)(MOVED|ASK) .*|NOPERM .*\\bkeys?\\b.*");

    private final Cluster cluster;
    private final SourceLink link;
    private final Tally tally;
    private final boolean deletes;

    ExtraKeys(Cluster cluster, SourceLink link, Tally tally, boolean deletes) {
        this.cluster = cluster;
        this.link = link;
        this.tally = tally;
        this.deletes = deletes;
    }

    /** Compares one database of the cluster. */
    void compare(int database) throws IOException {
        boolean isInSource = select(database);
        String cursor = "0";
        do {
            List<SourceReply> page = cluster.read(database, Cluster.request("SCAN", cursor, "COUNT", KEYS_OF_SCAN))
                    .elements();
            cursor = page.get(0).text();
            List<Bytes> names = page.get(1).elements().stream()
                    .map(SourceReply::bytes)
                    .filter(name -> !TemporaryKey.isName(name))
                    .toList();
            handle(database, isInSource ? link.ask(source -> absent(source, names)) : names);
        } while (!cursor.equals("0"));
    }

    /** Returns false if the source has no such database. */
    private boolean select(int database) throws IOException {
        try {
            link.select(database);
            return true;
        } catch (Source.Refusal e) {
            if (String.valueOf(e.getMessage()).contains("DB index is out of range")) {
                return false;
            }
            throw e;
        }
    }

    private static List<Bytes> absent(Source source, List<Bytes> names) throws IOException {
        for (Bytes name : names) {
            source.send("EXISTS", name);
        }
        List<Bytes> absent = new ArrayList<>();
        for (Bytes name : names) {
            SourceReply reply = source.read();
            if (reply.isError() && !OF_OTHERS.matcher(reply.text()).matches()) {
                throw new Source.Refusal("EXISTS", reply.text());
            } else if (reply.integer(1) == 0) {
                absent.add(name);
            }
        }
        return absent;
    }

    private void handle(int database, List<Bytes> extra) throws IOException {
        if (!deletes || extra.isEmpty()) {
            extra.forEach(name -> tally.extra(database, name, false));
            return;
        }
        link.check();
        List<Cluster.Replies> replies = cluster.separately(
                database,
                extra.stream().map(name -> Cluster.request("DEL", name)).toList());
        for (int i = 0; i < extra.size(); i++) {
            Optional<String> error = replies.get(i).error();
            if (error.isPresent()) {
                throw new Cluster.Failure(new IOException("cannot delete a key: " + error.get()));
            }
            tally.extra(database, extra.get(i), true);
        }
    }
}
