package io.quorate.server.observe;

import io.quorate.admin.json.TopJson;
import io.quorate.admin.page.Reply;
import io.quorate.admin.page.Request;
import io.quorate.kv.protocol.access.AccessControl;
import io.quorate.kv.protocol.access.Rights;
import io.quorate.kv.v1.TopRequest;
import io.quorate.server.access.Gate;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.top.ClusterTop;
import java.util.Map;

/** The page {@code /top}. It has keys and clients only for a viewer who may read all keys. */
final class TopPage {

    private final ClusterTop top;
    private final Gate gate;
    private final boolean needsCertificate;

    TopPage(NodeConfig config, ClusterTop top, Gate gate) {
        this.top = top;
        this.gate = gate;
        this.needsCertificate = config.clients().needsCertificate();
    }

    Reply answer(Request request) {
        TopRequest wanted =
                TopRequest.newBuilder().setWithKeys(maySeeKeys(request)).build();
        return Reply.json(TopJson.of(top.answer(wanted).toCompletableFuture().join()));
    }

    /** Makes a browser ask for a token, which it then sends to all pages. */
    Reply logIn(Request request) {
        return maySeeKeys(request)
                ? withHeader(Reply.text(303, "logged in"), "Location", "./")
                : withHeader(
                        Reply.text(401, "give the token of a user with the role read as the password"),
                        "WWW-Authenticate",
                        "Basic realm=\"quorate\"");
    }

    private static Reply withHeader(Reply reply, String name, String value) {
        return new Reply(reply.status(), reply.contentType(), reply.body(), Map.of(name, value));
    }

    /**
     * A viewer without credentials must be at this machine, since the HTTP port may be open to callers that a firewall
     * or a certificate keeps from the clients' ports.
     */
    private boolean maySeeKeys(Request request) {
        Rights rights =
                gate.identifyViewer(request.caller()).toCompletableFuture().join();
        boolean isAnonymous = rights.user().equals(AccessControl.DEFAULT_USER)
                && !gate.access().hasUsersFile();
        return Gate.maySeeAllKeys(rights) && (!isAnonymous || (ReplicaPages.isLocal(request) && !needsCertificate));
    }
}
