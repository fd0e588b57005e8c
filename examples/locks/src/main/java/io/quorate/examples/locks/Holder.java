package io.quorate.examples.locks;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * The holder of a lock.
 *
 * @param owner the holder's name
 * @param token a fencing token, which grows with every lock that is granted: the protected resource can refuse a holder
 *     whose token is older than one that it has seen
 */
public record Holder(String owner, long token) {

    static Bytes encoded(Optional<Holder> holder) {
        return holder.map(h -> Bytes.utf8(h.token + " " + h.owner)).orElse(Bytes.EMPTY);
    }

    static Optional<Holder> decoded(Bytes bytes) {
        String[] words = bytes.toUtf8().split(" ", 2);
        return words.length < 2 ? Optional.empty() : Optional.of(new Holder(words[1], Long.parseLong(words[0])));
    }
}
