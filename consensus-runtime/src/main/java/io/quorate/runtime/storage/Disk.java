package io.quorate.runtime.storage;

import java.io.IOException;

/** The {@linkplain io.quorate.runtime.platform.Disk directory} that a storage is opened on. */
public interface Disk extends io.quorate.runtime.platform.Disk {

    @Override
    DiskFile open(String name, boolean create) throws IOException;

    @Override
    default DiskFullException full(String message) {
        return new DiskFullException(message);
    }
}
