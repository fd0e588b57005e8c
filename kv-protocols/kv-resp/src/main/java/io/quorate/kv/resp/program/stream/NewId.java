package io.quorate.kv.resp.program.stream;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.OptionalLong;

/** The id that XADD asks for: {@code *}, {@code millis-*} or a complete one. */
record NewId(OptionalLong millis, OptionalLong sequence) {

    static NewId parse(Bytes argument) {
        if (IdSyntax.is(argument, '*')) {
            return new NewId(OptionalLong.empty(), OptionalLong.empty());
        }
        OptionalLong millis = IdSyntax.millisOfOpenId(argument);
        if (millis.isPresent()) {
            return new NewId(millis, OptionalLong.empty());
        }
        StreamId id = IdSyntax.id(argument);
        return new NewId(OptionalLong.of(id.millis()), OptionalLong.of(id.sequence()));
    }

    boolean isZero() {
        return sequence.orElse(1) == 0 && millis.orElse(1) == 0;
    }

    /**
     * Fills in the missing parts of the id. Throws unless the result is greater than the stream's last id.
     *
     * @param sequenceMin the lowest sequence number to generate. After a restore it is above all that were generated
     *     before: the time alone does not keep an id from being repeated, since the client may name it, the last id may
     *     be ahead of it, and clocks may be wrong
     */
    StreamId after(StreamId last, long nowMillis, long sequenceMin) {
        StreamId id = lowestAfter(last, nowMillis);
        StreamId raised = new StreamId(id.millis(), sequenceMin);
        return sequence.isEmpty() && raised.isAfter(id) ? raised : id;
    }

    private StreamId lowestAfter(StreamId last, long nowMillis) {
        if (last.equals(StreamId.MAX)) {
            throw new RespError("ERR The stream has exhausted the last possible ID, unable to add more items");
        }
        if (millis.isEmpty()) {
            StreamId now = new StreamId(nowMillis, 0);
            return now.isAfter(last) ? now : last.next();
        }
        long nextSequence = millis.getAsLong() == last.millis() ? last.sequence() + 1 : 0;
        StreamId id = new StreamId(millis.getAsLong(), sequence.orElse(nextSequence));
        if (!id.isAfter(last)) {
            throw new RespError("ERR The ID specified in XADD is equal or smaller than the target stream top item");
        }
        return id;
    }
}
