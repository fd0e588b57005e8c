package io.quorate.kv.protocol.meter;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * The request that made a command of the log take long to apply, and so held up other writes. Each node reads it from
 * the command. Only the node that has its client knows who sent it.
 *
 * @param fingerprint a hash of the request's content, which tells it from others with the same key
 */
public record Culprit(String command, KeyName key, long fingerprint) {

    /** Finds the culprit among the requests of a program's call. */
    @FunctionalInterface
    public interface Finder {

        /**
         * Runs on the applying thread, after a long call.
         *
         * @param requests the call's last argument
         * @param reply empty if the call has failed
         */
        Optional<Culprit> find(Bytes requests, Bytes reply);
    }
}
