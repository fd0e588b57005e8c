package io.quorate.server.kv;

import io.quorate.kv.program.Programs;
import io.quorate.kv.state.RestoredState;
import io.quorate.kv.state.VersionedStore;
import io.quorate.testkit.kv.ProgramDriver;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;

/** Makes a store that is restored from a backup, and not resumed yet. */
public final class SuspendedStore {

    private SuspendedStore() {}

    public static VersionedStore create() throws IOException {
        ProgramDriver driver = new ProgramDriver(Programs.of());
        driver.pass(Duration.ZERO);
        ProgramDriver.Backup backup = driver.backUp();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RestoredState.write(
                backup.position(), new ByteArrayInputStream(backup.state().toByteArray()), out);
        driver.store().restore(backup.position(), new ByteArrayInputStream(out.toByteArray()));
        return driver.store();
    }
}
