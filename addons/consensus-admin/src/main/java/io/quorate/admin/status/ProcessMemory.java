package io.quorate.admin.status;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** The memory that this process uses. */
public final class ProcessMemory {

    /** Contains a line such as "VmRSS: 123456 kB". Exists only on Linux. */
    private static final Path PROCESS = Path.of("/proc/self/status");

    private static final String RESIDENT = "VmRSS:";

    private ProcessMemory() {}

    /** The resident size; empty if the system does not report it. */
    public static OptionalLong residentBytes() {
        try {
            String text = Files.readString(PROCESS, StandardCharsets.ISO_8859_1);
            int label = text.indexOf(RESIDENT);
            if (label >= 0) {
                String kibibytes = text.substring(label + RESIDENT.length(), text.indexOf("kB", label));
                return OptionalLong.of(Long.parseLong(kibibytes.strip()) << 10);
            }
        } catch (IOException | RuntimeException e) {
            // The resident size stays unknown: this is not Linux, or its status file in /proc has
            // another format.
        }
        return OptionalLong.empty();
    }
}
