package io.quorate.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.api.Bytes;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How often the codec copies the value of a put, which dwarfs all else that it allocates. */
class ValueCopiesTest {

    private static final int VALUE_BYTES = 1 << 20;

    private final Bytes value = Bytes.wrap(new byte[VALUE_BYTES]);
    private final KvCommand put = new KvCommand(
            new KvCommand.Write(new KvOperation.Put("users", Bytes.utf8("key"), value)), Optional.empty(), 1);

    @Test
    void encodingCopiesItOnce() {
        assertThat(copiesBy(() -> KvCommandCodec.encode(put))).isOne();
    }

    @Test
    void decodingSharesIt() {
        Bytes encoded = KvCommandCodec.encode(put);
        assertThat(copiesBy(() -> KvCommandCodec.decode(encoded))).isZero();
    }

    private static long copiesBy(Runnable action) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        // The first run also loads classes.
        action.run();
        long before = threads.getCurrentThreadAllocatedBytes();
        action.run();
        return (threads.getCurrentThreadAllocatedBytes() - before) / VALUE_BYTES;
    }
}
