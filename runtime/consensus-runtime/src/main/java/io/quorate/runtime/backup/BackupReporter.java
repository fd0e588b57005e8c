package io.quorate.runtime.backup;

import io.quorate.api.BackupStatus;
import io.quorate.api.Concern;
import java.util.List;

/** Internal: tells how the scheduled backups of one group fare. No method blocks. */
public interface BackupReporter {

    BackupStatus status();

    List<Concern> concerns();

    /** Whether the group is idle and needs no further snapshot, however old its last one is. */
    boolean isResting();
}
