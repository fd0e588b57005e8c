package io.quorate.server.group;

/** How a group is started and stopped, which depends on what hosts it. */
public record GroupLifecycle(Runnable start, Runnable stop) {}
