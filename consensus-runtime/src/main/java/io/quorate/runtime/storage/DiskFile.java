package io.quorate.runtime.storage;

/** An {@linkplain io.quorate.runtime.platform.DiskFile open file} of a {@link Disk}. */
public interface DiskFile extends io.quorate.runtime.platform.DiskFile {}
