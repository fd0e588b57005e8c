package io.quorate.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvCommand;
import io.quorate.kv.KvCommandCodec;
import io.quorate.kv.KvLimits;
import io.quorate.kv.KvStoreContext;
import io.quorate.kv.KvStoreProvider;
import io.quorate.kv.state.KeptWindow;
import io.quorate.kv.state.TimeOffset;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SalvageStoreTest {

    @Test
    void timesAreThoseOfTheClocksAfterACorrection(@TempDir Path folder) throws IOException {
        KvStoreProvider stores = KvStoreProvider.all().named("memory");
        KvStoreContext context = new KvStoreContext(folder, KvLimits.DEFAULT, false, Settings.defaults(stores));
        KvCommand.Run action = new TimeOffset(700, List.of()).command(KvLimits.DEFAULT, List.of(NodeId.of(1)));
        Bytes correction = KvCommandCodec.encode(new KvCommand(action, Optional.empty(), 5_000));
        try (SalvageStore state = new SalvageStore(stores, context, folder, KeptWindow.DEFAULT)) {
            assertThat(state.shiftsTime(correction)).isTrue();
            assertThat(state.timeOf(correction)).hasValue(5_000);

            state.emptied().apply(List.of(new Decision(1, 1, correction)));
            assertThat(state.timeOf(correction)).hasValue(4_300);

            ByteArrayOutputStream saved = new ByteArrayOutputStream();
            try (StateSnapshot view = state.view()) {
                view.writeTo(saved);
            }
            assertThat(state.emptied().lastApplied()).isZero();
            assertThat(state.restore(1, new ByteArrayInputStream(saved.toByteArray())))
                    .hasValue(4_300);
        }
    }
}
