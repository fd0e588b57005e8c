package io.quorate.kv.etcd.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.etcd.program.Entry;
import io.quorate.kv.etcd.program.EtcdProgram;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Selection;
import io.quorate.kv.etcd.program.Target;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.meter.KeyName;
import io.quorate.kv.protocol.meter.StoredKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The keys at the newest revision that this node has applied, with their values' sizes. */
public record KeySizes(KvNode node, EtcdStore store) implements StoredKeys {

    private static final int PAGE_KEYS = 256;

    @Override
    public CompletionStage<Long> count() {
        return CompletableFuture.completedFuture(store.counts().keys());
    }

    @Override
    public CompletionStage<Page> page(Bytes cursor) {
        Selection keys = new Selection(
                cursor.isEmpty() ? KeySpan.ALL : KeySpan.ALL.from(cursor),
                Selection.Detail.VALUES,
                PAGE_KEYS,
                Target.KEY,
                false,
                Selection.Bounds.NONE,
                Selection.Bounds.NONE);
        Request read = new Request.Continue(keys, Place.after(store.counts().revision()));
        return node.queryLocally(
                        new ProgramCall(EtcdProgram.NAME, List.of(EtcdProgram.READ, read.encode())),
                        KvNode.QueryPool.READS)
                .thenApply(reply -> pageOf(Reply.decode(reply).results().get(0)));
    }

    /** A refusal, as during an import, ends the pages. */
    private static Page pageOf(Result result) {
        if (!(result instanceof Result.Part part)) {
            return new Page(List.of(), Optional.empty());
        }
        List<Entry> entries = part.entries();
        return new Page(
                entries.stream()
                        .map(entry -> new Size(
                                new KeyName("", entry.key()),
                                (long) entry.key().size() + entry.value().size(),
                                ""))
                        .toList(),
                entries.size() < PAGE_KEYS
                        ? part.next()
                        : Optional.of(
                                KeyRange.after(entries.get(entries.size() - 1).key())));
    }
}
