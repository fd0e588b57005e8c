package io.quorate.runtime.host;

/** The {@linkplain io.quorate.runtime.platform.Lanes lanes} that a replica is started on. */
public interface Lanes extends io.quorate.runtime.platform.Lanes {

    /**
     * Creates lanes with one thread each. A thread starts when its lane receives the first task.
     */
    static Lanes withThreads(String name) {
        return new ThreadLanes(name);
    }
}
