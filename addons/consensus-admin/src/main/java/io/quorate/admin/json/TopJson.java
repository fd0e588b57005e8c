package io.quorate.admin.json;

import io.quorate.kv.v1.TopKeySize;
import io.quorate.kv.v1.TopLoad;
import io.quorate.kv.v1.TopReply;
import io.quorate.kv.v1.TopSlowRequest;
import io.quorate.kv.v1.TopStoredKeys;
import io.quorate.kv.v1.TopSubject;
import java.util.List;

/** The JSON of {@code quorate top} and of the page {@code /top}. It leaves out empty texts. */
public final class TopJson {

    private TopJson() {}

    public static Json of(TopReply top) {
        return new Json()
                .put("nodes", top.getNodesList())
                .put("missingNodes", top.getMissingNodesList())
                .put("withKeys", top.getWithKeys())
                .put("spanMillis", top.getSpanMillis())
                .put("sampled", top.getSampled())
                .put("commands", loads(top, top.getCommandsList()))
                .put("clients", loads(top, top.getClientsList()))
                .put("keys", loads(top, top.getKeysList()))
                .put(
                        "culprits",
                        top.getCulpritsList().stream().map(TopJson::culprit).toList())
                .put("slow", top.getSlowList().stream().map(TopJson::slow).toList())
                .put("stored", top.getStoredList().stream().map(TopJson::stored).toList());
    }

    /** The mean rate of some requests; a span of less than a second counts as one. */
    public static double perSecond(TopReply top, TopLoad load) {
        return Math.round(load.getRequests() * 1e4 / Math.max(1_000, top.getSpanMillis())) / 10.0;
    }

    private static List<Json> loads(TopReply top, List<TopLoad> loads) {
        return loads.stream()
                .map(load -> subject(load.getSubject())
                        .put("requests", load.getRequests())
                        .put("perSecond", perSecond(top, load))
                        .put("errors", load.getErrors())
                        .put("meanMicros", load.getMicros() / Math.max(1, load.getRequests()))
                        .put("bytes", load.getBytes()))
                .toList();
    }

    private static Json culprit(TopSlowRequest request) {
        return slow(request).put("heldMicros", request.getHeldMicros()).put("position", request.getPosition());
    }

    private static Json slow(TopSlowRequest request) {
        Json json = subject(request.getSubject()).put("atMillis", request.getAtMillis());
        return request.getNode() == 0
                ? json
                : json.put("node", request.getNode())
                        .put("micros", request.getMicros())
                        .put("outcome", request.getOutcome());
    }

    private static Json stored(TopStoredKeys keys) {
        return new Json()
                .put("protocol", keys.getProtocol())
                .put("count", keys.hasCount() ? keys.getCount() : null)
                .put("scanned", keys.getScanned())
                .put("ageMillis", keys.hasAgeMillis() ? keys.getAgeMillis() : null)
                .put(
                        "largest",
                        keys.getLargestList().stream().map(TopJson::size).toList());
    }

    private static Json size(TopKeySize size) {
        Json json = subject(size.getSubject()).put("bytes", size.getBytes());
        return size.getKind().isEmpty() ? json : json.put("kind", size.getKind());
    }

    private static Json subject(TopSubject subject) {
        Json json = new Json();
        subject.getAllFields().forEach((field, text) -> json.put(field.getName(), text));
        return json;
    }
}
