package io.quorate.admin.page;

import io.quorate.admin.json.Json;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.PastLag;
import io.quorate.kv.v1.PastSecond;
import java.util.List;
import java.util.function.Function;

/** Converts a node's recent samples and events to JSON. */
final class PastJson {

    private PastJson() {}

    /** Adds the samples as columns: one array for each field. */
    static Json addSeconds(Json json, List<PastSecond> seconds) {
        return json.put("atMillis", column(seconds, PastSecond::getAtMillis))
                .put("writesPerSecond", column(seconds, PastSecond::getWrites))
                .put("readsPerSecond", column(seconds, PastSecond::getReads))
                .put("failuresPerSecond", column(seconds, PastSecond::getFailures))
                .put("writeP50Micros", column(seconds, PastSecond::getWriteP50Micros))
                .put("writeP99Micros", column(seconds, PastSecond::getWriteP99Micros))
                .put("readP50Micros", column(seconds, PastSecond::getReadP50Micros))
                .put("readP99Micros", column(seconds, PastSecond::getReadP99Micros))
                .put("decided", column(seconds, PastSecond::getDecided))
                .put("applied", column(seconds, PastSecond::getApplied))
                .put("leader", column(seconds, PastSecond::getLeader))
                .put("epoch", column(seconds, PastSecond::getEpoch))
                .put("behind", column(seconds, PastJson::behind));
    }

    private static <T> List<T> column(List<PastSecond> seconds, Function<PastSecond, T> value) {
        return seconds.stream().map(value).toList();
    }

    /** On a leader, the number of log positions by which each other node lags, by node ID. */
    private static Json behind(PastSecond second) {
        Json behind = new Json();
        for (PastLag lag : second.getLagsList()) {
            behind.put(String.valueOf(lag.getNode()), lag.getPositions());
        }
        return behind;
    }

    static Json event(PastEvent event) {
        return new Json()
                .put("number", event.getNumber())
                .put("atMillis", event.getAtMillis())
                .put("event", event.getKind())
                .put("epoch", event.getEpoch())
                .put("position", event.getPosition())
                .put("leader", event.getLeader())
                .put("detail", event.getDetail());
    }
}
