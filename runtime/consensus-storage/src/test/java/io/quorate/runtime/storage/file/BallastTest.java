package io.quorate.runtime.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.storage.TestDisk;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class BallastTest {

    private final TestDisk disk = new TestDisk();
    private final Ballast ballast = new Ballast(disk);

    @Test
    void aBallastThatDidNotFitGrowsLater() {
        disk.ballastBytes = 8 << 10;
        disk.full = true;
        ballast.fill();

        disk.full = false;
        ballast.fill();

        assertThat(disk.bytes(Ballast.NAME)).hasSize(8 << 10);
    }

    @Test
    void withoutTheFileAWriteIsNotRepeated() {
        disk.ballastBytes = 8 << 10;
        DiskFullException full = new DiskFullException("full");
        Iterator<DiskFullException> once = List.of(full).iterator();

        assertThatThrownBy(() -> ballast.write(() -> {
                    throw once.next();
                }))
                .isSameAs(full);
    }
}
