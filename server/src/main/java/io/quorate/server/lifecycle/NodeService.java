package io.quorate.server.lifecycle;

/** A part of a node or a replica that does work of its own. {@link Services} starts and stops it. */
public interface NodeService {

    /** The phases of a node's start, in their order. */
    enum Phase {
        /** The consensus engine recovers from its storage. */
        ENGINE,
        /** The transport connects to the peers. */
        NETWORK,
        /** Timers and background work. */
        BACKGROUND,
        /** The ports for clients. */
        FRONT_ENDS,
        /** Watches and backups. They are stopped before the front ends, which wait for running calls when they stop. */
        STREAMS,
        /** The replicas of further namespaces, which use the front ends. */
        NAMESPACES,
        /** The HTTP pages, which report on all other parts of the node. */
        PAGES
    }

    default Phase phase() {
        return Phase.BACKGROUND;
    }

    default void start() {}

    /** Stops this service. Also called if {@link #start} failed or never ran. */
    default void stop() {}
}
