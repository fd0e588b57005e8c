package io.quorate.kv;

import io.quorate.api.Bytes;
import io.quorate.fuzz.FuzzTarget;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

class KvCommandFuzzTest extends FuzzTarget {

    @Override
    protected List<byte[]> seeds() {
        return Stream.of(
                        new KvCommand.Tick(),
                        new KvCommand.OpenSession(1000),
                        new KvCommand.EndSession(7))
                .map(
                        action ->
                                KvCommandCodec.encode(new KvCommand(action, Optional.empty(), 5))
                                        .toByteArray())
                .toList();
    }

    @Override
    protected boolean parse(byte[] input) {
        try {
            KvCommandCodec.decode(Bytes.copyOf(input));
            return true;
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }
}
