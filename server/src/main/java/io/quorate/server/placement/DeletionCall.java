package io.quorate.server.placement;

import io.quorate.admin.v1.DeleteNamespaceReply;
import io.quorate.admin.v1.DeleteNamespaceRequest;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.server.catalog.LocalCatalog;
import io.quorate.server.group.KvGroup;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** One call to delete a namespace. It ends once the name is free. */
record DeletionCall(LocalCatalog catalog, Overviews overviews, KvGroup group, DeleteNamespaceRequest request) {
    private static final long PING_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long END_MILLIS_MAX = 5_000;

    CompletionStage<DeleteNamespaceReply> run() {
        return pingedNodes()
                .thenCompose(nodes -> catalog.change(next -> new NamespaceEdits(nodes).delete(next, request)))
                .thenCompose(stored -> awaitEnd())
                .thenCompose(ended -> catalog.awaitMembers())
                .thenApply(applied -> DeleteNamespaceReply.getDefaultInstance());
    }

    /** The report of a node that hangs or is cut off counts as recent for some seconds. */
    private CompletionStage<List<NamespaceNode>> pingedNodes() {
        List<CompletableFuture<NamespaceNode>> pings =
                overviews.nodes().stream().map(this::ping).toList();
        return CompletableFuture.allOf(pings.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> pings.stream().map(CompletableFuture::join).toList());
    }

    private CompletableFuture<NamespaceNode> ping(NamespaceNode node) {
        NodeId id = NodeId.of(node.getNode());
        if (!node.getUp() || id.equals(group.node().config().self())) {
            return CompletableFuture.completedFuture(node);
        }
        return group.peerForwarding()
                .call(id, KvMethod.PING, KvMethod.PING.request(), PING_NANOS)
                .handle((reply, failure) ->
                        node.toBuilder().setUp(failure == null).build());
    }

    private CompletionStage<Void> awaitEnd() {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Runnable check = () -> {
            if (catalog.known().getDeletedMap().containsValue(request.getId())) {
                ended.complete(null);
            }
        };
        Runnable stopListening = catalog.onChange(check);
        check.run();
        group.node()
                .scheduler()
                .after(
                        END_MILLIS_MAX,
                        () -> ended.completeExceptionally(KvFailure.answer(
                                KvErrorCode.TIMEOUT,
                                "namespace %s serves no more, and is deleted once its replicas have confirmed that. If they cannot, make sure that those out of reach are stopped, and repeat this with --force"
                                        .formatted(request.getName()),
                                true)));
        return ended.whenComplete((done, failure) -> stopListening.run());
    }
}
