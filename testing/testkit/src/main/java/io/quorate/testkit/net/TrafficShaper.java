package io.quorate.testkit.net;

/** Cuts, delays or throttles one direction of a proxy. */
final class TrafficShaper {

    private boolean cut;
    private long delayNanos;

    /** The speed limit; 0 for none. */
    private long bytesPerSecond;

    /** The size of the largest chunk that passes. */
    private int packetBytesMax = Integer.MAX_VALUE;

    private long passed;

    synchronized void cut(boolean on) {
        cut = on;
        notifyAll();
    }

    synchronized void delay(long nanos) {
        delayNanos = nanos;
        notifyAll();
    }

    synchronized void throttle(long bytes) {
        if (bytes < 1) {
            throw new IllegalArgumentException(
                    bytes + " bytes a second is no speed; to stop all bytes, cut the direction");
        }
        bytesPerSecond = bytes;
    }

    synchronized void limitPackets(int bytes) {
        packetBytesMax = bytes;
        notifyAll();
    }

    synchronized void heal() {
        packetBytesMax = Integer.MAX_VALUE;
        cut = false;
        delayNanos = 0;
        bytesPerSecond = 0;
        notifyAll();
    }

    synchronized long passed() {
        return passed;
    }

    /** Waits while the direction is cut. */
    synchronized void awaitOpen() throws InterruptedException {
        while (cut) {
            wait();
        }
    }

    /** Waits until bytes that were read at {@code readNanos} may be passed on. */
    synchronized void awaitDue(int bytes, long readNanos) throws InterruptedException {
        while (true) {
            long nanos = readNanos + delayNanos - System.nanoTime();
            boolean isHeld = cut || bytes > packetBytesMax;
            if (!isHeld && nanos <= 0) {
                return;
            }
            wait(isHeld ? 0 : 1 + nanos / 1_000_000);
        }
    }

    /** Counts bytes that were passed on, and waits as long as they take at the limited speed. */
    synchronized void pass(int bytes) throws InterruptedException {
        passed += bytes;
        long until = System.nanoTime();
        while (bytesPerSecond > 0) {
            long takesNanos = bytes * 1_000_000_000L / bytesPerSecond;
            long millis = (until + takesNanos - System.nanoTime()) / 1_000_000;
            if (millis <= 0) {
                return;
            }
            wait(millis);
        }
    }
}
