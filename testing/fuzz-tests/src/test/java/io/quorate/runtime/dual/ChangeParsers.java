package io.quorate.runtime.dual;

import static io.quorate.fuzz.Samples.PEER;
import static io.quorate.fuzz.Samples.SELF;

import io.quorate.fuzz.Parser;
import java.util.List;

/** What nodes say during a change of the transport. */
public final class ChangeParsers {

    private ChangeParsers() {}

    public static Parser notes() {
        return Parser.ofCodec(
                ChangeNote::decode,
                ChangeNote::encode,
                List.of(new ChangeNote(1, "grpc with TLS", 100, List.of(SELF), List.of(PEER))));
    }
}
