package io.quorate.runtime.host.loop;

/** What a node with many groups knows about a peer from its own heartbeats, which use both channels. */
public enum NodeContact {
    /** The group must find out for itself. */
    UNKNOWN,

    /** The heartbeats stand in for the group's messages. */
    STEADY,

    DOWN
}
