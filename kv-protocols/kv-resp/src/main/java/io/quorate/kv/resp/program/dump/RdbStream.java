package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Databases;
import io.quorate.kv.resp.program.stream.StreamContents.Item;
import io.quorate.kv.resp.program.stream.StreamParts;
import io.quorate.kv.resp.program.stream.StreamParts.Consumer;
import io.quorate.kv.resp.program.stream.StreamParts.Group;
import io.quorate.kv.resp.program.stream.StreamParts.Summary;
import java.util.List;

/**
 * Puts one stream on the agenda of an RDB file. It reads the items twice, since the number of their listpacks comes
 * first.
 */
record RdbStream(RdbAgenda agenda, int database, Bytes key) {

    void write(Databases all) {
        Summary summary = open(all).summary();
        countNodes(0, 0, summary.length());
        writeNodes(0, summary.length());
        agenda.then(later -> writer().summary(summary));
        agenda.thenEach(summary.groups(), (later, index) -> group(open(later).group(index)));
    }

    private void countNodes(long counted, long first, long length) {
        agenda.then(all -> {
            if (first < length) {
                countNodes(counted + 1, first + node(all, first).size(), length);
            } else {
                agenda.out().number(counted);
            }
        });
    }

    private void writeNodes(long first, long length) {
        if (first < length) {
            agenda.then(all -> {
                List<Item> items = node(all, first);
                writer().node(items);
                writeNodes(first + items.size(), length);
            });
        }
    }

    private List<Item> node(Databases all, long first) {
        return open(all).items(first, StreamWriter.ITEMS_OF_LISTPACK, RdbAgenda.PIECE_BYTES);
    }

    private void group(Group group) {
        writer().beginGroup(group.name(), group.lastDeliveredId(), group.entriesRead(), group.pending());
        agenda.thenAll(
                group.pending(),
                (all, first, onWritten) -> open(all).forEachPending(group, first, pending -> {
                    writer().pending(pending);
                    return onWritten.getAsBoolean();
                }));
        agenda.then(all -> agenda.out().number(group.consumers()));
        agenda.thenEach(
                group.consumers(), (all, index) -> consumer(group, open(all).consumer(group, index)));
    }

    private void consumer(Group group, Consumer consumer) {
        writer().beginConsumer(consumer.name(), consumer.seenMillis(), consumer.pending());
        agenda.thenAll(
                consumer.pending(),
                (all, first, onWritten) -> open(all).forEachPendingId(group, consumer, first, id -> {
                    writer().rawId(id);
                    return onWritten.getAsBoolean();
                }));
    }

    private StreamParts open(Databases all) {
        return new StreamParts(all.get(database), key);
    }

    private StreamWriter writer() {
        return new StreamWriter(agenda.out());
    }
}
