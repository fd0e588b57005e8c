package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * The reply to a call of the etcd program.
 *
 * @param results the results of the first requests, in order. The program has not run the remaining requests, because
 *     the call reached its work limit or a deletion is in progress; the caller must send them again
 */
public record Reply(Summary summary, List<Result> results) {

    public static Reply decode(Bytes reply) {
        Decoder in = new Decoder(reply);
        return new Reply(Summary.read(in), in.list(ResultCodec::read));
    }

    Bytes encode(int expectedBytes) {
        return summary.write(new Encoder(expectedBytes))
                .list(results, ResultCodec::write)
                .finish();
    }
}
