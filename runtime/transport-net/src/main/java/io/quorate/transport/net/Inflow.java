package io.quorate.transport.net;

/** An incoming connection, which the called side can close. */
@FunctionalInterface
public interface Inflow {

    /** Closes the connection. Never blocks, and does nothing if it is already closed. */
    void end(String why);
}
