package io.quorate.mock.core;

import io.quorate.fuzz.Parser;
import io.quorate.fuzz.Samples;
import java.util.List;

/** The messages of the simple engine. */
public final class MockParsers {

    private MockParsers() {}

    public static Parser messages() {
        MockCodec codec = new MockCodec();
        return Parser.ofCodec(
                codec::decode,
                codec::encode,
                List.of(
                        new MockMessage.VoteRequest(3, 2, 1),
                        new MockMessage.VoteReply(3, true),
                        new MockMessage.AppendReply(3, true, 2, 1),
                        new MockMessage.Append(
                                3, 1, 1, 1, 1, List.of(new MockMessage.Entry(3, false, Samples.VALUE)))));
    }
}
