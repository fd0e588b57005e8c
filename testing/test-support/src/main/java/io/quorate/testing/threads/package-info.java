/**
 * Enforces the table of threads in docs/internals/THREADS.md during a module's tests. Begin at
 * {@link io.quorate.testing.threads.ThreadCheck}.
 */
package io.quorate.testing.threads;
